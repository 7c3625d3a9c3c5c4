import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { httpGet } from "../../src/adapters/etcd/transport/http-get.ts";
import { matchesName } from "../../src/base/tls/names.ts";
import { testAuthority } from "../support/test-certificates.ts";

test.each([
  ["*.kv", "KV-0.kv.", true],
  ["*.kv", "kv_0.kv", true],
  ["*.kv", "*.kv", true],
  ["*.kv", "kv", false],
  ["*.kv", ".kv", false],
  ["*.kv", "a.kv-0.kv", false],
  ["*", "kv", false],
  ["kv-*.kv.svc", "kv-0.kv.svc", false],
  ["kv-0.*", "kv-0.kv", false],
])("the name %s in a certificate fits %s: %s", (pattern, host, fits) => {
  expect(matchesName(pattern, host)).toBe(fits);
});

test("a server with a certificate for *.kv is accepted as kv-0.kv, and not under another name", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-names-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const authority = testAuthority(directory);
  const { certFile, keyFile } = authority.issue("etcd", ["DNS:*.kv"]);
  const server = createServer({ cert: readFileSync(certFile), key: readFileSync(keyFile) }, (_, reply) =>
    reply.end("ok"),
  );
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const options = {
    tls: async () => ({ ca: readFileSync(authority.caFile, "utf8") }),
    through: async () => `127.0.0.1:${(server.address() as AddressInfo).port}`,
  };
  expect(await httpGet("https://kv-0.kv:2379", "/", options, 30_000)).toBe("ok");
  await expect(httpGet("https://kv-0.other:2379", "/", options, 30_000)).rejects.toMatchObject({ kind: "tls" });
});
