import { describe, expect, it } from "vitest";
import { hasEveryWrite, type Copy } from "../../src/engine/copies/copy.ts";
import { judgeCopies } from "../../src/engine/copies/judge-copies.ts";
import { addUser, logIn, put, puts, removal, serving, stopped, storeAt, walOf } from "./sample-copies.ts";

const shared = puts("shared", 5);
const forced = [...shared, removal("b", { isForced: true }), removal("c", { isForced: true }), ...puts("alone", 8)];

function replacing(given: Copy, ...others: Copy[]) {
  const lost = judgeCopies([given, ...others]).replacing(given);
  return { ...lost, keys: lost?.logged.flatMap(({ keys }) => keys) };
}

const damagedWal = { kind: "damaged-wal", detail: "" } as const;
const differing = { kind: "differing-data", detail: "" } as const;

describe("beside a member that was forced into a cluster of its own", () => {
  it("writes that are only in a WAL make a fork, although the databases agree", async () => {
    const copies = [await serving("a", forced, "a"), await stopped("b", [...shared, put("late")], storeAt(5, 6))];
    expect(judgeCopies(copies).fork).toMatchObject({ alone: [{ name: "a" }], others: [{ name: "b" }] });
    expect(replacing(copies[1]!, copies[0]!)).toMatchObject({ loss: "keys", keys: ["late"] });
  });

  it("a member that took no write since is no side of a fork, and loses nothing", async () => {
    const copies = [await serving("a", forced, "a"), await stopped("b", [...shared, logIn], storeAt(5, 6))];
    expect(judgeCopies(copies).fork).toBeUndefined();
    expect(replacing(copies[1]!, copies[0]!).loss).toBe("nothing");
  });

  it("a write counts although the member has not recorded its commit", async () => {
    const { log, ...rest } = await stopped("b", [...shared, put("late")], storeAt(5, 6));
    const lost = replacing({ ...rest, log: { ...log!, commit: 5n } }, await serving("a", forced, "a"));
    expect(lost).toMatchObject({ loss: "keys", keys: ["late"] });
  });

  it("a new user is a write", async () => {
    const lost = replacing(await stopped("b", [...shared, addUser], storeAt(5, 6)), await serving("a", forced, "a"));
    expect(lost).toMatchObject({ loss: "keys", logged: [{ index: 6n }] });
  });

  it("the loss is unknown when the member's WAL breaks off", async () => {
    const { log, ...rest } = await stopped("b", shared, storeAt(5, 6));
    const cut = { ...rest, damage: damagedWal, log: { ...log!, damage: { torn: false, what: "" } } };
    expect(replacing(cut, await serving("a", forced, "a")).loss).toBe("unknown");
  });

  it("the loss is unknown when the WALs cannot be compared", async () => {
    const unread = { ...(await serving("a", forced, "a")), liveLog: undefined };
    expect(replacing(await stopped("b", shared, storeAt(5, 6)), unread).loss).toBe("unknown");
  });

  it("the loss is unknown when more entries differ than can be listed", async () => {
    const busy = await stopped("b", [...shared, ...puts("late", 1_500)], storeAt(5, 6));
    expect(replacing(busy, await serving("a", forced, "a")).loss).toBe("unknown");
  });
});

describe("a member of a cluster that has a quorum", () => {
  const later = [...shared, ...puts("later", 4)];

  it("loses nothing, however damaged it is", async () => {
    expect(replacing({ name: "b", id: "b", damage: damagedWal }, await serving("a", later)).loss).toBe("nothing");
  });

  it("loses nothing after its removal, which a second run finds done", async () => {
    const after = await serving("a", [...later, removal("b")], "ac");
    expect(replacing({ name: "b", id: "b", damage: damagedWal }, after).loss).toBe("nothing");
  });

  it("loses nothing after its removal where the others' WALs cannot be read, if they still list each other", async () => {
    const given = { ...(await stopped("b", shared, storeAt(5, 6))), knownIds: ["a", "b", "c"] };
    const unread = async (ids: string) => ({ ...(await serving("a", later, ids)), liveLog: undefined });
    expect([replacing(given, await unread("ac")).loss, replacing(given, await unread("ad")).loss]).toEqual([
      "nothing",
      "unknown",
    ]);
  });

  it("loses nothing with files that have no ID, or that etcd has made in an empty directory", async () => {
    const nameless = { name: "b", id: undefined, damage: damagedWal };
    const blank = { ...nameless, log: await walOf([]), store: storeAt(0, 1, "") };
    const kept = await serving("a", later);
    const losses = [{ ...nameless, isListed: true }, blank, nameless].map((given) => replacing(given, kept).loss);
    expect(losses).toEqual(["nothing", "nothing", "unknown"]);
  });

  it("loses nothing with an entry that a new leader has replaced", async () => {
    const { log, ...rest } = await stopped("b", [...shared, put("timed out")], storeAt(5, 6));
    expect(replacing({ ...rest, log: { ...log!, commit: 5n } }, await serving("a", later)).loss).toBe("nothing");
  });

  it("loses its committed writes when the others were set back, and have gone on", async () => {
    const lost = replacing(await stopped("b", [...shared, put("late")], storeAt(5, 6)), await serving("a", later));
    expect(lost).toMatchObject({ loss: "keys", keys: ["late"] });
  });

  it("may lose writes when the name of a snapshot shows more entries than the cluster has", async () => {
    const given = { name: "b", id: "b", damage: damagedWal, namedIndex: 50n };
    expect(replacing(given, await serving("a", later)).loss).toBe("unknown");
  });
});

describe("a member whose hash differs", () => {
  const odd = async (): Promise<Copy> => ({ ...(await serving("b", shared)), damage: differing });
  const copied = async (id: string, at: bigint): Promise<Copy> => ({
    ...(await serving(id, shared)),
    liveLog: await walOf([], at),
  });

  it("loses nothing against two members that have each applied the log", async () => {
    expect(replacing(await odd(), await serving("a", shared), await serving("c", shared)).loss).toBe("nothing");
  });

  it("may be right against a member and a fresh copy", async () => {
    const lost = replacing(await odd(), await serving("a", shared), await copied("c", 5n));
    expect(lost).toMatchObject({ loss: "unknown", dependent: ["c"] });
  });

  it("loses nothing when it is the fresher copy", async () => {
    const given = { ...(await copied("b", 5n)), damage: differing };
    expect(replacing(given, await serving("a", shared), await copied("c", 3n)).loss).toBe("nothing");
  });

  it("loses the revisions that only it has after the same entries", async () => {
    const richer = { ...(await odd()), store: storeAt(5, 90, "abc", "api") };
    const lost = replacing(richer, await serving("a", shared), await serving("c", shared));
    expect(lost).toMatchObject({ loss: "keys", revisions: [6n, 90n] });
  });
});

describe("a member that a recovery has left behind at revision 6", () => {
  const left = async (entries: typeof shared, applied: number): Promise<Copy> => ({
    ...(await stopped("b", entries, storeAt(applied, applied + 1))),
    damage: { kind: "removed", detail: "" },
    leftAt: 6n,
  });
  const recovered: Copy = { name: "a", id: "a", store: storeAt(7, 1e9, "a", "api") };

  it("loses nothing when its database only lags", async () => {
    expect(replacing(await left(shared, 3), recovered).loss).toBe("nothing");
  });

  it("loses what it has taken since, in its database and in its WAL", async () => {
    const lost = replacing(await left([...shared, put("stored"), put("logged")], 6), recovered);
    expect(lost).toMatchObject({ loss: "keys", revisions: [6n, 7n], keys: ["logged"] });
  });
});

it("a WAL that ends before the entry in a snapshot's name does not have every write", async () => {
  const whole: Copy = { name: "a", id: "a", log: await walOf(shared) };
  const cut = { ...whole, namedIndex: 55n };
  expect([hasEveryWrite(whole), hasEveryWrite(cut)]).toEqual([true, false]);
  expect(judgeCopies([cut]).continuing(cut, ["a"], false).loss).toMatchObject({ keep: 5n, named: 55n, unread: ["a"] });
});

it("ranks a member by its WAL, where its database lags", async () => {
  const copies = [await stopped("a", shared, storeAt(5, 6)), await stopped("b", [...shared, put("x")], storeAt(2, 3))];
  expect(judgeCopies(copies).ranking.map(({ name }) => name)).toEqual(["b", "a"]);
});

describe("a snapshot of the cluster f at revision 4", () => {
  const served = (revision: number, clusterId: string): Copy => ({
    name: "a",
    id: "a",
    clusterId,
    store: storeAt(9, revision, "abc", "api"),
  });

  it.each([
    ["the later writes of its own cluster", [served(6, "f")], { loss: "later", revision: 6n }],
    ["any key of another cluster", [served(6, "e")], { loss: "uncompared", revision: 6n }],
    ["any key of a cluster with its ID and fewer revisions", [served(3, "f")], { loss: "uncompared", revision: 3n }],
    ["no key of a cluster that has none", [served(1, "e")], { loss: "nothing" }],
    ["an unknown amount when no member answers", [], { loss: "unknown" }],
  ])("loses %s", (_, copies, expected) => {
    expect(judgeCopies(copies).reverting({ clusterId: "f", revision: 4n })).toEqual(expected);
  });
});

it("a twin may have keys of its own at any revision but the first", () => {
  const twins = [8, 6, 1].map((revision): Copy => ({
    name: `at ${revision}`,
    id: "a",
    isTwin: true,
    store: storeAt(9, revision, "abc", "api"),
  }));
  expect(judgeCopies(twins).mayHaveMoreKeys(twins[0]!)).toEqual([twins[1]]);
});

describe("beside a member whose WAL is torn, and whose database has applied one entry more", () => {
  async function copies(term: (last: bigint) => bigint | undefined, { hasTornLog = true } = {}): Promise<Copy[]> {
    const { log, ...sound } = await stopped("a", shared, storeAt(4, 5));
    const torn = await stopped("b", shared.slice(0, 2), { ...storeAt(5, 6), term: term(log!.lastTerm) });
    const damage = { kind: "torn-wal", detail: "" } as const;
    return [
      { ...torn, damage, log: hasTornLog ? torn.log : undefined },
      { ...sound, log: { ...log!, commit: 4n } },
    ];
  }
  const first = (all: Copy[]) => judgeCopies(all).ranking[0]?.name;

  // Only the sound WAL has the keys of the v2 API.
  it("a sound member with that entry in its WAL comes first, also without a term in the database", async () =>
    expect(first(await copies(() => undefined))).toBe("a"));

  it("the term of the entry is enough where the WALs are no quorum", async () =>
    expect(first(await copies((last) => last, { hasTornLog: false }))).toBe("a"));

  it("an entry of a later term is another one", async () => expect(first(await copies((last) => last + 1n))).toBe("b"));
});
