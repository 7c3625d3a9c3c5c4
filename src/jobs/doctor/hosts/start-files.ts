/** The files that a member reads at its start, and their last changes. Pure. */
import { posix } from "node:path";
import type { FileChange } from "../../../adapters/host/host.ts";
import type { ChangesEvidence } from "../../../engine/diagnosis/evidence/host-evidence.ts";
import type { HostSubject } from "./host-subject.ts";

type Subject = Pick<HostSubject, "pid" | "place" | "flags" | "definitions" | "newUnit">;

function settingsFiles({ flags = {}, definitions = [] }: Subject): string[] {
  const named = Object.entries(flags).flatMap(([name, { value }]) => (name.endsWith("-file") ? [value] : []));
  return [...definitions, ...named];
}

function dataFiles({ place }: Subject): string[] {
  if (place === undefined) return [];
  const { data, walDir = posix.join(data, "member/wal") } = place.paths;
  return [...["", "member", "member/snap", "member/snap/db"].map((name) => posix.join(data, name)), walDir];
}

/** A flag may have any text, and a host takes only such paths. */
const isPlain = (path: string): boolean => /^\/\P{Cc}*(?<!\/)$/u.test(path) && posix.normalize(path) === path;

/** Of a member that runs only a new unit, which dates its log: it changes its data itself. */
export function startFiles(subject: Subject): string[] {
  if (subject.pid !== undefined) return subject.newUnit === undefined ? [] : [subject.newUnit];
  const paths = new Set([...dataFiles(subject), ...settingsFiles(subject)]);
  return [...paths].filter(isPlain);
}

export function changesOf(subject: Subject, changes: readonly FileChange[] = []): ChangesEvidence | undefined {
  if (changes.length === 0 || subject.pid !== undefined) return undefined;
  const settings = settingsFiles(subject);
  const newestFirst = changes.toSorted((a, b) => b.at - a.at);
  return {
    data: newestFirst.find(({ path }) => !settings.includes(path)),
    settings: newestFirst.find(({ path }) => settings.includes(path)),
  };
}
