/** Decisions from the sizes and hashes of databases, and the guards of steps that change a database. */
import { describe, expect, it } from "vitest";
import { isFragmented, isNearlyFull, isBelowQuota, isTight, quotaOf } from "../../src/engine/observe/database.ts";
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import { judgeHashes, type MemberHash } from "../../src/engine/observe/hashes.ts";
import { hashLines } from "../../src/render/hash-lines.ts";
import { defragmentMember } from "../../src/engine/steps/defragment-member.ts";
import { disarmAlarm } from "../../src/engine/steps/disarm-alarm.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const mib = (count: number): bigint => BigInt(count) << 20n;
const sizes = (dbSize: number, dbSizeInUse: number): Parameters<typeof isFragmented>[1] => ({
  ...{ dbSize: mib(dbSize), dbSizeInUse: mib(dbSizeInUse), dbSizeQuota: 0n, version: "3.5.30" },
});
const withQuota = (text: string) => sampleSpec({ settings: { "quota-backend-bytes": text } });

describe("a database file", () => {
  it.each([
    ["large, and half of it free", sampleSpec(), sizes(200, 100), "yes"],
    ["large, with 45 per cent free", sampleSpec(), sizes(200, 110), "no"],
    ["small, and nearly all of it free", sampleSpec(), sizes(90, 1), "no"],
    ["small, nearly all of it free, and near its quota", withQuota(String(mib(100))), sizes(90, 1), "yes"],
    ["small, nearly all of it free, and without a quota", withQuota("-1"), sizes(90, 1), "no"],
    ["of unknown size", sampleSpec(), sizes(0, 0), "unknown"],
  ] as const)("is fragmented or not: %s", (_, spec, status, expected) => {
    expect(isFragmented(spec, status)).toBe(expected);
  });

  it.each([
    ["just over half free", sampleSpec(), sizes(200, 99), "yes"],
    ["exactly half free", sampleSpec(), sizes(200, 100), "no"],
    ["just over the size", sampleSpec(), sizes(11, 1), "yes"],
    ["exactly of the size", sampleSpec(), sizes(10, 1), "no"],
    ["below the size, and near its quota", withQuota(String(mib(10))), sizes(9, 1), "yes"],
  ] as const)("exceeds a threshold of 50 per cent and 10 MiB or not: %s", (_, spec, status, expected) => {
    expect(isFragmented(spec, status, { freePercent: 50, sizeBytes: 10 * 2 ** 20 })).toBe(expected);
  });

  it("is compared with its quota: from the cluster file, from the member, or etcd's 2 GiB", () => {
    expect(isBelowQuota(sampleSpec(), sizes(2047, 1))).toBe("yes");
    expect(isBelowQuota(sampleSpec(), sizes(2048, 1))).toBe("no");
    expect(isBelowQuota(withQuota("4GiB"), sizes(2048, 1))).toBe("yes");
    expect(isBelowQuota(withQuota("-1"), sizes(99_999, 1))).toBe("yes");
    expect(quotaOf(sampleSpec(), { dbSizeQuota: 7n, version: "3.6.16" })).toBe(7n);
  });

  it.each([
    ["its own, when the file has another", { dbSizeQuota: 7n, version: "3.6.16" }, 7n],
    ["none, when it runs without one", { dbSizeQuota: -1n, version: "3.6.16" }, undefined],
    ["the file's, when it reports nothing", { dbSizeQuota: 0n, version: "3.5.30" }, mib(4096)],
    ["the file's, when its version reports a wrong one", { dbSizeQuota: 7n, version: "3.6.5" }, mib(4096)],
  ])("has as its member's quota %s", (_, status, quota) => {
    expect(quotaOf(withQuota("4GiB"), status)).toBe(quota);
  });

  it("is nearly full when the data in use exceeds four fifths of the quota, without counting free space", () => {
    const of100 = withQuota(String(mib(100)));
    expect([isNearlyFull(of100, sizes(99, 80)), isNearlyFull(of100, sizes(82, 81))]).toEqual([false, true]);
    expect(isNearlyFull(withQuota("-1"), sizes(99_999, 99_999))).toBe(false);
  });

  it("is tight when a tenth or less is free", () => {
    expect([isTight(sizes(100, 90)), isTight(sizes(100, 89))]).toEqual([true, false]);
  });
});

const hashed = (name: string, hash: number | undefined, compactRevision = 5n, version = "3.5.30"): MemberHash => ({
  ...{ name, url: `https://${name}:2379`, memberId: name, version, hash },
  ...{
    compactRevision: hash === undefined ? undefined : compactRevision,
    why: hash === undefined ? "away" : undefined,
  },
});

describe("hashes of one revision", () => {
  it.each([
    ["all the same", [hashed("a", 1), hashed("b", 1), hashed("c", 1)], "equal", [], true],
    ["one differs", [hashed("a", 1), hashed("b", 2), hashed("c", 1)], "differ", ["b"], true],
    [
      "one is unavailable, the others are equal",
      [hashed("a", 1), hashed("b", 1), hashed("c", undefined)],
      "open",
      [],
      true,
    ],
    [
      "one is unavailable, the others differ",
      [hashed("a", 1), hashed("b", 2), hashed("c", undefined)],
      "differ",
      [],
      false,
    ],
    ["all differ", [hashed("a", 1), hashed("b", 2), hashed("c", 3)], "differ", [], false],
    [
      "equal hashes after different compactions",
      [hashed("a", 1), hashed("b", 1, 6n), hashed("c", 1)],
      "equal",
      [],
      true,
    ],
    [
      "different hashes after different compactions",
      [hashed("a", 1), hashed("b", 2, 6n), hashed("c", 1)],
      "open",
      [],
      true,
    ],
    [
      "different hashes from different versions",
      [hashed("a", 1), hashed("b", 2, 5n, "3.5.15"), hashed("c", 1)],
      "open",
      [],
      true,
    ],
    [
      "no two members with the same compaction",
      [hashed("a", 1), hashed("b", 2, 6n), hashed("c", 3, 7n)],
      "open",
      [],
      false,
    ],
    ["no member responds", [hashed("a", undefined), hashed("b", undefined)], "open", [], false],
    [
      "two of five differ",
      ["a", "b", "c", "d", "e"].map((name, at) => hashed(name, at < 3 ? 1 : at)),
      "differ",
      ["d", "e"],
      true,
    ],
  ] as const)("identify members that differ: %s", (_, members, verdict, odd, majority) => {
    expect(judgeHashes(7n, members)).toMatchObject({ verdict, odd, majority });
  });

  it("are printed with the next step", () => {
    const lines = hashLines(judgeHashes(7n, [hashed("a", 1), hashed("b", 2), hashed("c", 1)]), 200);
    expect(lines.at(-1)).toContain("`quorate rebuild b`");
    expect(hashLines(judgeHashes(7n, [hashed("a", 1), hashed("b", 2), hashed("c", 3)]), 200).at(-1)).toContain(
      "no majority",
    );
  });
});

describe("a member that cannot be compared", () => {
  const reasons = (...members: MemberHash[]): (string | undefined)[] =>
    judgeHashes(7n, members).members.map(({ why }) => why);

  it("is reported with the compaction that would make it comparable", () => {
    const compacted = /^not comparable: compacted at revision 6, [ac] at 5; .*`quorate compact --keep 0`/;
    expect(reasons(hashed("a", 1), hashed("b", 2, 6n), hashed("c", 1))[1]).toMatch(compacted);
    const none = reasons(hashed("a", 1), hashed("b", 2, 6n));
    expect(none).toEqual([
      expect.stringContaining("compacted at revision 5, b at 6; "),
      expect.stringMatching(compacted),
    ]);
  });

  it("is reported with the versions when they differ, because a compaction would not help", () => {
    const why = reasons(hashed("a", 1), hashed("b", 2, 6n, "3.4.23"), hashed("c", 1))[1];
    expect(why).toMatch(/^not comparable: it runs etcd 3\.4\.23, a 3\.5\.30, .*when all run one version/);
    expect(why).not.toContain("compact");
  });
});

const member: MemberFacts = {
  ...{
    membership: "desired",
    reachable: "yes",
    arch: "amd64",
    user: "yes",
    directories: {},
    releases: {},
    trust: "ok",
  },
  ...{ unit: "u", enabled: "yes", process: "up", config: "c", data: "ours", marker: "yes", peer: "yes" },
  ...{
    serving: "yes",
    version: "3.5.30",
    storage: "",
    caughtUp: "yes",
    connected: "yes",
    leader: false,
    learner: false,
  },
  ...{ listed: "started", listedPeerUrl: "https://x:2380", fragmented: "yes", belowQuota: "yes" },
};
const facts = (changes: Readonly<Record<string, Partial<MemberFacts>>>): Facts => ({
  ...{ formed: "c1", alarms: [], downgrade: "", saved: [] },
  members: Object.fromEntries(["a", "b", "c"].map((name) => [name, { ...member, ...changes[name] }])),
});

describe("the guard of a defragmentation", () => {
  const step = { kind: "defragment-member", member: "b", downtime: false, force: false } as const;
  const refusal = (changes: Parameters<typeof facts>[0], more = {}): string | undefined =>
    defragmentMember.guard?.({ ...step, ...more }, facts(changes))?.code;

  it.each([
    ["allows it while all members are healthy", {}, undefined],
    ["refuses it while another member does not serve", { c: { serving: "no" } }, "E_NO_SPARE"],
    ["refuses it while another member lags", { a: { caughtUp: "no" } }, "E_NO_SPARE"],
    ["refuses it while the member does not serve", { b: { serving: "no" } }, "E_NOT_SERVING"],
    ["refuses it while the member lags", { b: { caughtUp: "no" } }, "E_NOT_CAUGHT_UP"],
    [
      "refuses it while the member lags, before 3.4.38",
      { b: { caughtUp: "no", version: "3.4.37" } },
      "E_DEFRAGMENT_UNSAFE",
    ],
    [
      "refuses it while the member lags, from 3.4.38 on",
      { b: { caughtUp: "no", version: "3.4.38" } },
      "E_NOT_CAUGHT_UP",
    ],
    [
      "refuses it while the member lags, before 3.5.23",
      { b: { caughtUp: "no", version: "3.5.22" } },
      "E_DEFRAGMENT_UNSAFE",
    ],
    [
      "refuses it while the member lags, before 3.6.5",
      { b: { caughtUp: "no", version: "3.6.4" } },
      "E_DEFRAGMENT_UNSAFE",
    ],
  ] as const)("%s", (_, changes, expected) => {
    expect(refusal(changes)).toBe(expected);
  });

  it("allows it when downtime is accepted, but never while the member lags", () => {
    expect(refusal({ c: { serving: "no" } }, { downtime: true })).toBeUndefined();
    expect(refusal({ b: { caughtUp: "no", version: "3.5.22" } }, { downtime: true, force: true })).toBe(
      "E_DEFRAGMENT_UNSAFE",
    );
  });
});

describe("an alarm is not disarmed", () => {
  it("while a database is as large as its quota", () => {
    const full = facts({ c: { belowQuota: "no" } });
    expect(disarmAlarm.guard?.({ kind: "disarm-alarm", member: "a", alarm: "NOSPACE", cleared: [] }, full)?.code).toBe(
      "E_FULL",
    );
  });

  it("while the corrupt member is still in the cluster", () => {
    const suspect = facts({ c: { corrupt: true } });
    const disarm = { kind: "disarm-alarm", member: "a", alarm: "CORRUPT" } as const;
    expect(disarmAlarm.guard?.({ ...disarm, cleared: [] }, suspect)?.code).toBe("E_CORRUPT");
    expect(disarmAlarm.guard?.({ ...disarm, cleared: ["c"] }, suspect), "its hash is right").toBeUndefined();
  });
});
