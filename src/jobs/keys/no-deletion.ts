/** The error for a search that finds no deletion. Where values were lost in another way, it says how they come back. */
import { byHand } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import { keyArgument, keyText } from "../../data/keys/key-text.js";
import { commandOn } from "../../data/keys/origin-command.js";
import type { KeyHistory } from "../../data/undo/history.js";
import { lossesIn, type Loss } from "../../data/undo/other-losses.js";
import { lastingOrigin } from "./history-origin.js";

export const textOf = (key: string): string => keyText(Buffer.from(key, "latin1"));

/** @param keys undefined for a namespace, whose restore overwrites nothing */
export async function noDeletion(
  histories: readonly KeyHistory[],
  what: string,
  keys: { readonly prefix: string; readonly names: readonly string[] | undefined } | undefined,
): Promise<QuorateError> {
  const message = `no source has a deletion ${what} with the values before it`;
  for (const history of histories) {
    const { origin } = history;
    if (keys === undefined || origin === undefined) continue;
    const losses = lossesIn(history);
    const [newest] = losses;
    if (newest === undefined) continue;
    const largest = losses.reduce((most, one) => (one.keys.size > most.keys.size ? one : most));
    const revision = String(largest.first - 1n);
    const lost = keys.names && [...largest.keys].map((key) => keyArgument(Buffer.from(key, "latin1")));
    const choice = [...(lost ?? ["--prefix", keys.prefix]), "--revision", revision];
    const restore = commandOn(await lastingOrigin(origin, history), "keys", "restore", ...choice);
    return new QuorateError("E_NO_DELETION", message, {
      found: [...new Set([largest, newest])].map(lossText).join("\n"),
      remedies: [byHand`to get the values of revision ${revision} back, run ${restore}`],
    });
  }
  const spans = histories.map(
    ({ source, unit, first, last }) =>
      `${source.name}: ${unit === "entry" ? "entries" : "revisions"} ${first} to ${last}`,
  );
  return new QuorateError("E_NO_DELETION", message, { found: spans.join("\n") });
}

function lossText({ kind, first, keys }: Loss): string {
  const [key = ""] = [...keys].sort();
  const which = keys.size === 1 ? textOf(key) : `${textOf(key)} and ${keys.size - 1} more`;
  const overwritten = keys.size === 1 ? "was overwritten" : "were overwritten";
  return `${which} ${kind === "overwritten" ? overwritten : "ended with a lease"} after revision ${first - 1n}`;
}
