/** A recovery that fails before the survivor's data is exchanged has changed no data. So what ran is started again. */
import type { HostAction } from "../../adapters/host/host.js";
import type { Formed } from "../../adapters/records/ledger.js";
import { QuorateError } from "../../base/errors/errors.js";
import { memberNamed } from "../../cluster-file/spec.js";
import { reachableHost, type Observation } from "../observe/observation.js";
import { progressOf } from "../observe/recovery-record.js";
import type { Plan } from "../plan/plan.js";
import type { Step } from "../steps/kinds.js";
import type { NoteRecovery } from "../steps/note-recovery.js";
import { putText } from "../steps/put-text.js";
import type { HostStageContext } from "./perform-stage.js";
import { withOutcome } from "./restore-member.js";

/** The hosts and the operator's record at the start of the run. */
export interface Earlier {
  readonly observation: Observation;
  readonly formed: Formed | undefined;
}

/** @param failed the position of the stage that has failed @returns the error, with what was done about it */
export async function withdrawRecovery(
  plan: Plan,
  failed: number,
  error: QuorateError,
  context: HostStageContext,
  earlier: Earlier,
): Promise<QuorateError> {
  const steps = plan.stages.slice(0, failed + 1).flatMap((stage) => stage.steps);
  const notes = steps.filter(
    (step): step is NoteRecovery => step.kind === "note-recovery" && step.record.phase === "begun",
  );
  const record = notes[0]?.record;
  if (record === undefined) return error;
  await context.watcher.look(record.survivor, "host");
  const { reachable, recoveryNoted = 0 } = context.watcher.facts().members[record.survivor] ?? {};
  // The survivor's record changes before its data does.
  if (reachable !== "yes" || recoveryNoted > progressOf(record)) return error;
  const { world } = context;
  const stopped = Object.keys(plan.before.members).filter((name) => startOf(name, steps, plan, context).length > 0);
  try {
    await Promise.all(notes.map((note) => world.host(note.member).act(withdrawalOf(note, steps, earlier))));
    if (earlier.formed !== undefined) await world.ledger.recordFormed(earlier.formed);
    else await forgetRecovery(context);
    await Promise.all(stopped.map((name) => world.host(name).act(startOf(name, steps, plan, context))));
  } catch (failure) {
    if (!(failure instanceof QuorateError)) throw failure;
    return withOutcome(error, `No data was changed, but not all members could be started again: ${failure.message}`);
  }
  return withOutcome(error, `No data was changed${stopped.length > 0 ? ", and what ran was started again" : ""}`);
}

async function forgetRecovery({ world: { ledger } }: HostStageContext): Promise<void> {
  const formed = await ledger.formed();
  if (formed !== undefined) await ledger.recordFormed({ ...formed, recovery: undefined });
}

function withdrawalOf(note: NoteRecovery, steps: readonly Step[], { observation }: Earlier): HostAction[] {
  const { member, path } = note;
  const text = reachableHost(observation, member)?.texts[path];
  const staged = steps.flatMap((step) =>
    step.kind === "copy-data" && step.member === member ? [step.note.path, ...step.copies.map(({ to }) => to)] : [],
  );
  return [
    text === undefined ? { do: "remove", path } : putText({ ...note, mode: "0644", text }),
    ...staged.map((one): HostAction => ({ do: "remove", path: one })),
  ];
}

/** One that crash-looped is started too: its supervisor kept trying, and may succeed once the others are back. */
function startOf(name: string, steps: readonly Step[], { before }: Plan, { spec }: HostStageContext): HostAction[] {
  const had = (kind: Step["kind"]): boolean => steps.some((step) => step.kind === kind && step.member === name);
  if (!had("disable-member") && !had("stop-control-plane")) return [];
  const { enabled, process } = before.members[name] ?? {};
  const { unit } = memberNamed(spec, name);
  const actions: (HostAction | false)[] = [
    had("disable-member") && enabled === "yes" && { do: "enable", unit },
    had("disable-member") && process !== "stopped" && { do: "start", unit },
    had("stop-control-plane") && { do: "start-control-plane" },
  ];
  return actions.filter((action) => action !== false);
}
