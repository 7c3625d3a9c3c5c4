/** Guesses how users and roles were before the first change of each in a WAL. */
import type { LoggedAuthChange } from "../../../adapters/etcd/wal/key-requests.ts";
import { lostGrantsSwitch, roleSwitch, type Turn } from "./auth-switches.ts";
import { likely, no, unlikely, type Chance } from "./chance.ts";
import type { AuthEpoch } from "./outline.ts";

/**
 * @param stored the revision of users and roles in the database
 * @returns whether a switch was on before the change at this place in the list
 */
export function beforeChanges(
  changes: readonly LoggedAuthChange[],
  epochs: readonly AuthEpoch[],
  stored: bigint,
): (at: number, turn: Turn) => Chance {
  const firstLogin = epochs.findIndex(({ requests }) => requests > 0);
  // A script that sets up users may run again. Most of its changes then leave the revision as it is.
  function isRepeated(at: number): boolean {
    const before = epochs[at]?.revision ?? 0n;
    return before > 0n && before === (at + 1 === changes.length ? stored : epochs[at + 1]?.revision);
  }
  const repeatedRoles = new Set(
    changes.flatMap((change, at) => ("role" in change && isRepeated(at) ? [change.role] : [])),
  );
  const setsUpRoot = changes.some(
    (change, at) => change.what === "give-role" && change.user === "root" && !isRepeated(at),
  );
  return (at, { name, to }) => {
    const change = changes[at];
    if (change?.what === "enable") {
      // Authentication was disabled if nobody had credentials until it was enabled, not even the one who did that.
      if (firstLogin < 0 || firstLogin > at) return no;
      return setsUpRoot ? unlikely : likely;
    }
    // Few users have any one role, so the deletion of a role does not suggest that a user had it.
    if (change?.what === "drop-role")
      return name === roleSwitch(change.role) || name === lostGrantsSwitch(change.role) ? likely : unlikely;
    const wasSo = change?.what === "grant" ? repeatedRoles.has(change.role) : to && isRepeated(at);
    return wasSo === to ? likely : unlikely;
  };
}
