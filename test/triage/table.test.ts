/** The choice for every state of three voters, with and without a backup. */
import { describe, expect, test } from "vitest";
import { triage, type Triage } from "../../src/engine/triage/triage.ts";
import { memberStates, type MemberState, type Wreck } from "../../src/engine/triage/wreck.ts";

const names = ["a", "b", "c"];
const count = (states: readonly MemberState[], ...wanted: MemberState[]) =>
  states.filter((state) => wanted.includes(state)).length;

/** A leader needs two members, and quorate may not reach the second. */
const everyState = memberStates
  .flatMap((a) => memberStates.flatMap((b) => memberStates.map((c) => [a, b, c])))
  .filter((states) => count(states, "serving") !== 1 || count(states, "unreached") > 0);

const backups = { none: undefined, older: { revision: 50 }, newer: { revision: 150 } };

/** Sound members have a copy at revision 100, and damaged ones have none. */
function wreckOf(states: readonly MemberState[], backup?: Wreck["backup"]): Wreck {
  const members = states.map((state, index) => ({ name: names[index]!, state, seat: "voter" as const }));
  const sound = members.find(({ state }) => ["serving", "waiting", "stopped"].includes(state));
  const bestCopy = sound && { name: sound.name, mostRevision: 100 };
  return { members, hasQuorum: states.includes("serving"), bestCopy, backup };
}

function textOf(choice: Triage): string {
  if (choice.kind === "recover") return `recover ${choice.survivor}`;
  return "members" in choice ? `${choice.kind} ${choice.members.join("")}` : choice.kind;
}

const everyChoice = everyState.flatMap((states) =>
  Object.entries(backups).map(([backup, value]) => ({ states, backup, choice: triage(wreckOf(states, value)) })),
);

const chosen = (...kinds: Triage["kind"][]) => everyChoice.filter(({ choice }) => kinds.includes(choice.kind));

test("the table has the choice for each combination of states", async () => {
  const rank = (state: MemberState) => memberStates.indexOf(state);
  const rows = everyState
    .filter(([a, b, c]) => rank(a!) <= rank(b!) && rank(b!) <= rank(c!))
    .map((states) => [...states, ...Object.values(backups).map((one) => textOf(triage(wreckOf(states, one))))]);
  const head = [...names, "no backup", "older backup", "newer backup"];
  const lines = [head, ...rows].map((cells) =>
    cells
      .map((cell) => cell.padEnd(15))
      .join("")
      .trimEnd(),
  );
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot("table.txt");
});

describe("in every state", () => {
  test("the order of the members does not change the kind of repair", () => {
    const differing = everyState.filter(
      (states) => triage(wreckOf(states)).kind !== triage(wreckOf(states.toSorted())).kind,
    );
    expect(differing).toEqual([]);
  });

  test("no cluster is formed anew while a member serves, may serve, or two could be started", () => {
    const hasty = chosen("recover", "restore").filter(
      ({ states }) => count(states, "serving", "unreached") > 0 || count(states, "waiting", "stopped", "unread") > 1,
    );
    expect(hasty).toEqual([]);
  });

  test("no backup replaces a copy that is newer, or was not read", () => {
    const wasteful = chosen("restore").filter(
      ({ states, backup }) =>
        states.includes("unread") || (backup !== "newer" && count(states, "waiting", "stopped") > 0),
    );
    expect(wasteful).toEqual([]);
  });

  test("the member list is changed only with a quorum", () => {
    expect(chosen("rebuild", "remove").filter(({ states }) => !states.includes("serving"))).toEqual([]);
  });

  test("there is nothing to do only while every member runs on sound data", () => {
    expect(chosen("nothing", "wait").filter(({ states }) => count(states, "serving", "waiting") < 2)).toEqual([]);
    expect(chosen("nothing").filter(({ states }) => count(states, "serving", "waiting") < 3)).toEqual([]);
  });
});

describe("beside three voters", () => {
  const healthy = wreckOf(["serving", "serving", "serving"]);
  const beside = (...more: Wreck["members"]) => triage({ ...healthy, members: [...healthy.members, ...more] });

  test("a learner without a host is removed only if it has never started", () => {
    const learner = { name: "d", state: "unreached", seat: "learner" } as const;
    expect(beside({ ...learner, isUnstarted: true })).toEqual({ kind: "remove", members: ["d"] });
    expect(beside(learner)).toEqual({ kind: "ask", question: "hosts", members: ["d"] });
  });

  test("a learner is rebuilt before a voter", () => {
    const choice = beside(
      { name: "d", state: "damaged", seat: "voter" },
      { name: "e", state: "empty", seat: "learner" },
    );
    expect(choice).toEqual({ kind: "rebuild", members: ["e", "d"] });
  });

  test("a stopped member is started before a rebuild, unless wrong data is served", () => {
    const stopped = { name: "d", state: "stopped", seat: "voter" } as const;
    const damaged = { name: "e", state: "damaged", seat: "voter" } as const;
    expect(textOf(beside(stopped, damaged))).toBe("start d");
    expect(textOf(beside(stopped, { ...damaged, isOutvoted: true }))).toBe("rebuild e");
  });

  test("a successor joins only after its predecessor is said to be gone, and is removed", () => {
    const successor = { name: "d", state: "empty", seat: "none" } as const;
    const old = { name: "d@10.0.0.4", seat: "voter" } as const;
    expect(textOf(beside(successor, { ...old, state: "unreached" }))).toBe("ask d@10.0.0.4");
    expect(textOf(beside(successor, { ...old, state: "gone" }))).toBe("remove d@10.0.0.4");
    expect(textOf(beside(successor))).toBe("rebuild d");
  });
});

test("a fork is left to the operator", () => {
  const wreck = { ...wreckOf(["serving", "stopped", "stopped"]), isForked: true };
  expect(triage(wreck)).toMatchObject({ kind: "ask", question: "history" });
});

test("sound members that lack committed entries are not started", () => {
  const wreck = { ...wreckOf(["damaged", "stopped", "stopped"]), bestCopy: { name: "a" }, isRestartUnsafe: true };
  expect(triage(wreck)).toEqual({ kind: "recover", survivor: "a" });
});
