/** Compares the cluster file with those in the journals of this operator's changes. */
import type { Ledger } from "../../adapters/records/ledger.ts";
import { QuorateErrors } from "../../base/errors/errors.ts";
import type { ReadOptions } from "../../cluster-file/file-context.ts";
import { parseFile } from "../../cluster-file/load.ts";
import { resolveSpec } from "../../cluster-file/resolve/resolve.ts";
import { checkShape } from "../../cluster-file/shape/check.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { stepId } from "../../engine/apply/events.ts";
import { parseJournal } from "../../engine/apply/journal.ts";
import { deferredEdits, type AppliedFile } from "../../engine/plan/deferred-edits.ts";
import { runsOn } from "../run/journals.ts";
import type { Survey } from "../run/survey/survey.ts";

/** Adds the notices of edits for which a plan has no step. */
export async function withDeferredEdits(surveyed: Survey, ledger: Ledger, env: ReadOptions["env"]): Promise<Survey> {
  if (surveyed.formed === undefined) return surveyed;
  const specs = new Map<string, Spec | undefined>();
  function read(text: string): Spec | undefined {
    if (!specs.has(text)) specs.set(text, specOf(text, { file: surveyed.spec.file, env }));
    return specs.get(text);
  }
  return { ...surveyed, deferredEdits: deferredEdits(await historyOf(surveyed, ledger, read), surveyed.spec) };
}

/**
 * Where the hosts list runs, only these are read, since the records also have a journal of each scheduled backup.
 * @returns the newest first
 */
async function historyOf(
  { spec, observation }: Survey,
  ledger: Ledger,
  read: (text: string) => Spec | undefined,
): Promise<AppliedFile[]> {
  const onHosts = new Set(spec.members.flatMap((member) => runsOn(member, observation.hosts[member.name])));
  const own = new Set(await ledger.runs());
  const history: AppliedFile[] = [];
  for (const run of [...(onHosts.size === 0 ? own : onHosts)].sort().toReversed()) {
    if (!own.has(run)) {
      history.push({ spec: () => undefined, steps: "unknown" });
      continue;
    }
    const [begun, ...events] = parseJournal(await ledger.read(run), run);
    if (begun?.type !== "run-started") continue;
    const { plan, file } = begun;
    if (plan.goal === "absent") break;
    const done = new Set(events.flatMap((event) => (event.type === "step-done" ? event.step : [])));
    const steps = plan.stages.flatMap((stage, index) => stage.steps.filter((_, at) => done.has(stepId(index, at))));
    if (["running", "renewed"].includes(plan.goal) || steps.some(({ kind }) => kind === "install-trust"))
      history.push({ spec: () => (file === undefined ? undefined : read(file)), steps });
    if (plan.goal === "running" && plan.before.formed === "no") break;
  }
  return history;
}

/** The rules are not applied, since the files that the text names may be gone. @returns undefined if it is unreadable */
function specOf(text: string, options: ReadOptions): Spec | undefined {
  try {
    const { value, context, unread } = parseFile(text, options);
    const checked = checkShape(value);
    return unread.length === 0 && "file" in checked ? resolveSpec(checked.file, context).spec : undefined;
  } catch (error) {
    if (error instanceof QuorateErrors) return undefined;
    throw error;
  }
}
