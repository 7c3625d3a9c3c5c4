/** The command line of `npm run test:layouts`. */
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { project } from "../lab/folders.ts";
import { lastFailures, type Options } from "../lab/generator.ts";
import { releaseNamed, wholeNumber } from "../repairs/options.ts";
import { caseNamed, drawnCase } from "./generate.ts";
import { operations, type LayoutCase } from "./layout.ts";

export const usage = `npm run test:layouts -- [--cases N] [--from SEED] | --only ID,…
  [--every-operation] [--list] [--jobs N] [--release COMMIT] [--results FILE] [--failed] [--keep]`;

const [text, flag] = [{ type: "string" }, { type: "boolean", default: false }] as const;
const flags = {
  cases: text,
  from: text,
  only: text,
  jobs: text,
  release: text,
  results: text,
  "every-operation": flag,
  list: flag,
  failed: flag,
  keep: flag,
};

/** @throws Error that says what is wrong with the arguments */
export function optionsOf(args: readonly string[]): Options<LayoutCase> {
  const { values } = parseArgs({ args: [...args], options: flags });
  const release = values.release === undefined ? undefined : releaseNamed(values.release);
  const results = resolve(values.results ?? join(project, ".cache", "layouts", "results.jsonl"));
  const from = wholeNumber("from", values.from ?? "1");
  const chosen =
    values.only?.split(",").map(caseNamed) ??
    Array.from({ length: wholeNumber("cases", values.cases ?? "10") }, (_, at) => drawnCase(from + at));
  const isChosen = ({ id }: LayoutCase): boolean =>
    (values.only ?? values.cases ?? values.from) === undefined || chosen.some((one) => one.id === id);
  const due = values.failed ? lastFailures<LayoutCase>(results, release).filter(isChosen) : chosen;
  const cases = values["every-operation"] ? due.map((one) => ({ ...one, operations })) : due;
  return {
    cases,
    jobs: wholeNumber("jobs", values.jobs ?? "2"),
    release,
    results,
    list: values.list,
    keep: values.keep,
  };
}
