/** The tasks that change a cluster: the library's `up`, `defrag`, `renewCertificates` and `drill`. */
import { QuorateError } from "../../../base/errors/errors.ts";
import { digestOf } from "../../../engine/plan/digest.ts";
import type { Plan } from "../../../engine/plan/plan.ts";
import { renewCertificates } from "../../../jobs/certs/renew.ts";
import type { ChangeOptions } from "../../../jobs/run/options.ts";
import type { Decide } from "../../../jobs/run/prepared.ts";
import type { ChangeResult } from "../../../jobs/run/result.ts";
import { up } from "../../../jobs/up/up.ts";
import type { Question } from "../../../jobs/run/consent.ts";
import type { Context } from "../../../jobs/connect/context.ts";
import { defrag } from "../../../jobs/defrag/defrag.ts";
import { drill as runDrill, type DrillResult } from "../../../jobs/drill/drill.ts";
import type { Survey } from "../../../jobs/run/survey/survey.ts";
import { contextIn } from "../../../jobs/watch/open-cluster.ts";
import { planView } from "./plan-view.ts";
import { endOf, type PlannedTask, type Task } from "./task.ts";
import type { ClientChoices } from "../../../engine/plan/clients/scene.ts";
import type { Watched } from "../watched.ts";
import { repairContext } from "./repair-context.ts";

const shown = (plan: Plan, { observation }: Survey): PlannedTask => ({
  plan: planView(plan, observation.hosts),
  digest: digestOf(plan),
});

/** Consent is bound to one plan, and the monitor observes the health itself. */
const asMonitor: ChangeOptions & ClientChoices = {
  planAgain: false,
  checkHealth: false,
  clients: "update-without-pause",
};

/** @param remark is appended to the message of a run */
function taskOf<Result extends ChangeResult>(
  job: (context: Context, options: ChangeOptions) => Promise<Result>,
  remark: (result: Result) => string = () => "",
  contextOf: typeof contextIn = contextIn,
): Task {
  return {
    async plan(cluster, file) {
      const context = contextOf(cluster, { command: "quorate serve", text: file });
      const { plan, survey } = await job(context, { ...asMonitor, dryRun: true });
      return shown(plan, survey);
    },
    async run(cluster, { command, file, listen, signal }, admit) {
      const decide: Decide = async ({ plan, survey }) => (admit(shown(plan, survey)) ? "go-on" : "leave");
      const context = { ...contextOf(cluster, { command, text: file }), decide };
      const result = await job(context, {
        ...asMonitor,
        signal,
        confirm: () => true,
        onEvent(event) {
          if (event.type === "run") listen(event.event);
        },
      });
      const end = result.report && endOf(result.report);
      return end && { ...end, message: `${end.message}${remark(result)}` };
    },
  };
}

/** These jobs may go on with the applied file, and then need a world for its members. */
const withOwnWorlds =
  (watched: Watched): typeof contextIn =>
  (cluster, run) =>
    cluster.hosts === undefined ? contextIn(cluster, run) : repairContext(watched, cluster.connection, run);

export const apply = (watched: Watched): Task => taskOf(up, undefined, withOwnWorlds(watched));
export const renewal = (watched: Watched): Task => taskOf(renewCertificates, undefined, withOwnWorlds(watched));
export const defragment = taskOf(defrag);

const verdictOf = (result: DrillResult): string => `; verdict: ${result.drill?.verdict}`;

export const drill = taskOf(runDrill, verdictOf);
export const scheduledDrill = taskOf(
  (context, options) => runDrill(context, { ...options, confirm: unlessPersonIsNeeded }),
  verdictOf,
);

/** A schedule is consent to a fault of etcd, and not to what that fault does to other programs. */
function unlessPersonIsNeeded({ plan }: Question): true {
  const effect = plan?.problems.find(({ needsPerson }) => needsPerson === true);
  if (effect === undefined) return true;
  throw new QuorateError(effect.code, `this drill is not run on a schedule: ${effect.message}`, {
    next: "run that drill yourself, and name only other faults under drill.faults",
  });
}
