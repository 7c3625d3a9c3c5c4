/** What a restore that names nothing gives back, and who may read it then. etcdctl judges. */
import { execFile } from "node:child_process";
import { existsSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { said, type Ended } from "../support/ended.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { onVersion } from "../support/matrix.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const members = ["etcd-0", "etcd-1", "etcd-2"];
const password = "canary-51c2-app";

class LosingCluster extends LocalCluster {
  async begin(): Promise<void> {
    await this.prepare({ auth: undefined, backup: { to: ["vault"] } });
    await this.must("up", "--yes");
  }

  loseAll(): Promise<void> {
    return this.whileDown(members, () => {
      for (const member of members) rmSync(this.dataOf(member), { recursive: true });
    });
  }

  /** Each key gets a segment of its own. */
  async archive(...keys: readonly string[]): Promise<void> {
    for (const key of keys) {
      await this.etcdctl("put", key, "1");
      await this.must("archive", "--once");
    }
  }

  async keys(): Promise<string[]> {
    return (await this.etcdctl("get", "--prefix", "/", "--keys-only")).split("\n").filter((line) => line !== "");
  }

  /** Runs etcdctl with a user's password, which etcd prefers to the name in the certificate. */
  async asUser(login: string, ...args: readonly string[]): Promise<string> {
    const { members: listed } = await this.json<{ members: { url: string }[] }>("health");
    const file = (name: string): string => join(this.folder, ".quorate", "trial", "pki", "client", "live", name);
    const tls = ["--cacert", file("ca.pem"), "--cert", file("root.pem"), "--key", file("root-key.pem")];
    const words = [`--endpoints=${listed[0]?.url}`, ...tls, ...args];
    return new Promise((resolve) => {
      const program = join(etcdFolder(this.version), "etcdctl");
      execFile(program, words, { env: { ETCDCTL_USER: login } }, (_, stdout, stderr) => resolve(stdout + stderr));
    });
  }

  async expectOnlyOwnKeys(user: string): Promise<void> {
    expect(await this.asUser(`${user}:${password}`, "get", "/app/a")).toBe("/app/a\n1\n");
    expect(await this.asUser(`${user}:${password}`, "get", "/secret")).toContain("permission denied");
    expect(await this.asUser(`${user}:wrong`, "get", "/app/a")).toContain("authentication failed");
  }
}

function expectCode(ended: Ended, code: number, text: string | RegExp = ""): void {
  expect(ended.code, said(ended)).toBe(code);
  expect(said(ended).replaceAll(/\s+/g, " ")).toMatch(text);
}

const authOf = (...users: readonly string[]): string => `auth:
  accept-weak-roles: true
  roles: { app: [readwrite /app/*] }
  users:
${users.map((user) => `    ${user}: { roles: [app], password: { env: APP_PASSWORD } }`).join("\n")}`;

/** Each test continues with the state that the previous one left. */
describe.each(onVersion("3.5.30"))("a cluster file with users, on etcd %s", (version) => {
  const cluster = new LosingCluster(version);

  beforeAll(async () => {
    await cluster.begin();
    await cluster.etcdctl("put", "/secret", "1");
    await cluster.must("backup");
    Object.assign(cluster.env, { APP_PASSWORD: password });
    cluster.writeFile(authOf("app"));
    await cluster.must("up", "--yes");
    await cluster.archive("/app/a", "/app/b");
  }, 120_000);
  afterAll(() => cluster.leave());

  test("while the cluster serves, --yes does not choose between the backup and the archive", async () => {
    expectCode(await cluster.quorate("restore", "--yes"), 1, /E_WHICH_POINT.*--revision latest.*quorate restore 0001-/);
    expect(await cluster.keys()).toEqual(["/app/a", "/app/b", "/secret"]);
  });

  test("lost data returns with the archived writes, and with authentication that the backup lacks", async () => {
    await cluster.loseAll();
    const ended = await cluster.quorate("restore", "--yes");
    expectCode(ended, 0, "on, with the users and roles of the cluster file");
    expect(await cluster.keys()).toEqual(["/app/a", "/app/b", "/secret"]);
    await cluster.expectOnlyOwnKeys("app");
    expect(said(ended)).not.toMatch(/canary|\$2a\$/);
    await cluster.must("plan");
  });

  test("a restored cluster still counts as serving its own history", async () => {
    expectCode(await cluster.quorate("restore", "--yes", "--anew"), 1, "E_WHICH_POINT");
  });

  test("doctor --fix replays up to a damaged segment, adds later users, and ends with 3", async () => {
    await cluster.must("backup");
    cluster.writeFile(authOf("app", "later"));
    await cluster.must("up", "--yes");
    await cluster.archive("/app/c", "/app/d", "/app/e");
    const archive = join(cluster.folder, "vault", "archive");
    const chain = join(archive, readdirSync(archive).sort().at(-1) ?? "");
    const contents = readdirSync(chain).filter((name) => name.includes(".jsonl"));
    writeFileSync(join(chain, contents.sort()[1] ?? ""), "damaged");
    await cluster.loseAll();
    expectCode(await cluster.quorate("restore", "--to-dir", "out"), 3, "are not restored");
    expectCode(await cluster.quorate("doctor", "--fix", "--yes", "--name", "trial"), 3, "E_NOT_REPLAYED");
    expect(await cluster.keys()).toEqual(["/app/a", "/app/b", "/app/c", "/secret"]);
    await cluster.expectOnlyOwnKeys("later");
    await cluster.must("plan");
  });

  test("a killed restore without a password ends with 3, and `up` then sets the password", async () => {
    await cluster.loseAll();
    // Otherwise the records would supply the hash.
    rmSync(join(cluster.folder, ".quorate", "trial", "users.json"));
    Object.assign(cluster.env, { APP_PASSWORD: undefined });
    expect((await cluster.killedAt(40, "restore", "--yes")).code).toBe(255);
    expectCode(await cluster.quorate("restore", "--yes"), 3, /cannot log in with a password yet.*E_NOT_REPLAYED/);
    await cluster.expectOnlyOwnKeys("app");
    Object.assign(cluster.env, { APP_PASSWORD: password });
    await cluster.must("up", "--yes");
    await cluster.expectOnlyOwnKeys("later");
  });
});

describe.each(onVersion("3.5.30"))("authentication that was enabled by hand, on etcd %s", (version) => {
  const cluster = new LosingCluster(version);

  beforeAll(async () => {
    await cluster.begin();
    for (const key of ["/app/a", "/secret"]) await cluster.etcdctl("put", key, "1");
    await cluster.must("backup");
    for (const command of [
      "user add root --no-password",
      "user grant-role root root",
      "role add app",
      "role grant-permission app --prefix readwrite /app/",
      `user add app:${password}`,
      "user grant-role app app",
      "auth enable",
    ])
      await cluster.etcdctl(...command.split(" "));
  }, 120_000);
  afterAll(() => cluster.leave());

  test("stays on, with the users of the cluster that serves", async () => {
    expectCode(await cluster.quorate("restore", "--yes"), 0, "on, with the present users");
    await cluster.expectOnlyOwnKeys("app");
  });

  test("stays on, with the users on the disks of stopped members", async () => {
    await cluster.must("stop", "--yes");
    expectCode(await cluster.quorate("restore", "--yes"), 0, "on, with the present users");
    await cluster.expectOnlyOwnKeys("app");
  });

  test("is switched off only with the flag, where nothing but a later backup knows of it", async () => {
    await cluster.must("backup");
    await cluster.loseAll();
    expectCode(await cluster.quorate("restore", "1", "--yes"), 1, /E_AUTH_OFF.*quorate restore 1 --accept-no-auth/);
    expect(existsSync(cluster.dataOf("etcd-0"))).toBe(false);
    expectCode(await cluster.quorate("restore", "1", "--to-dir", "out"), 1, "E_AUTH_OFF");
    await cluster.must("restore", "1", "--to-dir", "out", "--accept-no-auth");
    expectCode(await cluster.quorate("restore", "1", "--accept-no-auth", "--yes"), 0, "every client gets full access");
    expect(await cluster.asUser(`app:${password}`, "get", "/secret")).toContain("/secret\n1\n");
  });
});
