/** etcd's alarm CORRUPT for a member with wrong data, from the damaged file to the rebuilt member. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { until } from "../support/until.ts";
import { oneOf } from "../support/matrix.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { replaceValue } from "../harness/local/data.ts";

interface Compared {
  readonly verdict: string;
  readonly odd: readonly string[];
}

interface Health {
  readonly remarks: readonly string[];
  readonly members: readonly { readonly alarms: readonly { readonly memberId: string; readonly kind: string }[] }[];
}

/**
 * The initial corruption check is off, so that a damaged member starts. Later, 3.5 compares hashes after each
 * compaction, and the leader of 3.4 compares them periodically. Both raise the alarm for member ID 0, not its own ID.
 */
const checkSettings: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "3.5.30": { "experimental-initial-corrupt-check": "false", "experimental-compact-hash-check-time": "1s" },
  "3.4.23": { "experimental-initial-corrupt-check": "false", "experimental-corrupt-check-time": "2s" },
};

const cases = [
  { version: "3.4.23", role: "leader" },
  { version: "3.5.30", role: "follower" },
] as const;

describe.each(oneOf<(typeof cases)[number]>(cases[0], cases))(
  "a $role of etcd $version with wrong data",
  ({ version, role }) => {
    const cluster = new LocalCluster(version);
    const idOf = async (name: string): Promise<string> =>
      (await cluster.members()).find(({ member }) => member === name)?.memberId ?? "";
    const alarms = async (): Promise<readonly { readonly memberId: string; readonly kind: string }[]> =>
      (await cluster.json<Health>("health")).members.flatMap((member) => member.alarms);
    let bad = "";
    let others: readonly string[] = [];
    beforeAll(async () => {
      await cluster.start(checkSettings[version]);
      for (let round = 0; round < 6; round += 1) await cluster.etcdctl("put", "counter", String(round));
      await cluster.etcdctl("put", "ledger", "the-right-amount");
      bad = await cluster.nameOf(role);
      others = (await cluster.members()).map(({ member }) => member).filter((member) => member !== bad);
      await cluster.stopMember(bad);
      expect(replaceValue(cluster, bad, "the-right-amount", "the-wrong-amount")).toBeGreaterThan(0);
      // The exit code is ignored: the alarm may be raised before the final check of the run.
      await cluster.quorate("up", "--yes");
      await until(async () => (await cluster.members()).every((member) => /leader|follower/.test(member.role)));
      if (role === "leader") await cluster.makeLeader(bad);
    });
    afterAll(() => cluster.leave());

    test("makes etcd raise its alarm and refuse writes", async () => {
      // The hash covers what the compaction keeps, so the differing key must be older than the compaction.
      const [first] = await cluster.members();
      if (version.startsWith("3.5")) await cluster.etcdctl("compact", first?.revision ?? "");
      await expect
        .poll(async () => (await alarms()).map(({ kind }) => kind), { timeout: 90_000, interval: 1_000 })
        .toContain("CORRUPT");
      expect(new Set((await alarms()).map(({ memberId }) => memberId))).toEqual(new Set(["0"]));
      await expect(cluster.etcdctl("put", "counter", "refused")).rejects.toThrow(/corrupt/);
    });

    test("is reported by health, status and advise, and maintenance is refused", async () => {
      const health = await cluster.quorate("health");
      expect(health.code, said(health)).toBe(1);
      expect(said(health)).toContain("CORRUPT");
      expect((await cluster.quorate("status")).stdout).toContain("CORRUPT");
      const advice = await cluster.quorate("advise");
      expect(advice.code, said(advice)).toBe(3);
      expect(advice.stdout).toMatch(/raised the alarm CORRUPT/);
      expect(advice.stdout).toContain("quorate hash-check");
      for (const verb of [["compact"], ["defrag", "--force"], ["recover-space"]]) {
        const refused = await cluster.quorate(...verb, "--yes");
        expect(refused.code, said(refused)).toBe(1);
        expect(refused.stderr).toContain("E_CORRUPT");
      }
      expect((await cluster.must("explain", "E_CORRUPT")).stdout).toContain("quorate rebuild MEMBER");
    });

    test("is identified by its hash, because the alarm does not name it", async () => {
      const ended = await cluster.quorate("hash-check");
      expect(ended.code, said(ended)).toBe(3);
      expect(ended.stderr).toContain(`${bad} differs from the majority; \`quorate rebuild ${bad}\``);
      const raised = await alarms();
      for (const right of others) {
        const spared = await cluster.quorate("rebuild", right, "--yes");
        expect(spared.code, said(spared)).toBe(3);
        expect(spared.stdout, right).toMatch(/^Nothing to do: the member has the data that the others have\.$/m);
        expect(spared.stderr).toMatch(/found +the alarm CORRUPT$/m);
        expect(spared.stderr).toMatch(new RegExp(`next +run \`quorate rebuild ${bad}\`$`, "m"));
      }
      expect(await alarms(), "the alarm is kept").toEqual(raised);
      expect((await cluster.json<Compared>("hash-check")).odd).toEqual([bad]);
    });

    test("is rebuilt from the others, and the alarm is disarmed", async () => {
      const before = await idOf(bad);
      const ended = await cluster.quorate("rebuild", bad, "--yes");
      expect(ended.code, said(ended)).toBe(0);
      expect(ended.stdout).toMatch(/All 3 members have the same data at revision \d+\./);
      expect(await idOf(bad)).not.toBe(before);
      expect(await alarms()).toEqual([]);
      expect(await cluster.etcdctl("put", "counter", "again")).toBe("OK\n");
      expect(await cluster.etcdctl("get", "ledger", "--print-value-only")).toBe("the-right-amount\n");
      expect((await cluster.json<Compared>("hash-check")).verdict).toBe("equal");
      const health = await cluster.quorate("health");
      expect(health.code, said(health)).toBe(0);
      expect((await cluster.quorate("plan")).code).toBe(0);
    });
  },
);
