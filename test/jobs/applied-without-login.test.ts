/** The applied file is read through the hosts, which a machine without a login to kubeadm's etcd cannot open. */
import { expect, test } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { Context } from "../../src/jobs/connect/context.ts";
import { withAppliedFile } from "../../src/jobs/run/applied/applied-context.ts";

const text = "name: etcd\nhosts: kubeadm\nmembers: { a: 10.64.3.7, b: 10.64.3.8, c: 10.64.3.9 }\n";

const failingWith = (failure: QuorateError) =>
  ({
    options: { env: {} },
    readText: async () => text,
    readSpec: async () => parseSpec(text, { file: "cluster.yaml", cwd: "/srv", env: {} }),
    inWorld: () => Promise.reject(failure),
  }) as unknown as Context;

test("a repair goes on with this machine's file when no node has a login, as after the loss of all", async () => {
  const given = failingWith(new QuorateError("E_TLS_FILE", "no node has healthcheck-client.crt"));
  expect(await withAppliedFile(given, {})).toBe(given);
});

test("any other failure to read the applied file ends the repair", async () => {
  const given = failingWith(new QuorateError("E_CERT_EXPIRED", "it has expired"));
  await expect(withAppliedFile(given, {})).rejects.toThrow("it has expired");
});
