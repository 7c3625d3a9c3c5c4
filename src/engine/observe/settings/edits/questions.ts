/** What a trial needs to know of the host beyond the member's files. Paths are those that etcd sees. Pure. */
import { pathFrom } from "../of-command.ts";
import { cleanValues } from "./clean-values.ts";
import { knownStarts } from "./good-start.ts";
import type { NextStart } from "./next-start.ts";
import { filesRead } from "./refusals.ts";
import type { Trial } from "./trial.ts";
import { bare } from "./written.ts";

/** The files that its flags name, have named, or may be meant to name. @param isWanted chooses among those flags */
export function filesToSee(
  trial: Pick<Trial, "starts">,
  next: NextStart,
  isWanted: (flag: string) => boolean,
): string[] {
  const written = next.written.flatMap(({ flag = "", value }) =>
    isWanted(flag) ? [bare(value.text), ...cleanValues(flag, value.text)] : [],
  );
  const given = [...filesRead(next), ...knownStarts(trial, next).flatMap(({ settings }) => Object.entries(settings))];
  const paths = [...given.flatMap(([flag, path]) => (isWanted(flag) ? [path] : [])), ...written];
  return [...new Set(paths.flatMap((path) => pathFrom(next.start?.workingDirectory, path) ?? []))];
}
