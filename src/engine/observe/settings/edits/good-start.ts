/** What a member's next start should be like, by its past starts, its data and the member list. Pure. */
import { distance } from "../../../../cluster-file/text/nearest.ts";
import { areSame, directoriesOf, type Directories } from "../directories.ts";
import { lastStart } from "../last-start.ts";
import { pathFrom } from "../of-command.ts";
import { settingsOf, type Settings } from "../values.ts";
import { cleanValues } from "./clean-values.ts";
import type { NextStart } from "./next-start.ts";
import type { ListedMember, PastStart, SeenPlace, Trial } from "./trial.ts";
import { unheardUrls } from "./unheard.ts";
import { bare } from "./written.ts";

export interface KnownStart extends Omit<PastStart, "logged"> {
  /** Those that it was given, and those that it has reported, among which are defaults. */
  readonly settings: Settings;
  /** The flags that are known to have been given. */
  readonly given: readonly string[];
  readonly hasAllFlags: boolean;
  readonly directories: Directories | undefined;
  readonly version: string | undefined;
}

export interface Goal {
  /** Those that have served on the member's data, newest first. */
  readonly served: readonly KnownStart[];
  /** The newest of them that could be reached. */
  readonly good: KnownStart | undefined;
  /** Where the member's data is; undefined when none was found. */
  readonly directories: Directories | undefined;
  readonly entry: ListedMember | undefined;
  /** It has served on new data in this directory since. */
  readonly strayData: string | undefined;
}

export function goalOf(trial: Trial, next: NextStart): Goal {
  const starts = knownStarts(trial, next);
  const strays = strayPlaces(starts);
  const isStray = (place: Directories | undefined): boolean => strays.some((one) => place && areSame(one, place));
  const own = starts.filter(({ hasServed, directories }) => hasServed && !isStray(directories)).toReversed();
  const present = next.start?.directories;
  const listedAt = (directories: Directories | undefined): SeenPlace[] =>
    [seenAt(trial, directories) ?? []].flat().filter((seen) => isListed(trial, seen));
  const [atPresent] = isStray(present) ? [] : listedAt(present);
  const others = (own.length > 0 ? [own[0]?.directories] : meantPlaces(next)).flatMap(listedAt);
  const former = others.find(
    (seen) => seen !== atPresent && (atPresent === undefined || outranks(seen, atPresent, own)),
  );
  const place = former ?? atPresent;
  // Without its former data, the new data is the member's.
  const served = place === undefined ? starts.filter(({ hasServed }) => hasServed).toReversed() : own;
  const kept = place ?? seenAt(trial, present);
  const entry = entryOf(trial, kept, served[0]?.settings["name"] ?? next.settings["name"]);
  const stray = starts.findLast(({ hasServed, directories }) => hasServed && isStray(directories));
  return {
    served,
    good: served.find(({ settings }) => unheardUrls(settings, entry, trial).length === 0) ?? served[0],
    directories: kept?.directories,
    entry,
    strayData: place && stray?.directories?.data !== place.directories.data ? stray?.directories?.data : undefined,
  };
}

/** etcd makes an empty database beside any WAL that it finds, so a shared WAL does not show that the data was moved. */
function outranks(former: SeenPlace, present: SeenPlace, served: readonly KnownStart[]): boolean {
  const { wal } = present.directories;
  if (wal === undefined || wal !== former.directories.wal) return false;
  return served.length > 0 || (former.databaseBytes ?? 0) > (present.databaseBytes ?? 0);
}

/** Every place that `goalOf` may ask about. */
export function placesToSee(trial: Pick<Trial, "starts">, next: NextStart): Directories[] {
  const served = knownStarts(trial, next).filter(({ hasServed }) => hasServed);
  const past = served.length > 0 ? served.toReversed().map(({ directories }) => directories) : meantPlaces(next);
  const places = [next.start?.directories, ...past].filter((one) => one !== undefined);
  return places.filter((one, index) => places.findIndex((other) => areSame(one, other)) === index);
}

export function knownStarts({ starts }: Pick<Trial, "starts">, next: NextStart): KnownStart[] {
  const workingDirectory = next.start?.workingDirectory ?? workingDirectoryIn(next);
  return starts.map(({ logged, ...outcome }): KnownStart => {
    // A configuration file may have been changed since.
    const start = lastStart({ definition: undefined, isRunning: false, logged, fileAt: () => undefined }, undefined);
    const { flags = {}, hasAllFlags = false } = start ?? {};
    const given = Object.keys(flags).filter((name) => flags[name]?.source !== "log" || name.endsWith("-file"));
    return {
      ...outcome,
      settings: { ...logged.stated, ...settingsOf(flags) },
      given,
      hasAllFlags,
      directories: directoriesOf({ flags, hasAllFlags, workingDirectory, configurationFile: undefined }),
      version: logged.version,
    };
  });
}

const workingDirectoryIn = ({ files }: NextStart): string | undefined =>
  files.flatMap(({ text }) => /^WorkingDirectory=(\/.*)$/m.exec(text)?.[1] ?? []).at(-1);

/**
 * The places in which a start has made new data, although the member had served from another. One that has then served
 * with its old database, or with the data of the others, has left its former files behind for good.
 */
function strayPlaces(starts: readonly KnownStart[]): Directories[] {
  let strays: Directories[] = [];
  let own: Directories | undefined;
  for (const { directories, hasServed, isOnNewData, settings } of starts) {
    if (directories === undefined) continue;
    if (isOnNewData && own !== undefined && !areSame(own, directories)) strays.push(directories);
    const hasKeys = directories.data === own?.data || settings["initial-cluster-state"] === "existing";
    if (hasServed && hasKeys) strays = strays.filter((one) => !areSame(one, directories));
    if (hasServed && !strays.some((one) => areSame(one, directories))) own = directories;
  }
  return strays;
}

/** The usual directories, which count only where a written one is nearly the same. */
const usualData: readonly string[] = ["/var/lib/etcd", "/var/lib/etcd/default", "/var/lib/etcd/default.etcd"];

/** Where no log shows a good start: the directories that the files name, also in lines that etcd would not get. */
function meantPlaces(next: NextStart): Directories[] {
  const pathsOf = (flag: string): string[] =>
    next.written
      .filter((one) => one.flag === flag)
      .flatMap(({ value }) => [bare(value.text), ...cleanValues(flag, value.text)])
      .flatMap((path) => (/^[\w./-]+$/.test(path) ? (pathFrom(next.start?.workingDirectory, path) ?? []) : []));
  const written = pathsOf("data-dir");
  const near = usualData.filter((usual) => written.some((path) => distance(path, usual) <= 2));
  const data = [...written, ...near, next.start?.directories?.data ?? []].flat();
  return data.flatMap((one) => [...pathsOf("wal-dir"), undefined].map((wal) => ({ data: one, wal })));
}

const seenAt = ({ places }: Trial, wanted: Directories | undefined): SeenPlace | undefined =>
  places.find(
    ({ directories, data, databaseBytes }) =>
      wanted !== undefined && areSame(directories, wanted) && data.kind === "member" && databaseBytes !== undefined,
  );

const idAt = (seen: SeenPlace | undefined): string | undefined =>
  seen?.data.kind === "member" ? seen.data.memberId : undefined;

/** A member that was rebuilt in another directory has another ID. A list of one may be that of the new data. */
function isListed({ listed = [] }: Trial, seen: SeenPlace): boolean {
  return listed.length < 2 || listed.some(({ id }) => id === undefined || id === idAt(seen));
}

function entryOf(
  { listed = [] }: Trial,
  seen: SeenPlace | undefined,
  name: string | undefined,
): ListedMember | undefined {
  const id = idAt(seen);
  return listed.find((one) => (id === undefined || one.id === undefined ? one.name === name : one.id === id));
}
