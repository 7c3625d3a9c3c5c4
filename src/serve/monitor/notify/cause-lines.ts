/** The cause of an alert for receivers that show text. Pure. */
import { printable } from "../../../render/printable.ts";
import type { Notification } from "../memory.ts";

/** Receivers limit the size of a message. */
const longestLine = 300;
const mostEvidence = 5;

/** None for a problem that has ended, and when the cause is not known. */
export function causeLines({ status, cause }: Notification): string[] {
  if (status !== "firing" || cause === undefined) return [];
  const { what, certainty, evidence, test, next } = cause;
  const lines = [
    `Cause (${certainty}): ${what}`,
    ...evidence.slice(0, mostEvidence).map((line) => `Evidence: ${line.slice(0, longestLine)}`),
    ...(test === undefined ? [] : [`To tell: ${test}`]),
    `Repair: ${next}`,
  ];
  return lines.map((line) => printable(line.replace(/\s+/g, " ")));
}
