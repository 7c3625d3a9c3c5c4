/** Whether the undoing of deletions is known to be whole. Pure. */
import { count } from "../../base/errors/count.ts";
import { keyText } from "../keys/key-text.ts";
import type { Candidate } from "./candidates.ts";

/**
 * A doubt about a key does not count where a later deletion gives its value.
 * @param chosen the newest first @param keepsNewer the operator wants the keys that were written again as they are
 * @returns why the result may differ from what was deleted, as a sentence; undefined when it cannot
 */
export function doubtAbout(chosen: readonly Candidate[], keepsNewer: boolean): string | undefined {
  const settled = new Set<string>();
  const uncertain = new Set<string>();
  const missing = new Set<string>();
  for (const { deletion, values, possible } of chosen) {
    if (keepsNewer) for (const key of deletion.rewritten) settled.add(key);
    for (const key of new Set(deletion.missing).difference(settled)) missing.add(key);
    const open = new Set([...deletion.mayBeOld, ...deletion.unconfirmed, ...possible.keys().map(textOf)]);
    for (const key of open.difference(settled).difference(missing)) uncertain.add(key);
    for (const key of values.keys()) settled.add(textOf(key));
  }
  const clauses = [
    ...(missing.size > 0 ? [`no source has the last value of ${count(missing.size, "key")}`] : []),
    ...(uncertain.size > 0 ? [`the value of ${count(uncertain.size, "key")} is not certain`] : []),
    ...(chosen.some(({ deletion }) => deletion.mayLackKeys) ? ["more keys may have been deleted"] : []),
  ];
  return clauses.length === 0 ? undefined : `the undo is not known to be whole: ${clauses.join("; ")}`;
}

const textOf = (key: string): string => keyText(Buffer.from(key, "latin1"));
