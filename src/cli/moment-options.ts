/** Options that choose a moment in the backups and the archive. */
import { InvalidArgumentError, Option, type Command } from "commander";
import { parseDuration } from "../cluster-file/quantities.ts";
import type { Moment } from "../data/archive/moment.ts";
import { revision } from "./verb.ts";

export type MomentOptions = Pick<Moment, "revision" | "time">;

const revisionOrLatest = (text: string): bigint | "latest" => (text === "latest" ? text : revision(text));

/** Such as "10 minutes ago" or "an hour ago", as `date` and `journalctl` take it; not before 1970. */
export function millisecondsAgo(written: string): number | undefined {
  const [, duration] = /^(.*\S) ago$/i.exec(written.trim().replaceAll(/\s+/g, " ")) ?? [];
  const agoMs = duration === undefined ? undefined : parseDuration(duration.replace(/^an? /i, "1 "));
  return agoMs !== undefined && agoMs <= Date.now() ? Math.round(agoMs) : undefined;
}

/** The zone is required: a restore that is wrong by some hours would look like a success. */
export function time(written: string): number {
  const agoMs = millisecondsAgo(written);
  if (agoMs !== undefined) return Date.now() - agoMs;
  const text = written
    .toUpperCase()
    .replace(/ ?(Z|UTC|GMT)$/, "Z")
    .replace(/(?<=:\d\d(?:\.\d+)?) ?([+-]\d\d):?(\d\d)?$/, (_, hours: string, minutes = "00") => `${hours}:${minutes}`);
  const [, day] = /^(\d{4}-\d\d-\d\d)[T ]\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  const at = Date.parse(text);
  // Date.parse takes 30 February for a day in March.
  if (day !== undefined && !Number.isNaN(at) && new Date(day).toISOString().startsWith(day)) return at;
  throw new InvalidArgumentError('Expected a time with its zone, for example 2026-03-14T09:30:00Z, or "10m ago".');
}

export const declareMoment = (command: Command): Command =>
  command
    .option("--revision <revision>", "the keys at this revision; `latest`: at the end of the archive", revisionOrLatest)
    .addOption(
      new Option("--time <time>", 'the keys as archived at this time, such as 2026-03-14T09:30:00Z or "10m ago"')
        .argParser(time)
        .conflicts("revision"),
    );

/** NAME, NAME@REVISION or NAME@TIME; the name may be empty. */
export function parseMoment(word: string): Moment {
  const [name, at] = word.split("@");
  const when = at === undefined ? {} : /:| ago$/i.test(at) ? { time: time(at) } : { revision: revisionOrLatest(at) };
  return { name: name || undefined, ...when };
}
