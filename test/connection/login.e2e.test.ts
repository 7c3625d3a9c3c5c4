/** Login by password, without TLS. 3.4 reports its status to anyone, and 3.5.30 only after a login. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { completeStatus, type Member } from "../../src/adapters/etcd/cluster.ts";
import type { Login } from "../../src/cluster-file/login.ts";
import { explainAccess } from "../../src/jobs/connect/explain-access.ts";
import { health } from "../../src/jobs/connect/ask-health.ts";
import { currentMember } from "../../src/jobs/connect/cluster-keys.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { until } from "../support/until.ts";
import { bytesIn, enableAuth, loggedIn, must, userOf, verdictOf, type LoggedIn } from "./logged-in.ts";

const deadline = 20_000;
const asRoot = "--user=root:root-secret";
const quota = 1_048_576n;
const cheapHashes = "--bcrypt-cost=4";

function memberOf({ connection, world }: LoggedIn, index = 0): Member {
  return world.cluster.member(connection.members[index]!.client.url);
}

/** How many logins etcd has accepted, by its own count. */
async function loginsAt(member: Member): Promise<number> {
  const { values } = (await member.metrics!(deadline))!;
  const counted = [...values].find(([series]) => /handled_total.*"OK".*"Authenticate"/.test(series));
  return counted![1];
}

describe.each([
  ["3.4.23", "simple"],
  ["3.5.30", "simple"],
  ["3.5.30", "jwt"],
])("etcd %s with %s tokens", (version, kind) => {
  let etcd: RealEtcd;
  const as = (login?: Login): LoggedIn => loggedIn([etcd.members[0]!.clientUrl], login);

  beforeAll(async () => {
    etcd = await realEtcd({ version, tls: false, start: false, args: [cheapHashes, `--quota-backend-bytes=${quota}`] });
    const key = join(etcd.folder, "jwt.key");
    writeFileSync(key, "a key for this test");
    etcd.members[0]!.start([
      kind === "jwt" ? `--auth-token=jwt,priv-key=${key},sign-method=HS256,ttl=3s` : "--auth-token-ttl=2",
    ]);
    await etcd.ready();
  });
  afterAll(() => etcd.remove());

  it("needs no token until authentication is enabled, and then logs in over the same connection", async () => {
    const { kv } = await memberOf(as(userOf("root"))).keys();
    await kv.put("/a", "before");
    await enableAuth(etcd);
    await kv.put("/a", "after");
    expect(await must(etcd, asRoot, "get", "/a", "--print-value-only")).toBe("after\n");
  });

  it("logs in once for many calls", async () => {
    const member = memberOf(as(userOf("root")));
    const before = await loginsAt(member);
    await Promise.all([member.proveQuorum(deadline), member.hashKv(0n, deadline), member.alarms(deadline)]);
    expect(await loginsAt(member)).toBe(before + 1);
  });

  it("renews an expired token", async () => {
    const member = memberOf(as(userOf("root")));
    await member.proveQuorum(deadline);
    const before = await loginsAt(member);
    await pause(4_200);
    expect((await bytesIn(member.snapshot())).length).toBeGreaterThan(4096);
    expect(await loginsAt(member)).toBe(before + 1);
  });

  it("goes on with each kind of call after users have changed", async () => {
    const member = memberOf(as(userOf("root")));
    const { kv, lease, watch } = await member.keys();
    const { ID } = await lease.grant(600n);
    // This ends the user's simple tokens, and outdates every JWT.
    const change = (): Promise<void> =>
      member.auth.change({ what: "set-password", user: "root", password: "root-secret" }, deadline);
    await change();
    const { header } = await kv.put("/b", "1");
    await change();
    for await (const { events } of watch("/b", { startRevision: header!.revision })) {
      expect(events.map((event) => event.kv?.version)).toEqual([1n]);
      break;
    }
    await change();
    expect((await lease.keepAliveOnce(ID)).TTL).toBe(600n);
    await change();
    await member.defragment(deadline);
  });

  it("finds a user without any role healthy, as etcdctl does", async () => {
    await must(etcd, "--user=guest:guest-secret", "endpoint", "health");
    expect(await verdictOf(as(userOf("guest")))).toBeUndefined();
  });

  it.each([
    ["a missing login", undefined, "requires credentials"],
    ["a wrong password", userOf("root", "wrong"), "refuses quorate's credentials for the user root"],
    ["an unknown user", userOf("stranger"), "refuses quorate's credentials for the user stranger"],
  ])("names %s, and no lost quorum", async (_, login, words) => {
    const { connection, world } = as(login);
    expect(await verdictOf({ connection, world })).toMatchObject({
      state: "unknown",
      causes: [{ id: "login-refused", what: expect.stringContaining(words) }],
    });
    const failure = await currentMember(connection, world).catch((error: unknown) => error);
    expect(await explainAccess(failure, connection, world)).toMatchObject({
      code: "E_AUTH_REFUSED",
      message: expect.stringContaining(words),
    });
  });

  it("names a missing permission", async () => {
    const guest = as(userOf("guest"));
    const failure = await bytesIn(memberOf(guest).snapshot()).catch((error: unknown) => error);
    expect(await explainAccess(failure, guest.connection, guest.world)).toMatchObject({
      code: "E_AUTH_REFUSED",
      message: "the user guest lacks a permission in etcd",
    });
  });

  it("ends a watch without permission", async () => {
    const { watch } = await memberOf(as(userOf("guest"))).keys();
    await expect(watch("/a")[Symbol.asyncIterator]().next()).rejects.toThrow("permission denied");
  });

  it("logs in under NOSPACE, and has the quota", async () => {
    const { kv } = await memberOf(as(userOf("root"))).keys();
    await expect(kv.put("/large", "x".repeat(1_200_000))).rejects.toThrow("database space exceeded");
    const member = memberOf(as(userOf("root")));
    expect(await member.alarms(deadline)).toMatchObject([{ kind: "NOSPACE" }]);
    expect((await completeStatus(member, await member.status(deadline), deadline)).dbSizeQuota).toBe(quota);
  });
});

it("does not take a slow login for a lost quorum", async () => {
  const etcd = await realEtcd({ version: "3.5.30", tls: false, args: ["--bcrypt-cost=15"] });
  onTestFinished(() => etcd.remove());
  await must(etcd, "--command-timeout=120s", "user", "add", "root:root-secret");
  await must(etcd, "user", "grant-role", "root", "root");
  await must(etcd, "auth", "enable");
  expect(await verdictOf(loggedIn([etcd.members[0]!.clientUrl], userOf("root")), 700)).toMatchObject({
    state: "unknown",
    causes: [{ id: "login-slow" }],
  });
});

describe("two members", () => {
  async function startTwo(version: string): Promise<{ etcd: RealEtcd; urls: string[] }> {
    const etcd = await realEtcd({ version, size: 2, tls: false, args: [cheapHashes] });
    onTestFinished(() => etcd.remove());
    await enableAuth(etcd);
    return { etcd, urls: etcd.members.map(({ clientUrl }) => clientUrl) };
  }

  it.each([
    ["3.4.23", { state: "down", summary: expect.stringMatching(/^no quorum/), causes: [] }],
    ["3.5.30", { state: "unknown", unreachable: true, causes: [{ id: "login-needs-quorum", members: ["a"] }] }],
  ])("of etcd %s without a quorum are no refused login", async (version, expected) => {
    const { etcd, urls } = await startTwo(version);
    await etcd.members[1]!.kill();
    const member = memberOf(loggedIn(urls));
    await until(async () => (await member.metrics!(deadline))?.values.get("etcd_server_has_leader") === 0);
    expect(await verdictOf(loggedIn(urls, userOf("root")), 1_500)).toMatchObject(expected);
  });

  it("of which one is a learner both report their status", async () => {
    const etcd = await realEtcd({ version: "3.5.30", tls: false, args: [cheapHashes] });
    onTestFinished(() => etcd.remove());
    const learner = await etcd.newcomer("learner");
    const voter = `--endpoints=${etcd.members[0]!.clientUrl}`;
    await must(etcd, voter, "member", "add", "learner", "--learner", `--peer-urls=${learner.peerUrl}`);
    learner.start();
    await until(async () => (await etcd.etcdctl(`--endpoints=${learner.clientUrl}`, "endpoint", "status")).code === 0);
    await enableAuth({ ...etcd, etcdctl: (...words) => etcd.etcdctl(voter, ...words) });
    const { connection, world } = loggedIn([etcd.members[0]!.clientUrl, learner.clientUrl], userOf("root"));
    const { members } = await health(connection, world, deadline);
    expect(members.map(({ status }) => status?.isLearner)).toEqual([false, true]);
  });
});
