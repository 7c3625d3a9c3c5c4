/** The last rehearsals in short, below the table of backups. */
import type { LastRehearsals, Rehearsal } from "../adapters/records/rehearsal.ts";
import { failureText, obstacleText } from "../engine/diagnosis/advice/rehearsals.ts";
import { shortSpan, signedLines } from "./backup-text.ts";
import type { TextLayout } from "./error-text.ts";
import { titleOf } from "./rehearsal-text.ts";

/** Nothing when there is none. @param now milliseconds since the epoch */
export function lastRehearsalLines(
  { rehearsals = [], rehearsalsError }: LastRehearsals,
  now: number,
  layout: TextLayout,
): string[] {
  const { style } = layout;
  if (rehearsalsError !== undefined)
    return ["", ...signedLines(style.yellow("!"), `The last rehearsal is unknown: ${rehearsalsError}`, layout)];
  const lines = rehearsals.flatMap((one) => {
    const when = `Rehearsed ${shortSpan(now - Date.parse(one.at))} ago`;
    const sign = one.wouldWork ? style.green("✓") : style.red("✗");
    return signedLines(sign, `${when}: the ${titleOf(one)} ${outcomeText(one)}`, layout);
  });
  return lines.length === 0 ? [] : ["", ...lines];
}

/** What follows the name of the repair in a sentence. */
export function outcomeText(rehearsal: Rehearsal): string {
  const { wouldWork, outageSeconds } = rehearsal;
  if (!wouldWork) return `${failureText(rehearsal)}: ${obstacleText(rehearsal)}`;
  return outageSeconds === undefined ? "would work" : `would work, with an outage of about ${outageSeconds} s`;
}
