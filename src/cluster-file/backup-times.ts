/** The times of `backup.at`: a time of day, or a cron expression with five fields. */
import { Cron } from "croner";

export const timesForms = 'a time such as 02:00, or five fields of cron such as "0 2 * * *"';

const timeOfDay = /^([01]?\d|2[0-3]):([0-5]\d)(?::00)?$/;

/** Without a function to call, croner starts no timer. @param zone a valid one */
export const cronOf = (written: string, zone = "UTC"): Cron =>
  new Cron(written.trim().replace(timeOfDay, "$2 $1 * * *"), { timezone: zone, mode: "5-part", sloppyRanges: true });

/** @returns what is wrong with the text, as a sentence; undefined when it names times */
export function faultOfTimes(written: string): string | undefined {
  // croner would take a text with a colon for a single date.
  if (written.includes(":") && !timeOfDay.test(written.trim())) return "this is no time of day";
  const fields = written.trim().split(/\s+/).length;
  if (!/[:@]/.test(written) && fields !== 5) return `a cron expression has five fields, and this has ${fields}`;
  try {
    return cronOf(written).nextRun(new Date(0)) === null ? "no day has this date" : undefined;
  } catch (error) {
    return `this is no cron expression: ${(error as Error).message.replace(/^Cron\w*: /, "")}`;
  }
}
