/** Runs `up` in a process that a test can kill. */
import type { Report } from "../../src/engine/apply/apply.ts";
import { applyPlan } from "../../src/jobs/run/apply-plan.ts";
import { openWorld } from "../../src/world/open.ts";
import { readSpecFile } from "../../src/cluster-file/load.ts";
import { planAgain } from "../../src/jobs/run/plan-again.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { crashingAt } from "../support/step-boundaries.ts";

const { spec } = await readSpecFile(process.argv[2] ?? "", { cwd: "/", env: process.env });
const world = await openWorld(spec);
const up = (): Promise<Report | undefined> =>
  planAgain(async () => {
    const surveyed = await survey(spec, world);
    const plan = planOf(surveyed);
    return plan.stages.length === 0 ? undefined : applyPlan({ spec, world, survey: surveyed, plan, command: "a test" });
  });
const report = await crashingAt(Number(process.env["CRASH_AT"]), up);
await world.close();
if (report?.failure !== undefined) throw new Error(JSON.stringify(report.failure));
