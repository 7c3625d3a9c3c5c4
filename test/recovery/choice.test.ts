import { describe, expect, it } from "vitest";
import { diagnosisLines } from "../../src/render/diagnosis-text.ts";
import { plain } from "../../src/render/style.ts";
import { emptyLog } from "../../src/adapters/etcd/wal/read-log.ts";
import type { Usable } from "../../src/engine/copies/copy.ts";
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import type { Diagnosis } from "../../src/engine/recovery/diagnosis.ts";
import type { RecoveryOptions } from "../../src/engine/recovery/situation.ts";
import type { Survivor } from "../../src/engine/recovery/survivor.ts";
import { withoutQuorum } from "../../src/engine/recovery/without-quorum.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const spec = sampleSpec();
const members = ["a", "b", "c", "d", "e"].map((id, index) => ({
  ...{ id, name: id, isLearner: false, peerUrls: [spec.members[index]?.peer.url ?? ""], clientUrls: [] },
}));

function survivor(name: string, lastTerm: bigint, lastIndex: bigint, commit: bigint): Usable {
  const tail = Array.from({ length: Number(lastIndex - commit) }, (_, at) => ({
    ...{ term: lastTerm, index: commit + BigInt(at + 1), isChange: false, data: new Uint8Array() },
  }));
  const end = { segment: "0", offset: 0, crc: 0 };
  const log = { ...emptyLog(), term: 9n, lastTerm, lastIndex, commit, tail, end };
  return {
    name,
    id: name,
    log,
    store: { source: "disk", consistentIndex: commit, commit, revision: commit, hash: undefined, members },
  };
}

/** Of five voters, the survivors are stopped, and the others cannot be reached. */
function diagnosed(
  survivors: Survivor[],
  given: RecoveryOptions & { answers?: string; split?: true } = {},
  desired = spec,
): Diagnosis {
  const there = survivors.map(({ name }) => [name, { reachable: "yes", process: "stopped" } as MemberFacts]);
  const facts: Facts = { formed: "f", alarms: [], downgrade: "", saved: [], members: Object.fromEntries(there) };
  const options = { gone: ["c", "d", "e"], ...given };
  const situation = {
    spec: desired,
    facts,
    options,
    hasQuorum: false,
    usualBump: 1_000n,
    observation: { at: 0, hosts: {}, etcd: {}, trust: {} },
  };
  const voters = members.map((one) => ({ ...one, answers: one.id === given.answers }));
  return withoutQuorum(situation, survivors, voters, given.split ?? false);
}

const cut = { kind: "truncated-database", detail: "" } as const;

function withBadLog(name: string, applied: bigint): Survivor {
  const { log, store } = survivor(name, 2n, applied, applied);
  const start = { ...log, lastIndex: 3n, commit: 3n, damage: { torn: false, what: "" } };
  return { name, id: name, store, log: start, damage: { kind: "damaged-wal", detail: "" } };
}

const two = [survivor("a", 2n, 12n, 12n), survivor("b", 2n, 14n, 10n)];

describe("the cluster is set back", () => {
  const sound = survivor("a", 2n, 12n, 12n);
  const withLogsUpTo = (index: bigint): Survivor[] =>
    ["b", "c", "d", "e"].map((name) => ({ ...survivor(name, 2n, index, index), store: undefined, damage: cut }));

  it("not when every voter's log was read, and none has more", () => {
    expect(diagnosed([sound, ...withLogsUpTo(12n)], { from: "a" }).choice?.setsBack).toBe(false);
  });

  it("when a voter was not read, or has later entries", () => {
    expect(diagnosed([sound]).choice?.setsBack).toBe(true);
    expect(diagnosed([sound, ...withLogsUpTo(13n)], { from: "a" }).choice?.setsBack).toBe(true);
  });
});

describe("the survivor", () => {
  it("is the one with the later term, although the other has a longer log", () => {
    expect(diagnosed([survivor("a", 2n, 20n, 10n), survivor("b", 3n, 11n, 10n)]).choice).toMatchObject({
      survivor: "b",
      why: "b is ahead of a: its last entry has a later term (3 against 2)",
    });
  });

  it("keeps what another one knows to be committed, and drops the rest", () => {
    expect(diagnosed(two).choice).toMatchObject({
      ...{ survivor: "b", removes: ["a", "c", "d", "e"] },
      loss: { keep: 12n, dropped: [{ index: 13n }, { index: 14n }], ahead: [], unread: ["c", "d", "e"] },
    });
  });

  it("keeps its whole log on request", () => {
    expect(diagnosed(two, { keepUncommitted: true }).choice?.loss).toMatchObject({ keep: 14n, dropped: [] });
  });

  it("may be a stale one on request, and revisions continue above those of the fresh one", () => {
    expect(diagnosed(two, { from: "a", bumpRevision: 1n })).toMatchObject({
      choice: { survivor: "a", loss: { ahead: [{ name: "b", entries: 2n }] } },
      record: { bumpTo: "15" },
    });
  });

  it("is not chosen when enough stopped voters have their data", () => {
    expect(diagnosed([...two, survivor("c", 2n, 5n, 5n)])).toMatchObject({ case: "stopped", members: ["b", "a", "c"] });
  });

  it("continues far beyond the terms, indexes and revisions that anybody has", () => {
    expect(diagnosed(two).record).toMatchObject({ term: "100000009", index: "10000014", bumpTo: "1010000014" });
  });

  it("is the best database when no log is sound", () => {
    const { choice } = diagnosed([withBadLog("a", 30n), withBadLog("b", 40n)]);
    expect(choice).toMatchObject({ survivor: "b", loss: { keep: 40n, revision: 40n }, source: { hasSoundLog: false } });
  });

  it("is a damaged member that has committed entries which enough sound voters lack", () => {
    const diagnosis = diagnosed([...two, survivor("c", 2n, 5n, 5n), withBadLog("d", 40n)]);
    expect(diagnosis).toMatchObject({ case: "quorum-lost", choice: { survivor: "d" } });
    expect(diagnosis.summary).toContain("They lack committed entries that d has.");
  });

  it("leaves data behind, of which the plan claims nothing that was not read", () => {
    const behindItsLog = { ...survivor("c", 2n, 14n, 14n), store: survivor("c", 2n, 5n, 5n).store, damage: cut };
    const { setAside } = diagnosed([survivor("a", 2n, 9n, 9n), survivor("b", 2n, 12n, 12n), behindItsLog], {
      from: "a",
    });
    expect(setAside).toMatchObject([
      { name: "b", revisions: [9n, 12n], doubt: undefined },
      { name: "c", revisions: undefined, doubt: "unread" },
    ]);
  });

  it("keeps entries that the logs of a majority have", () => {
    const withoutDatabase = (name: string) => ({ ...survivor(name, 2n, 14n, 10n), store: undefined, damage: cut });
    const { choice } = diagnosed([survivor("a", 2n, 14n, 10n), withoutDatabase("b"), withoutDatabase("c")]);
    expect(choice).toMatchObject({ survivor: "a", loss: { keep: 14n, dropped: [] } });
  });

  it("keeps its whole log when the damaged logs of a majority would elect it", () => {
    const { choice } = diagnosed([survivor("a", 2n, 14n, 13n), withBadLog("b", 10n), withBadLog("c", 10n)]);
    expect(choice).toMatchObject({ survivor: "a", loss: { keep: 14n, dropped: [] } });
  });

  it("drops the end of its log when a damaged member has applied an entry of a later term", () => {
    const { store, ...rest } = withBadLog("b", 10n);
    const later = { ...rest, store: { ...store!, term: 3n } };
    const { choice } = diagnosed([survivor("a", 2n, 14n, 10n), later, withBadLog("c", 9n)]);
    expect(choice).toMatchObject({ survivor: "a", loss: { keep: 10n } });
  });

  it("is no log that begins with a restore, since the restored keys are not in it", () => {
    const { log, ...rest } = survivor("a", 2n, 14n, 14n);
    const restored = { ...rest, log: { ...log, snapshots: [{ index: 3n, term: 1n }] }, store: undefined, damage: cut };
    expect(diagnosed([restored]).objections).toMatchObject([{ code: "E_NO_SURVIVOR" }]);
  });
});

it.each([
  ["a voter is unreachable and not named as gone", two, { gone: ["c", "d"] }, "E_MAY_SERVE"],
  ["a voter that is named as gone answers", two, { answers: "d" }, "E_MAY_SERVE"],
  ["the survivors' data differs", two, { split: true }, "E_HASH_SPLIT"],
  ["--from names a member without data", two, { from: "c" }, "E_NO_SURVIVOR"],
  ["a log grows", [{ ...survivor("a", 2n, 5n, 5n), writing: true }], {}, "E_QUORUM_ALIVE"],
  ["nobody has data", [], {}, "E_NO_SURVIVOR"],
] as const)("a recovery is refused when %s", (_, survivors, options, code) => {
  expect(diagnosed([...survivors], options).objections).toMatchObject([{ code }]);
});

describe("the text of a choice", () => {
  function textFor(desired: typeof spec): string {
    const diagnosis = diagnosed(
      [survivor("a", 2n, 131n, 1n)],
      { gone: ["b", "c", "d", "e"], keepUncommitted: true },
      desired,
    );
    return diagnosisLines({ diagnosis, survivors: [] }, { style: plain, width: 200 }).join("\n");
  }

  it("says that the log is replayed", () =>
    expect(textFor(spec)).toContain("up to 131. etcd will replay 130 entries of its log on top of revision 1."));

  it("speaks of other members only where some are to join", () => {
    expect(textFor(spec)).toContain("until the others have joined");
    const alone = textFor({ ...spec, members: spec.members.slice(0, 1) });
    expect(alone).toContain("Continuing from a");
    expect(alone).not.toContain("the others");
  });
});
