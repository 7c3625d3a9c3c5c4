/** A life of a team is one cluster on hosts, and a sequence of operations by several machines. */
import type { Seat } from "../lives/life.ts";

/** `ci` is the runner that starts empty each time. `laptop-2` joins when it is first needed. */
export const actors = ["laptop", "ci", "backup", "laptop-2"] as const;

export type Actor = (typeof actors)[number];

/** `revocation` turns the CRL on. The others are taken back if the file has them already. */
export const edits = ["quota", "snapshot-count", "environment", "revocation"] as const;

export type Operation =
  | { readonly kind: "edit"; readonly edit: (typeof edits)[number] }
  | { readonly kind: "replace"; readonly seat: Seat }
  /** `client` is the newest client that has access. */
  | { readonly kind: "revoke"; readonly whom: Actor | "client" }
  /** Those whom the change waits for get new certificates, or all but the application are dropped. */
  | { readonly kind: "rotate-ca"; readonly clients: "awaited" | "dropped" }
  /** A user with a password, whom the latest backup has. Without authentication, it is a plain `up`. */
  | { readonly kind: "remove-user" }
  /** Another machine applies an edit, and this one runs `up` without having pulled. */
  | { readonly kind: "outdated" }
  | { readonly kind: "renew" | "issue" | "restore" | "backup" };

export interface Act {
  readonly actor: Actor;
  readonly operation: Operation;
}

/** An older disk is that of the host's first day in the cluster. */
export interface Fault {
  readonly kind: "off" | "older-disk";
  readonly seat: Seat;
}

export interface Turn extends Act {
  /** Another machine's act, which begins at the same moment or with the first one's first step. */
  readonly beside?: Act & { readonly begins: "together" | "during" };
  /** It comes before the acts. After them, the host is back and `mender` runs `up`. */
  readonly fault?: Fault & { readonly mender: Actor };
}

export interface TeamLife {
  readonly id: string;
  /** Who gets the CA's key from the laptop. */
  readonly keyHolders: readonly Actor[];
  /** The members read a CRL from their first start, so no revocation needs a restart. */
  readonly hasCrl: boolean;
  readonly lacksAuth?: true;
  readonly turns: readonly Turn[];
}

export const actsOf = (turn: Turn): Act[] => (turn.beside === undefined ? [turn] : [turn, turn.beside]);

function describeAct({ actor, operation }: Act): string {
  const words = Object.values(operation).map((value) => (typeof value === "number" ? `#${value}` : value));
  return [actor, ...words].join(" ");
}

export function describeTurn(turn: Turn): string {
  const { beside, fault } = turn;
  const second = beside === undefined ? "" : ` + ${describeAct(beside)}, ${beside.begins}`;
  const circumstance = fault === undefined ? "" : ` (#${fault.seat} ${fault.kind}, mended by ${fault.mender})`;
  return `${describeAct(turn)}${second}${circumstance}`;
}

export function describeLife({ keyHolders, hasCrl, lacksAuth, turns }: TeamLife): string {
  const key = `the CA's key on ${["laptop", ...keyHolders].join(" and ")}`;
  const traits = [key, ...(hasCrl ? ["a CRL"] : []), ...(lacksAuth ? ["no authentication"] : [])];
  return `${traits.join(", ")}: ${turns.map(describeTurn).join("; ")}`;
}
