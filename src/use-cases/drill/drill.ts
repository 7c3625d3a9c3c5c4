/** A drill: clients use the cluster, a plan inflicts one fault, and the history of the clients gives a verdict. */
import type { Report } from "../../engine/apply/apply.js";
import { wasInflicted } from "./inflicted.js";
import { drillPrefix, removeDrillKeys, startLoad } from "./load.js";
import { reportOf, unfinishedReport, type DrillEvidence } from "./report.js";
import { invariant } from "../../base/errors/errors.js";
import { servingUrl } from "../../engine/observe/observation.js";
import { observe } from "../../engine/observe/observe.js";
import { isFit } from "../../engine/plan/rules/reliable-members.js";
import type { DrillReport } from "../../adapters/records/drill-report.js";
import type { World } from "../../world/world.js";
import { applyPlan, type ApplyPlanOptions } from "../change/apply-plan.js";
import { endOfDrill, endOfRun, underLoad } from "./under-load.js";

export { planDrill, type DrillOptions } from "./plan-drill.js";

const reportsKept = 200;

/** The reports of this operator's last 200 drills, newest first. */
export const listDrills = ({ ledger }: Pick<World, "ledger">): Promise<readonly DrillReport[]> => ledger.drills();

/**
 * Apply a plan of `planDrill` while clients write, read and watch, and record the report.
 * @throws QuorateError as `applyPlan` does; later failures are in the report
 */
export async function applyDrill(options: ApplyPlanOptions): Promise<Report & { readonly drill: DrillReport }> {
  const { spec, world, survey, plan, fault = "kill-leader" } = options;
  const { cluster, clock, ledger } = world;
  const at = new Date(clock.now()).toISOString();
  const member = plan.after.found?.drilled ?? "";
  const voters = spec.members.filter(({ name }) => isFit(plan.before, name));
  const urls = voters.map((one) => servingUrl(survey.observation, one));
  const version = plan.before.members[member]?.version ?? plan.version;
  const subject = { cluster: spec.name, at, fault, member, version };
  let evidence: Omit<DrillEvidence, "troubles"> = { inflicted: false, doubts: [] };
  let drill: DrillReport | undefined;
  const report = await applyPlan({
    ...options,
    async around(stages, run) {
      await recordDrill(ledger, unfinishedReport({ run, ...subject }));
      const before = await observe(spec, world, []);
      const { clients, heldUp, ...result } = await underLoad(() => startLoad(spec, cluster, urls, run), stages, clock);
      const doubts = (await removeDrillKeys(cluster, urls)) ? [] : [`keys may be left below ${drillPrefix}`];
      const inflicted = wasInflicted(fault, member, before, await observe(spec, world, []));
      evidence = { clients, heldUp, doubts, inflicted };
      return result;
    },
    async conclude(ended) {
      const { troubles, doubts } = endOfRun(ended);
      drill = reportOf(
        { run: ended.run, ...subject },
        { ...evidence, troubles, doubts: [...evidence.doubts, ...doubts] },
      );
      await recordDrill(ledger, drill);
      return endOfDrill(options.survey.spec, ended, drill);
    },
  });
  invariant(drill !== undefined, "a run that has ended was concluded");
  return { ...report, drill };
}

async function recordDrill(ledger: World["ledger"], drill: DrillReport): Promise<void> {
  const others = (await ledger.drills()).filter(({ run }) => run !== drill.run);
  await ledger.recordDrills([drill, ...others].slice(0, reportsKept));
}
