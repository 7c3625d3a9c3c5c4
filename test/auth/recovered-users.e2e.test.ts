/** @module-tag promise/present-users */
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { harm } from "../harness/harms.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

test("a survivor that has missed a removal and a new password lets neither old login back in", async () => {
  const cluster = new LocalCluster("3.5.30", { hasAuth: false });
  onTestFinished(() => cluster.leave());
  await cluster.prepare();
  const file = join(cluster.folder, "cluster.yaml");
  const plain = readFileSync(file, "utf8");
  function write(...users: readonly string[]): void {
    const lines = users.map((user) => `    ${user}: { roles: [root], password: generated }\n`);
    writeFileSync(file, `${plain}auth:\n  enabled: true\n  users:\n${lines.join("")}`);
  }
  const loginOf = (user: string): string =>
    `--user=${user}:${readFileSync(join(cluster.folder, ".quorate/trial/passwords", user), "utf8").trim()}`;
  write("app", "gone");
  await cluster.must("up", "--yes");
  const oldLogins = [loginOf("app"), loginOf("gone")];

  const early = `${cluster.dataOf("etcd-2")}-early`;
  await cluster.stopMember("etcd-2");
  cpSync(cluster.dataOf("etcd-2"), early, { recursive: true });
  write("app");
  await cluster.must("up", "--yes", "--new-password", "app");
  await harm(cluster, "data removed", ["etcd-0", "etcd-1", "etcd-2"]);
  cpSync(early, cluster.dataOf("etcd-2"), { recursive: true });

  const { stdout } = await cluster.must("recover", "--yes", "--name", "trial");
  expect(stdout.replaceAll(/\s+/g, " ")).toMatch(/password of app was replaced.*user gone was removed/);
  for (const login of oldLogins)
    await expect(cluster.etcdctl(login, "get", "a")).rejects.toThrow("authentication failed");
  expect(await cluster.etcdctl(loginOf("app"), "put", "a", "1")).toBe("OK\n");
}, 240_000);
