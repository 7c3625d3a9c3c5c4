/** A recovery from a survivor that was stopped before authentication was switched on. */
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { harm } from "../harness/harms.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const limit = 240_000;
const denied = /permission denied|user name is empty|authentication failed/;
const enabled = "auth:\n  enabled: true\n  users:\n    app: { roles: [root], password: generated }\n";

interface Scene {
  readonly cluster: LocalCluster;
  /** Applies the cluster file with this section. */
  apply(auth: string): Promise<unknown>;
  write(auth: string): void;
  /** Keeps the present data of etcd-2 for `recover`, and leaves the member stopped. */
  fallBehind(): Promise<void>;
  /** @returns the output, on one line */
  recover(lost: readonly string[], ...flags: readonly string[]): Promise<string>;
  loginOf(user: string): string;
}

async function scene(): Promise<Scene> {
  const cluster = new LocalCluster("3.5.30", { hasAuth: false });
  onTestFinished(() => cluster.leave());
  await cluster.prepare();
  const file = join(cluster.folder, "cluster.yaml");
  const plain = readFileSync(file, "utf8");
  const write = (auth: string): void => writeFileSync(file, `${plain}${auth}`);
  await cluster.must("up", "--yes");
  await cluster.etcdctl("put", "a", "1");
  const early = `${cluster.dataOf("etcd-2")}-early`;
  return {
    cluster,
    write,
    apply(auth) {
      write(auth);
      return cluster.must("up", "--yes");
    },
    async fallBehind() {
      await cluster.stopMember("etcd-2");
      cpSync(cluster.dataOf("etcd-2"), early, { recursive: true });
    },
    async recover(lost, ...flags) {
      await harm(cluster, "data removed", lost);
      rmSync(cluster.dataOf("etcd-2"), { recursive: true, force: true });
      cpSync(early, cluster.dataOf("etcd-2"), { recursive: true });
      const { stdout, stderr } = await cluster.quorate("recover", "--yes", "--name", "trial", ...flags);
      expect(`${stdout}${stderr}`).toContain("end the recovery");
      return stdout.replaceAll(/\s+/g, " ");
    },
    loginOf: (user) =>
      `--user=${user}:${readFileSync(join(cluster.folder, ".quorate/trial/passwords", user), "utf8").trim()}`,
  };
}

const all = ["etcd-0", "etcd-1", "etcd-2"];

test(
  "the records switch it on again, with the users and their passwords",
  { tags: ["promise/present-users"], timeout: limit },
  async () => {
    const { cluster, ...steps } = await scene();
    await steps.fallBehind();
    await steps.apply(enabled);
    const said = await steps.recover(all);
    expect(await cluster.etcdctl("auth", "status")).toContain("Authentication Status: true");
    expect(said).toMatch(/Authentication was enabled after the survivor's last entry.*user app/);
    await expect(cluster.etcdctl("--user=app:wrong", "get", "a")).rejects.toThrow(denied);
    expect(await cluster.etcdctl(steps.loginOf("app"), "get", "a")).toBe("a\n1\n");
    expect((await cluster.must("up", "--yes")).stdout).toContain("Nothing to do");
  },
);

test(
  "another member's database switches on what was enabled by hand, with its users",
  async () => {
    const { cluster, ...steps } = await scene();
    await steps.fallBehind();
    for (const user of ["root", "app"]) {
      await cluster.etcdctl("user", "add", `${user}:of-${user}`);
      await cluster.etcdctl("user", "grant-role", user, "root");
    }
    await cluster.etcdctl("auth", "enable");
    await harm(cluster, "data removed", ["etcd-0"]);
    await harm(cluster, "WAL damaged", ["etcd-1"]);
    const said = await steps.recover([], "--from", "etcd-2");
    expect(await cluster.etcdctl("auth", "status")).toContain("Authentication Status: true");
    expect(said).toContain("the database of etcd-1");
    expect(await cluster.etcdctl("--user=app:of-app", "get", "a")).toBe("a\n1\n");
  },
  limit,
);

test(
  "quorate can still log in when the cluster file no longer names the users",
  async () => {
    const { cluster, ...steps } = await scene();
    await steps.fallBehind();
    await steps.apply(enabled);
    steps.write("");
    await steps.recover(all);
    expect(await cluster.etcdctl("auth", "status")).toContain("Authentication Status: true");
    await cluster.must("health");
  },
  limit,
);

test(
  "it stays off when a later run has switched it off",
  async () => {
    const { cluster, ...steps } = await scene();
    await steps.fallBehind();
    await steps.apply(enabled);
    await steps.apply(enabled.replace("true", "false"));
    await steps.recover(all);
    expect(await cluster.etcdctl("auth", "status")).toContain("Authentication Status: false");
  },
  limit,
);

test(
  "it stays off when the survivor has seen it switched off by hand",
  async () => {
    const { cluster, ...steps } = await scene();
    await steps.apply(enabled);
    await cluster.etcdctl("auth", "disable");
    await cluster.etcdctlAt("etcd-2", "put", "b", "2");
    await steps.fallBehind();
    await steps.recover(all);
    expect(await cluster.etcdctl("auth", "status")).toContain("Authentication Status: false");
  },
  limit,
);
