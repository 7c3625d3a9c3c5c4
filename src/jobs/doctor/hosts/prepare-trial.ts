/** Reads what a trial of edits needs of a member's host: its program, its past starts, and its data. Changes nothing. */
import { posix } from "node:path";
import type { Host, HostQuestion, Reachable } from "../../../adapters/host/host.ts";
import { ifQuorateError } from "../../../base/errors/errors.ts";
import { pastStartsIn } from "../../../engine/diagnosis/evidence/past-starts.ts";
import { placesToSee } from "../../../engine/observe/settings/edits/good-start.ts";
import type { DefinitionFile } from "../../../engine/observe/settings/edits/in-memory.ts";
import { nextStartAfter } from "../../../engine/observe/settings/edits/next-start.ts";
import { filesToSee } from "../../../engine/observe/settings/edits/questions.ts";
import type { PastStart, SeenPlace, Trial } from "../../../engine/observe/settings/edits/trial.ts";
import { hasMistakes } from "../../../engine/observe/settings/edits/try-edits.ts";
import { bare } from "../../../engine/observe/settings/edits/written.ts";
import { hostPathOf } from "../../../engine/observe/settings/mounts.ts";
import { logFileOf } from "../../../engine/observe/settings/values.ts";
import type { DiscoveredMember } from "../../connect/discovery/discovered-member.ts";
import type { FoundMember } from "../../connect/discovery/find-member.ts";
import { logSourceOf } from "../../connect/discovery/log-source.ts";
import { isPlainPath, observeBare, readNextVersion } from "../../connect/discovery/read-host.ts";
import { trialOfFound } from "./trial-of-found.ts";

const mostPlaces = 5;

/**
 * @param logLines those that the examination has read
 * @returns undefined for a member whose definition is in no files, and when its host does not answer
 */
export async function prepareTrial(
  host: Host,
  found: FoundMember,
  logLines: readonly string[] = [],
): Promise<Trial | undefined> {
  const known = trialOfFound(found);
  if (known === undefined) return undefined;
  try {
    const version = await readNextVersion(host, found.member);
    const first: Trial = { ...known, version, starts: pastStartsIn(logLines) };
    const asked = new Asking(host, found.member);
    const isSuspect = found.member.process === undefined || hasMistakes({ ...first, starts: [] });
    // Most members run as their files say, and these need no more round trips.
    if (!isSuspect && placesToSee(first, nextStartAfter(first, [])).length < 2) return first;
    const earlier = await asked.starts(first);
    const withTexts = await asked.configurations({ ...first, starts: earlier.length > 0 ? earlier : first.starts });
    return { ...withTexts, hasFile: await asked.files(withTexts), places: await asked.places(withTexts) };
  } catch (error) {
    return ifQuorateError(error);
  }
}

class Asking {
  private readonly host: Host;
  private readonly member: DiscoveredMember;

  constructor(host: Host, member: DiscoveredMember) {
    this.host = host;
    this.member = member;
  }

  async starts(trial: Trial): Promise<PastStart[]> {
    const { written } = nextStartAfter(trial, []);
    // A start that fails may not get as far as this flag.
    const meant = bare(written.findLast(({ flag }) => flag === "log-outputs")?.value.text ?? "").replace(
      /^\[|\]$/g,
      "",
    );
    const file = [logFileOf(this.member.flags), meant].find(
      (path) => isPlainPath(path ?? "") && !path?.startsWith("/dev/"),
    );
    let lines: readonly string[] = [];
    await this.host.act([
      { do: "read-starts", source: logSourceOf(this.member), file, answer: (read) => (lines = read) },
    ]);
    return pastStartsIn(lines);
  }

  /** A mistake may hide the configuration file from the reader of the member. */
  async configurations(trial: Trial): Promise<Trial> {
    const wanted = filesToSee(trial, nextStartAfter(trial, []), (flag) => flag === "config-file");
    const unread = [...this.#onHost(trial, wanted).values()].filter(
      (path) => !trial.files.some((one) => one.path === path),
    );
    if (unread.length === 0) return trial;
    const { texts } = await this.#observe({ texts: unread });
    const added = unread.flatMap((path): DefinitionFile[] =>
      texts[path] === undefined ? [] : [{ path, text: texts[path], form: "configuration" }],
    );
    return { ...trial, files: [...trial.files, ...added] };
  }

  async files(trial: Trial): Promise<Trial["hasFile"]> {
    const paths = this.#onHost(
      trial,
      filesToSee(trial, nextStartAfter(trial, []), (flag) => flag.endsWith("-file")),
    );
    if (paths.size === 0) return {};
    const { stats } = await this.#observe({ stats: [...new Set(paths.values())] });
    return Object.fromEntries([...paths].map(([path, onHost]) => [path, stats[onHost] !== undefined]));
  }

  async places(trial: Trial): Promise<SeenPlace[]> {
    const places: SeenPlace[] = [];
    for (const directories of placesToSee(trial, nextStartAfter(trial, [])).slice(0, mostPlaces)) {
      const paths = this.#onHost(trial, [directories.data, directories.wal ?? directories.data]);
      const data = paths.get(directories.data);
      const wal = directories.wal && paths.get(directories.wal);
      if (data === undefined || (wal === undefined) !== (directories.wal === undefined)) continue;
      const observed = await this.#observe({ data, wal });
      places.push({ directories, data: observed.data, databaseBytes: observed.databaseBytes });
    }
    return places;
  }

  /** @returns the host's paths by those that etcd sees, as far as the host has them and can be asked for them */
  #onHost({ files, read }: Trial, paths: readonly string[]): Map<string, string> {
    const { mounts } = read(files);
    const pairs = paths.map((path) => [path, posix.normalize(hostPathOf(path, mounts) ?? "")] as const);
    return new Map(pairs.filter(([, onHost]) => isPlainPath(onHost)));
  }

  #observe(ask: Partial<HostQuestion>): Promise<Reachable> {
    const { supervisor } = this.member;
    return observeBare(this.host, { unit: supervisor.kind === "unit" ? supervisor.name : "etcd" }, ask);
  }
}
