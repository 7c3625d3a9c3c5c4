/** The command line of `npm run test:edits -- --lives N`. */
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { project } from "../../lab/folders.ts";
import { lastFailures, type Options } from "../../lab/generator.ts";
import { releaseNamed, wholeNumber } from "../../repairs/options.ts";

export const usage = `npm run test:edits -- --lives N [--from SEED] | --only ID,… | --lives --failed
  [--team] [--operations N] [--list] [--jobs N] [--release COMMIT] [--results FILE] [--keep]`;

export interface KindOfLives<Life> {
  /** Below `.cache`, for the results. */
  readonly directory: string;
  readonly usualOperations: number;
  lifeNamed(id: string, operations: number): Life;
}

const withDefault = (value: string) => ({ type: "string", default: value }) as const;
const flag = { type: "boolean", default: false } as const;

export function optionsOf<Life extends { readonly id: string }>(
  kind: KindOfLives<Life>,
  all: readonly string[],
): Options<Life> {
  const flags = {
    lives: withDefault("12"),
    from: withDefault("1"),
    operations: withDefault(String(kind.usualOperations)),
    jobs: withDefault("2"),
    results: withDefault(join(project, ".cache", kind.directory, "results.jsonl")),
    only: { type: "string" },
    release: { type: "string" },
    team: flag,
    list: flag,
    failed: flag,
    keep: flag,
  } as const;
  // Without a number, `--lives` only chooses this generator.
  const args = all.filter((arg, at) => arg !== "--lives" || all[at + 1]?.startsWith("--") === false);
  const { values } = parseArgs({ args, options: flags });
  const release = values.release === undefined ? undefined : releaseNamed(values.release);
  const results = resolve(values.results);
  const [from, operations] = [wholeNumber("from", values.from), wholeNumber("operations", values.operations)];
  const seeds = Array.from({ length: wholeNumber("lives", values.lives) }, (_, at) => String(from + at));
  const chosen = (values.only?.split(",") ?? seeds).map((id) => kind.lifeNamed(id, operations));
  const cases = values.failed ? lastFailures<Life>(results, release) : chosen;
  return { cases, jobs: wholeNumber("jobs", values.jobs), release, results, list: values.list, keep: values.keep };
}
