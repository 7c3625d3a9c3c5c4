/** `quorate restore --undo`: return from an unfinished restore to the old data and units. */
import type { Spec } from "../cluster-file/spec.js";
import { QuorateError } from "../base/errors/errors.js";
import { settledPlan } from "../use-cases/change/settled-plan.js";
import { refused } from "../engine/plan/plan.js";
import type { Survey } from "../use-cases/change/survey.js";
import { withWayBack } from "../use-cases/restore/undo-restore.js";
import type { World } from "../world/world.js";
import { demandConsent } from "./ask.js";
import { planAndApply } from "./plan-and-apply.js";
import { printRestorePlan } from "./restore-plan.js";
import type { SecretOptions } from "./secrets.js";
import { exit, type Session } from "./session.js";
import type { ChangeOptions } from "./verb.js";
import { inWorld } from "./world.js";

const goal = "restore-undone";

/** @returns the exit code */
export function undoRestore(
  session: Session,
  name: string | undefined,
  options: ChangeOptions & SecretOptions & { readonly dryRun?: boolean },
): Promise<number> {
  if (name !== undefined) throw new QuorateError("E_USAGE", "--undo takes no backup");
  return inWorld(session, options, async (spec, world) => {
    const closer = (surveyed: Survey): Promise<Survey> => withWayBack(surveyed, world);
    if (options.dryRun === true) return printRestorePlan(session, spec, world, { goal, closer });
    const { code } = await planAndApply(session, spec, world, {
      goal,
      closer,
      steal: options.stealLock,
      consent: () =>
        demandConsent(session, `Return cluster "${spec.name}" to its old data?`, {
          ...options,
          preview: "quorate restore --undo --dry-run",
        }),
    });
    if (code === exit.done) session.print("", "The restore is undone: the members have their old data and units.");
    return code;
  });
}

/** After a failed restore. The way back is offered only when it can be planned now. */
export async function offerWayBack(session: Session, spec: Spec, world: World): Promise<void> {
  const planned = await settledPlan(spec, world, { goal }, (surveyed) => withWayBack(surveyed, world)).catch(
    (error: unknown) => {
      if (error instanceof QuorateError) return undefined;
      throw error;
    },
  );
  if (planned === undefined || refused(planned.plan)) return;
  session.event({ type: "restore-undoable", command: "quorate restore --undo" });
  session.note(
    "",
    "The restore is unfinished, and the old data is kept.",
    "  quorate restore          continues it, once the cause is corrected",
    "  quorate restore --undo   returns to the old data and units",
  );
}
