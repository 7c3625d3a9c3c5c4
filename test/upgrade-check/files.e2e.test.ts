/** Files that a member reads only at its start. */
import { copyFileSync, readlinkSync, renameSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { freePorts } from "../support/free-ports.js";
import { needProgram } from "../support/programs.js";
import { testAuthority } from "../support/test-certificates.js";
import { HandCluster } from "./by-hand.js";
import { check, restartWith } from "./operator.js";

needProgram("openssl");

test("an empty auto-compaction-mode in a configuration file blocks, and a bare key does not", async () => {
  const cluster = await HandCluster.start({ version: "3.5.35" });
  const file = join(cluster.folder, "etcd.yaml");
  const own = Object.entries(cluster.first.flags).map(([name, value]) => `${name}: ${value}`);
  const write = (line: string) => writeFileSync(file, [...own, line].join("\n"));
  write('auto-compaction-mode: ""');
  await restartWith(cluster, { "config-file": file });
  expect((await check(cluster, "3.6.16")).obstacles).toMatchObject([
    { id: "setting-refused", next: expect.stringContaining("auto-compaction-mode: periodic") },
  ]);
  write("auto-compaction-mode:");
  expect((await check(cluster, "3.6.16")).obstacles).toEqual([]);
  expect(await cluster.upgrade("3.6.16")).toBeUndefined();
});

test("relative paths are read, and a JWT key that was moved or a client CA that was replaced is named", async () => {
  const cluster = await HandCluster.start({ version: "3.5.35" });
  const { folder, first } = cluster;
  const authority = testAuthority(folder);
  const { certFile, keyFile } = authority.issue("server", ["IP:127.0.0.1"]);
  const [trusted, secret] = [join(folder, "trusted.crt"), join(folder, "jwt.key")];
  const fromProcess = (path: string): string => relative(readlinkSync(`/proc/${first.pid}/cwd`), path);
  copyFileSync(authority.caFile, trusted);
  writeFileSync(secret, "a shared secret");
  const url = `https://127.0.0.1:${(await freePorts(1))[0]}`;
  await restartWith(cluster, {
    "listen-client-urls": `${url},${first.flags["listen-client-urls"]}`,
    "advertise-client-urls": url,
    "cert-file": fromProcess(certFile),
    "key-file": fromProcess(keyFile),
    "trusted-ca-file": fromProcess(trusted),
    "auth-token": `jwt,priv-key=${secret},sign-method=HS256`,
  });
  const login = ["--cacert", authority.caFile, "--cert", certFile, "--key", keyFile];
  const ready = await check(cluster, "3.6.16");
  expect(ready.verdict, ready.stdout).toBe("ready");

  renameSync(secret, `${secret}.moved`);
  copyFileSync(testAuthority(folder, "other-ca").caFile, trusted);
  const { obstacles, unseen, stdout } = await check(cluster, "3.6.16", "--here", String(first.pid), ...login);
  expect(unseen, stdout).toMatchObject([{ what: expect.stringContaining("jwt.key") }]);
  expect(obstacles, stdout).toMatchObject([{ what: expect.stringContaining("trusted.crt lacks the CA") }]);
});
