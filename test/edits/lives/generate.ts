/** The lives: one for each seed, and a few short ones with names. */
import { Dice } from "../../heal/dice.ts";
import { editNames } from "./cluster-file.ts";
import { colleaguesCommands, handEdits, losses, seats } from "./life.ts";
import type { DiskFault, Fault, Life, Operation, Seat, Timing, Turn } from "./life.ts";

const drawOperation: { readonly [Kind in Operation["kind"]]: (dice: Dice) => Operation } = {
  edit: (dice) => ({ kind: "edit", edit: dice.pick(editNames) }),
  successor: (dice) => ({ kind: "successor", seat: dice.pick(seats), name: dice.pick(["same", "new"] as const) }),
  data: (dice) => ({ kind: "data", of: dice.pick(["all", dice.pick(seats)] as const) }),
  wal: (dice) => ({ kind: "wal", of: dice.pick(["all", dice.pick(seats)] as const) }),
  user: () => ({ kind: "user" }),
  backup: () => ({ kind: "backup" }),
  restore: () => ({ kind: "restore" }),
  recover: (dice) => ({ kind: "recover", survivor: dice.pick(seats), loss: dice.pick(losses) }),
  "rotate-ca": () => ({ kind: "rotate-ca" }),
  issue: () => ({ kind: "issue" }),
  revoke: () => ({ kind: "revoke" }),
  undo: (dice) => ({ kind: "undo", run: dice.pick(["last", "lasting"] as const) }),
  stop: () => ({ kind: "stop" }),
  "stop-member": (dice) => ({ kind: "stop-member", seat: dice.pick(seats) }),
  colleague: (dice) => ({ kind: "colleague", command: dice.pick(colleaguesCommands) }),
};

export const operationKinds = Object.keys(drawOperation) as readonly Operation["kind"][];

export const faultKinds: readonly Fault["kind"][] = [
  "full",
  "low",
  "read-only",
  "hung",
  "slow",
  "reboot",
  "hand",
  "kill",
];

/** Deals every card once before it deals one again, so that even one life has most of them. */
export function dealer<Card>(dice: Dice, cards: readonly Card[]): () => Card {
  let left: Card[] = [];
  return () => {
    if (left.length === 0) left = [...cards];
    return left.splice(Math.floor(dice.between(0, left.length)), 1)[0]!;
  };
}

function drawFault(dice: Dice, kind: Fault["kind"], operation: Operation): Fault | undefined {
  const share = Math.floor(dice.between(0, 10)) / 10;
  const hasSteps = operation.kind !== "backup" && operation.kind !== "issue";
  if (kind === "kill")
    return hasSteps ? { kind, when: share, edit: dice.pick(["back", dice.pick(editNames)]) } : undefined;
  const when: Timing = hasSteps ? dice.pick(["before", share] as const) : "before";
  // The other two are lost already, and the only copy must stay within reach.
  const isOnlyCopy = operation.kind === "recover";
  const seat = isOnlyCopy ? operation.survivor : dice.pick(seats);
  if (kind === "slow" || kind === "reboot") return { kind, seat, when };
  if (kind === "hand") return { kind, seat, when, edit: dice.pick(handEdits) };
  const stays =
    kind === "low" || kind === "hung" || isOnlyCopy ? "until-named" : dice.pick(["until-named", "for-good"] as const);
  const disk = kind === "hung" ? "data" : dice.pick(["root", "root", "data"] as const);
  return { kind, seat, when, disk, stays };
}

/** A life with fewer operations is the beginning of the same life. */
export function drawnLife(seed: number, operations: number): Life {
  const dice = new Dice(seed, 0);
  const data = dice.pick(["root-disk", "own-disk"] as const);
  const [nextKind, nextFault] = [dealer(dice, operationKinds), dealer(dice, faultKinds)];
  const turns = Array.from({ length: operations }, (): Turn => {
    const operation = drawOperation[nextKind()](dice);
    const fault = dice.between(0, 1) < 0.6 ? drawFault(dice, nextFault(), operation) : undefined;
    return fault === undefined ? { operation } : { operation, fault };
  });
  return { id: String(seed), data, ...(seed % 4 === 0 && { lacksAuth: true }), hasDebian13: seed % 3 !== 0, turns };
}

const ofRootDisk = (kind: DiskFault["kind"], stays: DiskFault["stays"]): DiskFault => ({
  kind,
  seat: 1,
  when: "before",
  disk: "root",
  stays,
});

const successor: Operation = { kind: "successor", seat: 1, name: "same" };

const hung = (seat: Seat, when: Timing): DiskFault => ({
  kind: "hung",
  seat,
  when,
  disk: "data",
  stays: "until-named",
});

const withHungDisk: readonly Turn[] = [
  { operation: { kind: "edit", edit: "quota" }, fault: hung(0, 0.3) },
  { operation: { kind: "backup" }, fault: hung(1, "before") },
  { operation: { kind: "restore" }, fault: hung(2, 0.4) },
  { operation: { kind: "stop" }, fault: hung(1, "before") },
  { operation: { kind: "recover", survivor: 0, loss: "emptied" }, fault: hung(0, "before") },
  { operation: { kind: "data", of: 2 }, fault: hung(2, 0.5) },
];

const fixedLives: Readonly<Record<string, Pick<Life, "turns" | "toleratedFailures"> & Partial<Life>>> = {
  /** Records from before a change of the CA must not bring the dropped CA back. */
  C1: { turns: [{ operation: { kind: "rotate-ca" } }, { operation: { kind: "colleague", command: "restore" } }] },
  /** One disk with little room must not keep a stopped cluster down. */
  C2: { turns: [{ operation: { kind: "stop" }, fault: ofRootDisk("low", "until-named") }] },
  /** A host that cannot be written must be replaceable. */
  C3: { turns: [{ operation: successor, fault: ofRootDisk("read-only", "for-good") }] },
  "C3-full": { turns: [{ operation: successor, fault: ofRootDisk("full", "for-good") }] },
  "C3-recover": { turns: [{ operation: { kind: "recover", survivor: 0, loss: "read-only" } }] },
  /** A new disk and a new user are rolling changes. Only a request that meets a stopping member is sent again. */
  C8: { turns: [{ operation: { kind: "data", of: "all" } }, { operation: { kind: "user" } }], toleratedFailures: 1 },
  /** The undoing of a restore must say that the data stays. */
  C10: {
    turns: [
      { operation: { kind: "restore" } },
      { operation: { kind: "edit", edit: "quota" } },
      { operation: { kind: "undo", run: "lasting" } },
    ],
  },
  /** No command hangs with a disk, whether that has stopped before it or in its middle. */
  hung: { data: "own-disk", hasDebian13: true, turns: withHungDisk },
  "hung-move": { data: "own-disk", hasDebian13: true, turns: withHungDisk.slice(-1) },
  "hung-root": { turns: withHungDisk },
  gate: {
    turns: [
      { operation: { kind: "stop" }, fault: ofRootDisk("low", "until-named") },
      { operation: successor, fault: ofRootDisk("read-only", "for-good") },
      { operation: { kind: "restore" }, fault: { kind: "kill", when: 0.5, edit: "back" } },
    ],
  },
};

/**
 * @param id a seed, the name of a fixed life, or a seed with only some of its operations, such as `17@3+5`
 * @throws Error that lists the names
 */
export function lifeNamed(id: string, operations: number): Life {
  if (/^\d+$/.test(id)) return drawnLife(Number(id), operations);
  const [, seed, chosen] = /^(\d+)@(\d+(?:\+\d+)*)$/.exec(id) ?? [];
  if (chosen !== undefined) {
    const numbers = chosen.split("+").map(Number);
    const whole = drawnLife(Number(seed), Math.max(...numbers));
    return { ...whole, id, turns: whole.turns.filter((_, index) => numbers.includes(index + 1)) };
  }
  const fixed = fixedLives[id];
  if (fixed === undefined) throw new Error(`--only takes seeds, and ${Object.keys(fixedLives).join(", ")}`);
  return { id, data: "root-disk", ...fixed };
}
