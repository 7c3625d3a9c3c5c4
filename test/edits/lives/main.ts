/** `npm run test:edits -- --lives N`: runs the chosen lives, prints a line for each, and counts the outcomes. */
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { lifeEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { project } from "../../lab/folders.js";
import { lastFailures, runGenerator, type Options } from "../../lab/generator.js";
import { releaseNamed, wholeNumber } from "../../repairs/options.js";
import { drawnLife, lifeNamed } from "./generate.js";
import { describeLife, type Life } from "./life.js";
import { runLife } from "./run-life.js";
import { Site } from "./site.js";

const usage = `npm run test:edits -- --lives N [--from SEED] | --only ID,… | --lives --failed
  [--operations N] [--list] [--jobs N] [--release COMMIT] [--results FILE] [--keep]`;

const withDefault = (value: string) => ({ type: "string", default: value }) as const;
const flag = { type: "boolean", default: false } as const;
const flags = {
  lives: withDefault("12"),
  from: withDefault("1"),
  operations: withDefault("12"),
  jobs: withDefault("2"),
  results: withDefault(join(project, ".cache", "lives", "results.jsonl")),
  only: { type: "string" },
  release: { type: "string" },
  list: flag,
  failed: flag,
  keep: flag,
} as const;

function optionsOf(all: readonly string[]): Options<Life> {
  // Without a number, `--lives` only chooses this generator.
  const args = all.filter((arg, at) => arg !== "--lives" || all[at + 1]?.startsWith("--") === false);
  const { values } = parseArgs({ args, options: flags });
  const release = values.release === undefined ? undefined : releaseNamed(values.release);
  const results = resolve(values.results);
  const [from, operations] = [wholeNumber("from", values.from), wholeNumber("operations", values.operations)];
  const chosen =
    values.only?.split(",").map((id) => lifeNamed(id, operations)) ??
    Array.from({ length: wholeNumber("lives", values.lives) }, (_, at) => drawnLife(from + at, operations));
  const cases = values.failed ? lastFailures<Life>(results, release) : chosen;
  return { cases, jobs: wholeNumber("jobs", values.jobs), release, results, list: values.list, keep: values.keep };
}

await runGenerator<Life, Site>({
  usage,
  optionsOf,
  describe: describeLife,
  lacks: () => labLacks() ?? lifeEtcdLacks(),
  prepare: (build) => Promise.resolve((life) => Site.of(life, build)),
  run: runLife,
});
