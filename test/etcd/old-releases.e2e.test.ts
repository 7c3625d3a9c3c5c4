/** What quorate reads from etcd 3.1 to 3.3, beside their own etcdctl. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { completeStatus } from "../../src/adapters/etcd/cluster.ts";
import { health } from "../../src/jobs/connect/ask-health.ts";
import { bytesIn, enableAuth, loggedIn, must, userOf, verdictOf } from "../connection/logged-in.ts";
import { needOldEtcd } from "../support/old-etcd.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";

const deadline = 20_000;
const quota = 1_048_576n;

describe.each(needOldEtcd())("etcd %s", (version) => {
  let etcd: RealEtcd;
  let url: string;

  beforeAll(async () => {
    etcd = await realEtcd({ version, tls: false, args: [`--quota-backend-bytes=${quota}`] });
    url = etcd.members[0]!.clientUrl;
    await must(etcd, "put", "/a", "1");
  });
  afterAll(() => etcd.remove());

  it("is healthy, and has the member that etcdctl lists", async () => {
    const { connection, world } = loggedIn([url]);
    const [id] = (await must(etcd, "member", "list")).split(",");
    expect(await health(connection, world)).toMatchObject({
      healthy: true,
      remarks: [],
      members: [{ status: { version, memberId: id } }],
    });
    expect((await world.cluster.member(url).memberList(deadline)).members).toMatchObject([{ id, clientUrls: [url] }]);
  });

  it("has a quota only where its metrics report one", async () => {
    const member = loggedIn([url]).world.cluster.member(url);
    const { dbSizeQuota } = await completeStatus(member, await member.status(deadline), deadline);
    expect(dbSizeQuota).toBe(version.startsWith("3.3.") ? quota : 0n);
  });

  it("shows an alarm, which its status does not mention", async () => {
    const { connection, world } = loggedIn([url]);
    const member = world.cluster.member(url);
    await expect((await member.keys()).kv.put("/large", "x".repeat(1_200_000))).rejects.toThrow("space exceeded");
    const { members, verdict } = await health(connection, world);
    expect(members[0]?.alarms).toMatchObject([{ kind: "NOSPACE" }]);
    expect(verdict?.summary).toContain("NOSPACE");
    await member.disarm(members[0]!.alarms[0]!, deadline);
  });

  it("gives its v2 keys to a user of the v2 API", async () => {
    const put = async (path: string, body = ""): Promise<void> => {
      const type = path.startsWith("keys") ? "application/x-www-form-urlencoded" : "application/json";
      expect((await fetch(`${url}/v2/${path}`, { method: "PUT", body, headers: { "content-type": type } })).ok).toBe(
        true,
      );
    };
    await put("keys/old", "value=1");
    await put("auth/users/root", JSON.stringify({ user: "root", password: "root-secret" }));
    // A guest role that exists is not given the usual access to all keys.
    await put("auth/roles/guest", JSON.stringify({ role: "guest" }));
    await put("auth/enable");
    await expect(loggedIn([url]).world.cluster.member(url).v2Keys!(deadline)).rejects.toThrow("status 401");
    const keys = await loggedIn([url], userOf("root")).world.cluster.member(url).v2Keys!(deadline);
    expect(keys).toMatchObject([{ path: "/old", value: "1" }]);
  });

  it("names a missing login, and gives root a snapshot that etcdctl reads", async () => {
    await enableAuth(etcd);
    expect(await verdictOf(loggedIn([url]))).toMatchObject({ state: "unknown", causes: [{ id: "login-refused" }] });
    const file = join(etcd.folder, "snapshot.db");
    writeFileSync(file, await bytesIn(loggedIn([url], userOf("root")).world.cluster.member(url).snapshot()));
    expect(JSON.parse(await must(etcd, "snapshot", "status", file, "-w", "json"))).toMatchObject({ revision: 2 });
  });
});
