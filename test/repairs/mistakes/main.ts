/** `npm run test:mistakes`: runs the chosen cases one after the other, since they share a lab. */
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { lifeEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { project } from "../../lab/folders.ts";
import { lastFailures, runGenerator, type Options } from "../../lab/generator.ts";
import { releaseNamed, wholeNumber } from "../options.ts";
import { Clusters } from "./cluster.ts";
import { caseNamed, describeCase, drawnCase, type MistakeCase } from "./generate.ts";
import { afterOneRound, runCase } from "./run-case.ts";

const usage = `npm run test:mistakes -- [--cases N] [--from SEED] | --only ID,… | --failed
  [--list] [--release COMMIT] [--results FILE] [--keep]`;

const [text, flag] = [{ type: "string" }, { type: "boolean", default: false }] as const;
const flags = {
  cases: text,
  from: text,
  only: text,
  release: text,
  results: text,
  list: flag,
  failed: flag,
  keep: flag,
};

function optionsOf(args: readonly string[]): Options<MistakeCase> {
  const { values } = parseArgs({ args: [...args], options: flags });
  const release = values.release === undefined ? undefined : releaseNamed(values.release);
  const results = resolve(values.results ?? join(project, ".cache", "mistakes", "results.jsonl"));
  const from = wholeNumber("from", values.from ?? "1");
  const chosen =
    values.only?.split(",").map(caseNamed) ??
    Array.from({ length: wholeNumber("cases", values.cases ?? "10") }, (_, at) => drawnCase(from + at));
  const cases = values.failed ? lastFailures<MistakeCase>(results, release) : chosen;
  return { cases, jobs: 1, release, results, list: values.list, keep: values.keep };
}

let clusters: Clusters | undefined;

await runGenerator<MistakeCase, { clusters: Clusters; describeAccess(): string; destroy(): Promise<void> }>({
  usage,
  optionsOf,
  describe: describeCase,
  lacks: () => labLacks() ?? lifeEtcdLacks(),
  async prepare(build) {
    const shared = (clusters = new Clusters(build));
    return async () => ({
      clusters: shared,
      describeAccess: () => shared.describeAccess(),
      destroy: async () => undefined,
    });
  },
  run: (site, one, transcript) => runCase(site.clusters, one, transcript),
  async finish(results) {
    await clusters?.destroy();
    const atOnce = results.filter(({ acts }) => acts.includes(afterOneRound));
    if (results.length > 0) console.log(`\nwhole after one round: ${atOnce.length} of ${results.length}`);
  },
});
