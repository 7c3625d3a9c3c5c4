/** The tasks that change a cluster: the library's `up`, `defrag`, `renewCertificates` and `drill`. */
import { digestOf } from "../../../engine/plan/digest.js";
import type { Plan } from "../../../engine/plan/plan.js";
import { renewCertificates } from "../../../library/certificates/renew.js";
import type { ChangeOptions } from "../../../library/change/options.js";
import type { Decide } from "../../../library/change/prepared.js";
import type { ChangeResult } from "../../../library/change/result.js";
import { up } from "../../../library/change/up.js";
import type { Context } from "../../../library/context.js";
import { defrag } from "../../../library/upkeep/defrag.js";
import { drill as runDrill } from "../../../library/drill/drill.js";
import type { Survey } from "../../../use-cases/change/survey.js";
import { contextIn } from "../open-cluster.js";
import { planView } from "./plan-view.js";
import { endOf, type PlannedTask, type Task } from "./task.js";

const shown = (plan: Plan, { observation }: Survey): PlannedTask => ({
  plan: planView(plan, observation.hosts),
  digest: digestOf(plan),
});

/** Consent is bound to one plan, and the monitor observes the health itself. */
const asMonitor: ChangeOptions = { planAgain: false, checkHealth: false };

/** @param remark is appended to the message of a run */
function taskOf<Result extends ChangeResult>(
  job: (context: Context, options: ChangeOptions) => Promise<Result>,
  remark: (result: Result) => string = () => "",
): Task {
  return {
    async plan(cluster) {
      const context = contextIn(cluster, { command: "quorate serve" });
      const { plan, survey } = await job(context, { ...asMonitor, dryRun: true });
      return shown(plan, survey);
    },
    async run(cluster, { command, file, listen, signal }, admit) {
      const decide: Decide = async ({ plan, survey }) => (admit(shown(plan, survey)) ? "go-on" : "leave");
      const context = { ...contextIn(cluster, { command, text: file }), decide };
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

export const apply = taskOf(up);
export const renewal = taskOf(renewCertificates);
export const defragment = taskOf(defrag);
export const drill = taskOf(runDrill, (result) => `; verdict: ${result.drill?.verdict}`);
