/** Clusters are disturbed, and an outside judge checks quorate's verdicts, or what its repairs lose. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { labLacks } from "../../../scripts/lab-needs.mjs";
import { testEtcdLacks } from "../../../scripts/test-etcd.mjs";
import { describeCase, type TruthCase } from "../../truth/case.ts";
import { lossCaseOf } from "../../truth/generate-losses.ts";
import { caseOf } from "../../truth/generate.ts";
import { openTrials } from "../../truth/open-trials.ts";
import { wholeNumber, type Kind, type Named } from "../kind.ts";

export type NamedCase = TruthCase & Named;

/** Whole cases, since another generator makes other cases of their seeds. */
function fixedIn(file: string): NamedCase[] {
  const stored = JSON.parse(readFileSync(join(import.meta.dirname, "../../truth", file), "utf8")) as TruthCase[];
  return stored.map((one) => ({ ...one, id: `fixed-${one.seed}` }));
}

export const fixedVerdicts: readonly NamedCase[] = fixedIn("failed.json");
export const fixedLosses: readonly NamedCase[] = fixedIn("fixed-losses.json");

function choosing(caseOfSeed: (seed: number) => TruthCase, fixed: readonly NamedCase[]) {
  const draw = (seed: number): NamedCase => ({ ...caseOfSeed(seed), id: String(seed) });
  return {
    flags: { fixed: "" },
    jobs: 8,
    draw,
    named: (id) => fixed.find((one) => one.id === id) ?? draw(wholeNumber("only", id)),
    listed: (flags) => (flags["fixed"] === undefined ? [] : fixed),
    describe: describeCase,
    open: openTrials,
  } satisfies Partial<Kind<NamedCase>>;
}

export const verdicts: Kind<NamedCase> = { name: "verdicts", ...choosing(caseOf, fixedVerdicts), lacks: testEtcdLacks };

export const losses: Kind<NamedCase> = {
  name: "losses",
  ...choosing(lossCaseOf, fixedLosses),
  lacks: () => labLacks() ?? testEtcdLacks(),
};
