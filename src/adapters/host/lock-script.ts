/** The cluster's lock on a host. scripts/lock.sh describes how it works. */
import { quote, quotePath } from "./quote.ts";
import type { LockHolder } from "./host.ts";
import { shellScript } from "./shell-script.ts";

/** The part of the observe script that prints the holder as JSON in the section "lock". */
export const lockSight = (state: string): string[] => [shellScript("host/scripts/observe-lock.sh", [quotePath(state)])];

/**
 * Prints "ours", or "held" and the holder as JSON. A shell that already holds the lock keeps it.
 * @param steal end the holder's whole session first, so that the holder can change nothing more. A holder of the same
 *   run is not ended: two members of a cluster file may be on one host
 */
export function lockScript(state: string, holder: LockHolder, steal: boolean): string {
  const stealUnless = steal ? `"run":${JSON.stringify(holder.run)}` : "";
  return shellScript("host/scripts/lock.sh", [quotePath(state), quote(JSON.stringify(holder)), quote(stealUnless)]);
}

/** Release the lock if this shell holds it. */
export const unlockScript = (state: string): string => shellScript("host/scripts/unlock.sh", [quotePath(state)]);
