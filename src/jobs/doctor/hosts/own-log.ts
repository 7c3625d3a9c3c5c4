/** What a new member's unit has logged before quorate wrote it is of an earlier cluster. Pure. */
import type { FileChange } from "../../../adapters/host/host.ts";
import type { HostSubject } from "./host-subject.ts";

/**
 * @param changes undefined when the host was not sampled
 * @returns the time, by the host's clock, before which no line is this member's; undefined when any may be
 */
export function ownLogBegins(
  { newUnit, observed }: HostSubject,
  changes: readonly FileChange[] | undefined,
): number | undefined {
  if (newUnit === undefined) return undefined;
  if (observed.texts[newUnit] === undefined) return Number.POSITIVE_INFINITY;
  return changes?.find(({ path }) => path === newUnit)?.at;
}
