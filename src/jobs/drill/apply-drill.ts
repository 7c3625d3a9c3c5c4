/** A drill: clients use the cluster, a plan inflicts one fault, and the history of the clients gives a verdict. */
import type { DrillReport } from "../../adapters/records/drill-report.ts";
import { invariant } from "../../base/errors/errors.ts";
import type { Drill } from "../../cluster-file/drill.ts";
import type { Report } from "../../engine/apply/apply.ts";
import type { World } from "../../world/world.ts";
import { applyPlan, type ApplyPlanOptions } from "../run/apply-plan.ts";
import { drilledMembers } from "./advice.ts";
import { concluded } from "./conclude.ts";
import { Course } from "./course.ts";
import type { History } from "./history.ts";
import type { Healing } from "./loss.ts";
import { unfinishedReport, type Subject } from "./report.ts";
import { endOfDrill, endOfRun } from "./under-load.ts";

const reportsKept = 200;

export interface Drilled extends Report {
  readonly drill: DrillReport;
  /** undefined when the clients did not start. */
  readonly history: History | undefined;
}

/**
 * Apply a plan of `planDrill` while clients write, read and watch, and record the report.
 * @param healing needed for lose-data and lose-host
 * @throws QuorateError as `applyPlan` does; later failures are in the report
 */
export async function applyDrill(options: ApplyPlanOptions, healing?: Healing): Promise<Drilled> {
  const { spec, world, survey, plan, fault = "kill-leader" } = options;
  const chosen: Drill = { fault, ...(options.oneWay === true && { oneWay: true }) };
  const course = new Course(options, chosen, healing);
  const { member, lookout, seen } = course;
  const at = new Date(world.clock.now()).toISOString();
  const version = plan.before.members[member]?.version ?? plan.version;
  const subjectOf = (run: string): Subject => ({ run, cluster: spec.name, at, ...chosen, member, version });
  let drill: DrillReport | undefined;
  const report = await applyPlan({
    ...options,
    world: { ...world, lookout },
    ...(fault === "lose-host" && { remove: [member] }),
    listen(event) {
      course.hear(event);
      options.listen?.(event);
    },
    around: (stages, run, emit) =>
      course.run({
        run,
        stages,
        note: (message) => emit?.({ type: "waiting", message }),
        record: () => recordDrill(world.ledger, { ...unfinishedReport(subjectOf(run)), openLoss: seen.openLoss }),
      }),
    async conclude(ended) {
      const { troubles, doubts } = endOfRun(ended);
      drill = concluded({
        ...seen,
        troubles: [...seen.troubles, ...troubles],
        doubts: [...seen.doubts, ...doubts],
        subject: subjectOf(ended.run),
        url: course.victim.url,
        sightings: lookout.sightings,
        secondTrouble: lookout.trouble,
        members: drilledMembers(survey, plan),
        spec,
      });
      await recordDrill(world.ledger, drill);
      return endOfDrill(survey.spec, ended, drill);
    },
  });
  invariant(drill !== undefined, "a run that has ended was concluded");
  return { ...report, drill, history: seen.history };
}

/** In place of an earlier report of the same run. */
export async function recordDrill(ledger: World["ledger"], drill: DrillReport): Promise<void> {
  const others = (await ledger.drills()).filter(({ run }) => run !== drill.run);
  await ledger.recordDrills([drill, ...others].slice(0, reportsKept));
}
