/** The start that a member's files would give after some edits. Pure. */
import type { LineEdit } from "../../../../base/errors/remedy.ts";
import { definedStart, type DefinedStart } from "../defined-start.ts";
import { hostPathOf } from "../mounts.ts";
import type { Settings } from "../values.ts";
import { filesAfter, linesAfter, type DefinitionFile, type Line } from "./in-memory.ts";
import type { Trial } from "./trial.ts";
import { writtenIn, type Written } from "./written.ts";

export interface NextStart {
  readonly files: readonly DefinitionFile[];
  /** Those of each file. */
  readonly lines: readonly (readonly Line[])[];
  readonly written: readonly Written[];
  /** undefined: nothing shows how etcd is started. */
  readonly start: DefinedStart | undefined;
  /** The values of its known flags. */
  readonly settings: Settings;
  /** Every flag that is set is among `settings`, or is one of the start's `unknownFlags`. */
  readonly isWhole: boolean;
  /** The file from which it takes all its settings, if that was read. */
  readonly configuration: DefinitionFile | undefined;
  readonly missingFile: string | undefined;
}

export function nextStartAfter(trial: Pick<Trial, "files" | "read">, edits: readonly LineEdit[]): NextStart {
  const files = filesAfter(trial.files, edits);
  const lines = trial.files.map((file) => linesAfter(file, edits));
  const { definition, mounts, missingFile } = trial.read(files);
  const fileAt = (path: string): DefinitionFile | undefined =>
    files.find((one) => one.path === hostPathOf(path, mounts));
  const defined = definition && definedStart(definition, (path) => fileAt(path)?.text);
  const start = defined?.way === "direct" || defined?.way === "traced" ? defined : undefined;
  return {
    files,
    lines,
    written: lines.flatMap(writtenIn),
    start,
    settings: Object.fromEntries(Object.entries(start?.flags ?? {}).map(([name, { value }]) => [name, value])),
    isWhole: start?.namesAllFlags === true,
    configuration: start?.configurationFile === undefined ? undefined : fileAt(start.configurationFile),
    missingFile,
  };
}

export const isUnset = ({ isWhole, settings, start }: NextStart, flag: string): boolean =>
  isWhole && !(flag in settings) && start?.unknownFlags.includes(flag) !== true;

const formsBySource = {
  "command line": "flag",
  environment: "variable",
  "configuration file": "key",
  log: "",
} as const;

/** The one that gives the flag its value, or else the one that is meant to. */
export function writtenFor({ written, start }: NextStart, flag: string): Written | undefined {
  const meant = written.filter((one) => one.flag === flag);
  const source = start?.flags[flag]?.source;
  const given = meant.findLast(
    ({ form, name, spelling }) => form === formsBySource[source ?? "log"] && name.text === spelling,
  );
  return given ?? meant.at(-1);
}
