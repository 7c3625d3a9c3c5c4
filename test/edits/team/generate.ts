/** The lives of a team: one for each seed, and a few short ones with names. */
import { Dice } from "../../heal/dice.ts";
import { dealer } from "../lives/generate.ts";
import { seats } from "../lives/life.ts";
import { actors, edits, type Act, type Actor, type Operation, type TeamLife, type Turn } from "./life.ts";

/** Revocations are what copies of the records disagree about, so there are two cards for them. */
const cards: readonly ((dice: Dice) => Operation)[] = [
  (dice) => ({ kind: "edit", edit: dice.pick(edits) }),
  () => ({ kind: "renew" }),
  () => ({ kind: "issue" }),
  () => ({ kind: "revoke", whom: "client" }),
  (dice) => ({ kind: "revoke", whom: dice.pick(["laptop-2", "laptop-2", "ci", "backup"] as const) }),
  (dice) => ({ kind: "replace", seat: dice.pick(seats) }),
  () => ({ kind: "remove-user" }),
  () => ({ kind: "outdated" }),
  () => ({ kind: "restore" }),
  () => ({ kind: "backup" }),
  (dice) => ({ kind: "rotate-ca", clients: dice.pick(["awaited", "dropped"] as const) }),
];

function candidatesFor(operation: Operation, keyHolders: readonly Actor[]): Actor[] {
  const holders = ["laptop" as const, ...keyHolders];
  // A runner would throw the new CA's key away.
  if (operation.kind === "rotate-ca") return holders.filter((actor) => actor !== "ci");
  if (operation.kind === "backup") return ["backup", "backup", ...actors];
  if (["edit", "remove-user", "restore"].includes(operation.kind)) return ["ci", "ci", ...actors];
  const whom = operation.kind === "revoke" ? operation.whom : undefined;
  return [...holders, ...holders, ...actors].filter((actor) => actor !== whom);
}

/** During a restore there really is no quorum to back up. The other pairs would be one and the same work. */
function canMeet(one: Operation, other: Operation): boolean {
  const kinds = [one.kind, other.kind].sort().join();
  const isAlone = ["backup,restore", "replace,replace", "rotate-ca,rotate-ca", "restore,restore"].includes(kinds);
  const revokesPeople = [one, other].every((each) => each.kind === "revoke" && each.whom !== "client");
  return !isAlone && !revokesPeople;
}

/** A life with fewer operations is the beginning of the same life. */
export function drawnLife(seed: number, operations: number): TeamLife {
  const dice = new Dice(seed, 0);
  const happens = (share: number): boolean => dice.between(0, 1) < share;
  const keyHolders: Actor[] = [
    ...(happens(0.6) ? ["laptop-2" as const] : []),
    ...(happens(0.25) ? ["ci" as const] : []),
  ];
  const hasCrl = happens(0.5);
  const nextCard = dealer(dice, cards);
  function drawBeside(first: Act): Turn["beside"] {
    const operation = dice.pick(cards)(dice);
    const others = candidatesFor(operation, keyHolders).filter((actor) => actor !== first.actor);
    if (others.length === 0 || !canMeet(first.operation, operation)) return undefined;
    return { actor: dice.pick(others), operation, begins: dice.pick(["together", "during"] as const) };
  }
  const turns = Array.from({ length: operations }, (): Turn => {
    const operation = nextCard()(dice);
    const act = { actor: dice.pick(candidatesFor(operation, keyHolders)), operation };
    const beside = happens(0.3) ? drawBeside(act) : undefined;
    const fault = {
      kind: dice.pick(["off", "older-disk"] as const),
      seat: dice.pick(seats),
      mender: dice.pick(actors),
    };
    return { ...act, ...(beside && { beside }), ...(happens(0.33) && { fault }) };
  });
  return { id: String(seed), keyHolders, hasCrl, ...(seed % 4 === 0 && { lacksAuth: true }), turns };
}

const issue: Operation = { kind: "issue" };
const backup: Operation = { kind: "backup" };
const revokeClient: Operation = { kind: "revoke", whom: "client" };
const revokeColleague: Operation = { kind: "revoke", whom: "laptop-2" };
const turnCrlOn: Operation = { kind: "edit", edit: "revocation" };

const fixedLives: Readonly<Record<string, Omit<TeamLife, "id">>> = {
  /** A CRL from a runner that is thrown away must lock nobody out. */
  B1: { keyHolders: ["ci"], hasCrl: false, turns: [{ actor: "ci", operation: turnCrlOn }] },
  /** A runner without the CA's key is refused that one change. */
  "B1-keyless": { keyHolders: [], hasCrl: false, turns: [{ actor: "ci", operation: turnCrlOn }] },
  /** A machine with older records revokes, and must then list what the members enforce. */
  B2: {
    keyHolders: ["laptop-2"],
    hasCrl: true,
    turns: [
      { actor: "laptop", operation: issue },
      { actor: "laptop", operation: issue },
      { actor: "laptop-2", operation: backup },
      { actor: "laptop", operation: revokeClient },
      { actor: "laptop-2", operation: revokeClient },
    ],
  },
  /** The revocation of one person must leave the backup host at work. */
  B3: {
    keyHolders: [],
    hasCrl: true,
    turns: [
      { actor: "laptop", operation: revokeColleague },
      { actor: "backup", operation: backup },
    ],
  },
  /** One host with a disk from before a change of the CA must not lock out the machine that has the new one. */
  "older-ca": {
    keyHolders: [],
    hasCrl: false,
    turns: [
      { actor: "laptop", operation: { kind: "rotate-ca", clients: "dropped" } },
      { actor: "laptop", operation: issue, fault: { kind: "older-disk", seat: 0, mender: "laptop" } },
    ],
  },
  /**
   * A user whom the runner has removed stays out of another machine's restore, an old file is refused,
   * and a revocation ends a watch.
   */
  access: {
    keyHolders: [],
    hasCrl: true,
    turns: [
      { actor: "ci", operation: { kind: "remove-user" } },
      { actor: "backup", operation: { kind: "outdated" } },
      { actor: "laptop", operation: { kind: "restore" } },
      { actor: "laptop", operation: revokeClient },
    ],
  },
  gate: {
    keyHolders: [],
    hasCrl: true,
    turns: [
      { actor: "laptop", operation: revokeColleague, fault: { kind: "off", seat: 1, mender: "ci" } },
      {
        actor: "ci",
        operation: { kind: "edit", edit: "quota" },
        beside: { actor: "backup", operation: backup, begins: "during" },
      },
    ],
  },
};

/**
 * @param id a seed, the name of a fixed life, or a seed with only some of its operations, such as `17@3+5`
 * @throws Error that lists the names
 */
export function lifeNamed(id: string, operations: number): TeamLife {
  if (/^\d+$/.test(id)) return drawnLife(Number(id), operations);
  const [, seed, chosen] = /^(\d+)@(\d+(?:\+\d+)*)$/.exec(id) ?? [];
  if (chosen !== undefined) {
    const numbers = chosen.split("+").map(Number);
    const whole = drawnLife(Number(seed), Math.max(...numbers));
    return { ...whole, id, turns: whole.turns.filter((_, index) => numbers.includes(index + 1)) };
  }
  const fixed = fixedLives[id];
  if (fixed === undefined) throw new Error(`--only takes seeds, and ${Object.keys(fixedLives).join(", ")}`);
  return { id, ...fixed };
}
