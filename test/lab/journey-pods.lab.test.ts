/**
 * A StatefulSet on a real node, with TLS, a password, a user other than root, and `fsGroup`.
 * @module-tag promise/pods
 * @module-tag control-plane
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect } from "vitest";
import type { UpgradeCheck } from "../../src/index.ts";
import { needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { needProgram } from "../support/programs.ts";
import { testOn } from "../harness/fixture.ts";
import { said } from "../support/ended.ts";
import { project } from "./folders.ts";
import { password, secured } from "../harness/drivers/containers.ts";
import { createPodsLab } from "../harness/drivers/pods.ts";
import { journey } from "../harness/repairs.ts";

needClients();
const strace = needProgram("strace");
const site = await createPodsLab();
afterAll(() => site.destroy());

const test = testOn(() => site.statefulSet("bank", { ...secured, nonRoot: true, localVolumes: true }));

test("`upgrade --check` starts 3.6 on a copy of each pod's data, and leaves no helper", async ({ cluster, place }) => {
  const env = { PATH: `${etcdFolder("3.6.16")}:${place.env["PATH"]}` };
  const ended = await place.quorate(["upgrade", "--check", "--json", ...place.words], { env });
  expect(ended.code, said(ended)).toBe(3);
  const { obstacles, members, unseen } = JSON.parse(ended.stdout) as UpgradeCheck;
  expect([obstacles.map(({ id }) => id), unseen], said(ended)).toEqual([["gate-3.6"], []]);
  expect(members.map(({ trial }) => trial)).toEqual(["started", "started", "started"]);
  await cluster.expectWhole(ended);
});

test(
  "the key and the password from the Secrets reach no file and no argv",
  { tags: ["promise/secrets-in-memory"] },
  async ({ place }) => {
    const trace = join(place.lab.folder, "writes.trace");
    const calls = "--trace=execve,write,writev,pwrite64,pwritev";
    const traced = [
      strace,
      "--follow-forks",
      "--seccomp-bpf",
      calls,
      "--decode-fds",
      "--string-limit=1000000",
      `--output=${trace}`,
    ];
    const backup = [process.execPath, join(project, "dist/cli/main.js"), "backup", "--vault", "traced", ...place.words];
    const ended = await place.lab.run([...traced, ...backup], { cwd: place.folder, env: place.env, timeout: 300_000 });
    expect(ended.code, said(ended)).toBe(0);

    const encodedKey = await place.kubectl(["get", "secret/etcd-tls", "--output=jsonpath={.data.tls\\.key}"]);
    const [, , lineOfKey = ""] = Buffer.from(encodedKey, "base64").toString().split("\n");
    const secrets = [encodedKey, lineOfKey, password, Buffer.from(password).toString("base64")];
    const lines = readFileSync(trace, "utf8").split("\n");
    const withSecret = lines.filter((line) => secrets.some((secret) => line.includes(secret)));
    const isOutOfMemory = (line: string) => /^\d+ +(?:execve\(|\w+\(\d+<\/)/.test(line);
    expect(withSecret.length, "what kubectl has sent through a pipe").toBeGreaterThan(0);
    expect(lines.filter(isOutOfMemory).join()).toContain(join(place.folder, "traced"));
    expect(withSecret.filter(isOutOfMemory)).toEqual([]);
  },
);

journey(test);
