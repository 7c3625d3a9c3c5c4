import { describe, expect, it } from "vitest";
import { compareLineage } from "../../src/data/lineage/compare.ts";
import { evidenceIn, storedEvidence, type DataIdentity, type KeySample } from "../../src/data/lineage/identity.ts";

/** @param keys each with its create revision and its last revision */
function sample(revision: number, keys: Record<string, readonly [number, number]>, isWhole = false): KeySample {
  const anchors = Object.entries(keys).map(([key, [created, modified]]) => ({
    digest: key.padStart(12, "0"),
    created: BigInt(created),
    modified: BigInt(modified),
  }));
  return { revision: BigInt(revision), anchors, isWhole };
}

const position = { clusterId: "c1", revision: 90n, raftTerm: 3n, raftIndex: 100n };
const earlier: DataIdentity = { ...position, sample: sample(90, { a: [2, 2], c: [5, 40] }) };
const later = { clusterId: "c1", revision: 500n, raftTerm: 4n, raftIndex: 600n };

function judged(data: DataIdentity, reference = earlier): string {
  const { relation, reason } = compareLineage(reference, { ...later, ...data });
  return `${relation} ${reason?.kind ?? ""}`.trim();
}

describe("by its position, data", () => {
  it.each([
    ["behind revision", { revision: 4n, raftTerm: 2n, raftIndex: 9n }],
    ["forked revision", { revision: 4n }],
    ["forked raft-index", { raftIndex: 9n }],
    ["forked raft-term", { raftTerm: 2n }],
    ["forked recovered", { raftTerm: 100_000_002n }],
    ["unrelated cluster-id", { clusterId: "c2" }],
    ["unknown", {}],
  ])("is %s", (expected, data) => expect(judged(data)).toBe(expected));

  it("is from before a recovery, although it has more entries", () => {
    expect(judged({}, { ...position, raftTerm: 100_000_003n })).toBe("forked before-recovery");
  });

  it("is another member's only when both IDs are known", () => {
    expect([judged({ memberId: "b" }, { memberId: "a" }), judged({ memberId: "b" })]).toEqual([
      "unrelated member-id",
      "unknown",
    ]);
  });
});

describe("with the same ID and a higher position, data", () => {
  it.each([
    ["continues", "has a key as it was", { a: [2, 2] }],
    ["continues", "has rewritten a key", { c: [5, 300] }],
    ["continues", "has an old key beyond the sample", { a: [2, 2], d: [7, 7] }],
    ["unknown", "has deleted all sampled keys", { d: [7, 7], e: [200, 200] }],
    ["unknown", "has deleted a key and created it again", { a: [91, 91] }],
    ["forked other-keys", "has created a key at another revision", { a: [3, 3] }],
    ["forked other-keys", "lacks a change of a key", { c: [5, 30] }],
    ["forked other-keys", "has an old key that the sample lacks", { b: [4, 4], c: [200, 200] }],
  ] as const)("is judged %s when it %s", (expected, _, keys) => {
    expect(judged({ sample: sample(500, keys) })).toBe(expected);
  });

  it("has forked when one of its old keys is not in a whole sample", () => {
    const whole = { ...position, sample: sample(90, { a: [2, 2] }, true) };
    expect(judged({ sample: sample(500, { d: [7, 7] }) }, whole)).toBe("forked other-keys");
  });

  it("is judged by the UID of kube-system, even if its first keys are alike", () => {
    const ours = { ...earlier, kubeSystem: { uid: "u1" } };
    const found = [{ uid: "u1" }, { uid: "u2" }, "none", undefined] as const;
    expect(found.map((kubeSystem) => judged({ kubeSystem, sample: earlier.sample }, ours))).toEqual([
      "continues",
      "unrelated kube-system",
      "unrelated kube-system",
      "continues",
    ]);
  });

  it("continues with the same hash, although Raft has begun again", () => {
    const checkpoint = { revision: 90n, keys: 3, hash: { value: 7, compactRevision: 0n, version: "3.5.30" } };
    expect(judged({ checkpoint, raftTerm: 2n, raftIndex: 4n }, { ...position, checkpoint })).toBe("continues");
  });

  it("is judged by a hash only with the same version and compaction", () => {
    const hash = { value: 7, compactRevision: 0n, version: "3.5.30" };
    const at = (keys: number, change: object): DataIdentity => ({
      checkpoint: { revision: 90n, keys, hash: { ...hash, ...change } },
    });
    const found = [
      at(3, {}),
      at(4, {}),
      at(3, { value: 8 }),
      at(3, { value: 8, version: "3.5.16" }),
      at(3, { value: 8, compactRevision: 50n }),
    ];
    expect(found.map((data) => judged(data, at(3, {})))).toEqual([
      "continues",
      "forked other-keys",
      "forked other-keys",
      "unknown",
      "unknown",
    ]);
  });
});

it("the evidence is the same after it was stored", () => {
  const evidence = { kubeSystem: { uid: "u1" }, sample: earlier.sample };
  expect(evidenceIn(storedEvidence(evidence))).toEqual(evidence);
});
