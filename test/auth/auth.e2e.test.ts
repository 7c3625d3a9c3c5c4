/** @module-tag promise/no-secrets */
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { healthLines } from "../cli/quorate.ts";
import { onVersion } from "../support/matrix.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { canLogIn, etcdctlAs } from "./as-user.ts";
import { etcdField } from "../harness/local/file.ts";

const first = "canary-7a41-first";
const second = "canary-7a41-second";
const filed = "canary-7a41-filed";

const auth = `auth:
  roles:
    app: [readwrite /app/*, read /shared/config]
  users:
    app: { roles: [app], password: { env: APP_PASSWORD } }
    batch: { roles: [app], password: { file: batch-password } }
    metrics: { certificate: true }
`;

/** Each test continues with the state that the previous one left. */
describe.each(onVersion("3.5.30"))("users and roles of etcd %s", (version) => {
  const cluster = new LocalCluster(version, { hasAuth: false });
  const otherSettings = etcdField(version, { "snapshot-count": "20000" });
  const issued = (name: string): string => join(cluster.folder, `of-${name}`);

  beforeAll(async () => {
    await cluster.prepare();
    cluster.writeFile(auth);
    writeFileSync(join(cluster.folder, "batch-password"), `${filed}\n`, { mode: 0o600 });
  });
  afterAll(() => cluster.leave());

  test("a missing password is reported before any change", async () => {
    const ended = await cluster.quorate("up", "--yes");
    expect(ended.code).toBe(1);
    expect(ended.stderr).toContain("E_AUTH_PASSWORD");
    expect(ended.stderr).toContain("APP_PASSWORD");
    expect(readdirSync(cluster.folder)).not.toContain(".quorate");
    Object.assign(cluster.env, { APP_PASSWORD: first });
  });

  test("one `up` creates the cluster and its users, and enables authentication", async () => {
    const { stdout: output } = await cluster.must("up", "--yes");
    expect(output.indexOf("create the user root")).toBeLessThan(output.indexOf("create the role app"));
    expect(output.indexOf("enable authentication")).toBeGreaterThan(output.indexOf("make the user metrics"));
    expect((await cluster.must("plan")).stdout).toBe("Nothing to do: trial is as the file says.\n");
    expect((await cluster.must("up", "--yes")).stdout).toContain("Nothing to do");
  });

  test("a user with a password has only the permissions of its roles", async () => {
    for (const as of [
      { user: "app", password: first },
      { user: "batch", password: filed },
    ]) {
      expect((await etcdctlAs(cluster, as, "put", "/app/x", "1")).stdout).toBe("OK\n");
      expect((await etcdctlAs(cluster, as, "get", "/shared/config")).code).toBe(0);
      for (const refused of [
        ["put", "/shared/config", "1"],
        ["put", "/other", "1"],
        ["get", "/app0"],
        ["member", "add", "x", "--peer-urls=https://127.0.0.1:1"],
      ]) {
        const ended = await etcdctlAs(cluster, as, ...refused);
        expect(ended.stderr, refused.join(" ")).toContain("permission denied");
      }
    }
    expect((await etcdctlAs(cluster, { user: "app", password: second }, "get", "/app/x")).code).not.toBe(0);
  });

  test("a client with a certificate is the user that the certificate names", async () => {
    for (const name of ["metrics", "app", "stranger"])
      await cluster.must("certs", "issue", name, "--out", issued(name));
    const as = (user: string): { user: string; certificate: string } => ({ user, certificate: issued(user) });
    expect((await etcdctlAs(cluster, as("metrics"), "member", "list")).code).toBe(0);
    expect((await etcdctlAs(cluster, as("metrics"), "get", "/app/x")).stderr).toContain("permission denied");
    expect((await etcdctlAs(cluster, as("app"), "get", "/app/x", "--print-value-only")).stdout).toBe("1\n");
    expect((await etcdctlAs(cluster, as("stranger"), "get", "/app/x")).code).not.toBe(0);
    expect((await etcdctlAs(cluster, { user: "root" }, "put", "/other", "1")).stdout).toBe("OK\n");
  });

  test("the other commands of quorate still work", async () => {
    expect((await cluster.must("health")).stdout.match(healthLines)).toHaveLength(3);
    const status = await cluster.json<{ leader: string }>("status");
    expect(status.leader).toMatch(/^etcd-/);
    await cluster.must("defrag", "--yes", "--force");
    await etcdctlAs(cluster, { user: "root" }, "put", "/app/x", "2");
    await cluster.must("compact", "--yes");
    await cluster.must("hash-check");
    cluster.writeFile(auth, otherSettings);
    expect((await cluster.must("up", "--yes")).stdout).toMatch(/hand|lead/);
    expect((await cluster.must("plan")).stdout).toContain("Nothing to do");
  });

  test("a password changes with its source, and either the old or the new one is valid at any time", async () => {
    Object.assign(cluster.env, { APP_PASSWORD: second });
    const plan = await cluster.quorate("plan");
    expect(plan.code).toBe(2);
    expect(plan.stdout).toContain("set how the user app logs in: a password");
    await cluster.withClient(async (client) => {
      let isApplying = true;
      const instants: { readonly old: boolean; readonly either: boolean }[] = [];
      const watching = (async () => {
        while (isApplying) {
          const old = await canLogIn(client, "app", first);
          instants.push({ old, either: old || (await canLogIn(client, "app", second)) });
        }
      })();
      await cluster.must("up", "--yes");
      isApplying = false;
      await watching;
      expect(instants.filter(({ either }) => !either)).toEqual([]);
      expect([instants.at(0)?.old, instants.at(-1)?.old]).toEqual([true, false]);
      expect(await canLogIn(client, "app", second)).toBe(true);
      expect(await canLogIn(client, "app", first)).toBe(false);
    });
    expect((await cluster.must("plan")).stdout).toContain("Nothing to do");
  });

  test("unexpected users and roles are reported, and removed with `exclusive: true`", async () => {
    for (const args of [
      ["role", "add", "theirs"],
      ["role", "grant-permission", "app", "write", "/more"],
      ["user", "add", "intruder:canary-7a41-theirs"],
      ["user", "grant-role", "intruder", "root"],
    ])
      expect((await etcdctlAs(cluster, { user: "root" }, ...args)).code, args.join(" ")).toBe(0);
    const plan = await cluster.quorate("plan");
    expect(plan.stdout + plan.stderr).toContain("the user intruder, the role theirs");
    cluster.writeFile(auth.replace("auth:", "auth:\n  exclusive: true"), otherSettings);
    const { stdout: done } = await cluster.must("up", "--yes");
    expect(done).toContain("lost for good: the password and the roles of intruder");
    for (const title of ["remove the user intruder", "remove the role theirs", "set the permissions of the role app"])
      expect(done).toContain(title);
    const users = await etcdctlAs(cluster, { user: "root" }, "user", "list");
    expect(users.stdout.trim().split("\n").sort()).toEqual(["app", "batch", "metrics", "root"]);
    expect((await etcdctlAs(cluster, { user: "app", password: second }, "put", "/more", "1")).code).not.toBe(0);
  });

  test("an unknown user has access only while authentication is disabled", async () => {
    cluster.writeFile(auth.replace("auth:", "auth:\n  enabled: false"), otherSettings);
    await cluster.must("up", "--yes");
    const unexpected = { user: "stranger", certificate: issued("stranger") };
    expect((await etcdctlAs(cluster, unexpected, "get", "/app/x")).code).toBe(0);
    expect((await cluster.must("plan")).stdout).toContain("Nothing to do");
    cluster.writeFile(auth, otherSettings);
    await cluster.must("up", "--yes");
    expect((await etcdctlAs(cluster, unexpected, "get", "/app/x")).code).not.toBe(0);
    expect((await cluster.must("plan")).stdout).toContain("Nothing to do");
  });

  test("no password is in the output, in a plan or in a file", async () => {
    await cluster.quorate("plan", "--json");
    await cluster.quorate("log", "--json");
    expect(cluster.transcript.join("\n")).not.toContain("canary-7a41");
    const files = readdirSync(cluster.folder, { recursive: true, encoding: "utf8" })
      // Skip etcd's data: before 3.5, its write-ahead log contains passwords in plain text.
      .filter((path) => !/\/data\//.test(path) && !/\/etcd-v/.test(path) && !path.endsWith("batch-password"))
      .filter((path) => statSync(join(cluster.folder, path)).isFile());
    expect(files.length).toBeGreaterThan(20);
    for (const path of files)
      expect(readFileSync(join(cluster.folder, path), "latin1"), path).not.toContain("canary-7a41");
    expect(statSync(cluster.record("users.json")).mode & 0o777).toBe(0o600);
  });
});
