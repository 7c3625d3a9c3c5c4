/** @module-tag promise/no-secrets */
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { healthLines } from "../cli/quorate.ts";
import { SecuredCluster } from "./secured-cluster.ts";
import { onVersion } from "../support/matrix.ts";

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
  const cluster = new SecuredCluster();
  const issued = (name: string): string => join(cluster.folder, `of-${name}`);

  beforeAll(async () => {
    await cluster.start(version);
    cluster.write(auth);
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
      expect((await cluster.etcdctl(as, "put", "/app/x", "1")).stdout).toBe("OK\n");
      expect((await cluster.etcdctl(as, "get", "/shared/config")).code).toBe(0);
      for (const refused of [
        ["put", "/shared/config", "1"],
        ["put", "/other", "1"],
        ["get", "/app0"],
        ["member", "add", "x", "--peer-urls=https://127.0.0.1:1"],
      ]) {
        const ended = await cluster.etcdctl(as, ...refused);
        expect(ended.stderr, refused.join(" ")).toContain("permission denied");
      }
    }
    expect((await cluster.etcdctl({ user: "app", password: second }, "get", "/app/x")).code).not.toBe(0);
  });

  test("a client with a certificate is the user that the certificate names", async () => {
    for (const name of ["metrics", "app", "stranger"])
      await cluster.must("certs", "issue", name, "--out", issued(name));
    const as = (user: string): { user: string; certificate: string } => ({ user, certificate: issued(user) });
    expect((await cluster.etcdctl(as("metrics"), "member", "list")).code).toBe(0);
    expect((await cluster.etcdctl(as("metrics"), "get", "/app/x")).stderr).toContain("permission denied");
    expect((await cluster.etcdctl(as("app"), "get", "/app/x", "--print-value-only")).stdout).toBe("1\n");
    expect((await cluster.etcdctl(as("stranger"), "get", "/app/x")).code).not.toBe(0);
    expect((await cluster.etcdctl({ user: "root" }, "put", "/other", "1")).stdout).toBe("OK\n");
  });

  test("the other commands of quorate still work", async () => {
    expect((await cluster.must("health")).stdout.match(healthLines)).toHaveLength(3);
    const status = await cluster.json<{ leader: string }>("status");
    expect(status.leader).toMatch(/^etcd-/);
    await cluster.must("defrag", "--yes", "--force");
    await cluster.etcdctl({ user: "root" }, "put", "/app/x", "2");
    await cluster.must("compact", "--yes");
    await cluster.must("hash-check");
    cluster.write(auth, (text) =>
      text.replace(/^etcd:.*\n/m, (line) => `${line}  settings: { snapshot-count: 20000 }\n`),
    );
    expect((await cluster.must("up", "--yes")).stdout).toMatch(/hand|lead/);
    expect((await cluster.must("plan")).stdout).toContain("Nothing to do");
  });

  test("a password changes with its source, and either the old or the new one is valid at any time", async () => {
    Object.assign(cluster.env, { APP_PASSWORD: second });
    const plan = await cluster.quorate("plan");
    expect(plan.code).toBe(2);
    expect(plan.stdout).toContain("set how the user app logs in: a password");
    const client = await cluster.client();
    let isApplying = true;
    const instants: { readonly old: boolean; readonly either: boolean }[] = [];
    const watching = (async () => {
      while (isApplying) {
        const old = await cluster.canLogIn(client, "app", first);
        instants.push({ old, either: old || (await cluster.canLogIn(client, "app", second)) });
      }
    })();
    await cluster.must("up", "--yes");
    isApplying = false;
    await watching;
    expect(instants.filter(({ either }) => !either)).toEqual([]);
    expect([instants.at(0)?.old, instants.at(-1)?.old]).toEqual([true, false]);
    expect(await cluster.canLogIn(client, "app", second)).toBe(true);
    expect(await cluster.canLogIn(client, "app", first)).toBe(false);
    await client.close();
    expect((await cluster.must("plan")).stdout).toContain("Nothing to do");
  });

  test("unexpected users and roles are reported, and removed with `exclusive: true`", async () => {
    for (const args of [
      ["role", "add", "theirs"],
      ["role", "grant-permission", "app", "write", "/more"],
      ["user", "add", "intruder:canary-7a41-theirs"],
      ["user", "grant-role", "intruder", "root"],
    ])
      expect((await cluster.etcdctl({ user: "root" }, ...args)).code, args.join(" ")).toBe(0);
    const plan = await cluster.quorate("plan");
    expect(plan.stdout + plan.stderr).toContain("the user intruder, the role theirs");
    cluster.write(auth.replace("auth:", "auth:\n  exclusive: true"), (text) =>
      text.replace(/^etcd:.*\n/m, (line) => `${line}  settings: { snapshot-count: 20000 }\n`),
    );
    const { stdout: done } = await cluster.must("up", "--yes");
    expect(done).toContain("lost for good: the password and the roles of intruder");
    for (const title of ["remove the user intruder", "remove the role theirs", "set the permissions of the role app"])
      expect(done).toContain(title);
    const users = await cluster.etcdctl({ user: "root" }, "user", "list");
    expect(users.stdout.trim().split("\n").sort()).toEqual(["app", "batch", "metrics", "root"]);
    expect((await cluster.etcdctl({ user: "app", password: second }, "put", "/more", "1")).code).not.toBe(0);
  });

  test("an unknown user has access only while authentication is disabled", async () => {
    const settings = (text: string): string =>
      text.replace(/^etcd:.*\n/m, (line) => `${line}  settings: { snapshot-count: 20000 }\n`);
    cluster.write(auth.replace("auth:", "auth:\n  enabled: false"), settings);
    await cluster.must("up", "--yes");
    const unexpected = { user: "stranger", certificate: issued("stranger") };
    expect((await cluster.etcdctl(unexpected, "get", "/app/x")).code).toBe(0);
    expect((await cluster.must("plan")).stdout).toContain("Nothing to do");
    cluster.write(auth, settings);
    await cluster.must("up", "--yes");
    expect((await cluster.etcdctl(unexpected, "get", "/app/x")).code).not.toBe(0);
    expect((await cluster.must("plan")).stdout).toContain("Nothing to do");
  });

  test("no password is in the output, in a plan or in a file", async () => {
    await cluster.quorate("plan", "--json");
    await cluster.quorate("log", "--json");
    expect(cluster.outputs.join("\n")).not.toContain("canary-7a41");
    const files = readdirSync(cluster.folder, { recursive: true, encoding: "utf8" })
      // Skip etcd's data: before 3.5, its write-ahead log contains passwords in plain text.
      .filter((path) => !/\/data\//.test(path) && !/\/etcd-v/.test(path) && !path.endsWith("batch-password"))
      .filter((path) => statSync(join(cluster.folder, path)).isFile());
    expect(files.length).toBeGreaterThan(20);
    for (const path of files)
      expect(readFileSync(join(cluster.folder, path), "latin1"), path).not.toContain("canary-7a41");
    expect(statSync(join(cluster.state, "users.json")).mode & 0o777).toBe(0o600);
  });
});
