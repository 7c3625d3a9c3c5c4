import type { Diagnosis } from "../../engine/recovery/diagnosis.js";
import type { RecoveryOptions } from "../../engine/recovery/situation.js";
import { planAgain } from "../run/plan-again.js";
import { behindFenceIfAsked } from "../run/fence.js";
import type { ChangeOptions, TrialOptions } from "../run/options.js";
import type { Fenced } from "../run/prepared.js";
import { hasEnded, type ChangeResult } from "../run/result.js";
import { demandMembers } from "../run/check-options.js";
import { demandSameName, type NameOptions } from "../run/consent.js";
import type { Context } from "../connect/context.js";
import { applyCase, withNextCase, type AppliedCase, type Cases, type PreparedCase } from "./recovery-case.js";
import { afterRemoval, isRemovalDue, removalsIn, removeGone } from "./remove-gone.js";

/** `name` is needed only where writes may be lost, or a voter is removed. */
export interface RecoverOptions extends ChangeOptions, NameOptions, RecoveryOptions, TrialOptions {}

/** The result of the last case. */
export interface RecoverResult extends ChangeResult {
  readonly diagnosis: Diagnosis;
  /** Set when the cluster serves again from one member's data. */
  readonly survivor?: {
    readonly name: string;
    /** Paths on its host that have its earlier data. */
    readonly kept: readonly string[];
    /** Members of the cluster file that have not joined yet. */
    readonly missing: readonly string[];
    /** Its database fills its quota, so etcd rejects the next write. A replay of the WAL brings old revisions back. */
    readonly isFull?: true;
  };
}

/** Which cases a caller wants to have repaired. */
export interface CaseChoice {
  /** After a repair: whether the job ends with that, and leaves this next case unreported. */
  endsBefore?(next: PreparedCase): boolean;
}

/** Find out what is broken, and repair one case after the other. */
export const recover = (context: Context, options: RecoverOptions = {}): Promise<RecoverResult> =>
  recoverChosen(context, options, {});

/** Members that are gone are removed as soon as there is a quorum, since etcd may accept no new member before that. */
export async function recoverChosen(
  context: Context,
  options: RecoverOptions,
  choice: CaseChoice,
): Promise<RecoverResult> {
  const { gone = [] } = options;
  let isDue = await isRemovalDue(context, gone, { warns: true });
  if (!isDue) {
    const result = await repairCases(context, options, choice, async () => (isDue = await isRemovalDue(context, gone)));
    if (!isDue) return result;
  }
  const removal = await removeGone(context, { ...options, gone });
  if (hasEnded(removal) && (await context.readConnection()).canRepair === true)
    return repairCases(afterRemoval(context, removal.plan), options, choice);
  const members = removalsIn(removal.plan).map(({ member }) => member);
  const summary = `The member list is not to have ${gone.join(", ")}.`;
  return { ...removal, diagnosis: { case: "member-list", summary, members } };
}

/** It is asked after each repair whether the cases end there. */
type Pause = () => Promise<boolean>;

const repairCases = (
  context: Context,
  options: RecoverOptions,
  choice: CaseChoice,
  pauses?: Pause,
): Promise<RecoverResult> =>
  behindFenceIfAsked((behindFence) =>
    context.inWorld({ behindFence }, (spec, world) => repairAll({ context, spec, world, options }, choice, pauses)),
  );

/** Ends, because no case is repaired twice. */
async function repairAll(
  cases: Omit<Cases, "repaired">,
  choice: CaseChoice,
  pauses?: Pause,
): Promise<RecoverResult | Fenced> {
  const { spec, options } = cases;
  demandMembers(spec, options.replaceData ?? [], "--replace-data");
  demandSameName(spec.name, options);
  const repaired: RecoverResult[] = [];
  const onAgain = (): void => void options.onEvent?.({ type: "planning-again" });
  for (;;) {
    const once = (): Promise<AppliedCase | Fenced> => repairNext({ ...cases, repaired }, choice);
    const applied = await (options.planAgain === false ? once() : planAgain(once, onAgain));
    if (applied.kind === "fenced") return applied;
    if (applied.kind === "ended" || (await pauses?.()) === true) return applied.result;
    repaired.push(applied.result);
  }
}

function repairNext(cases: Cases, choice: CaseChoice): Promise<AppliedCase | Fenced> {
  return withNextCase(cases, async (next) => {
    if (next.kind === "fenced") return next;
    const last = cases.repaired.at(-1);
    if (last !== undefined && choice.endsBefore?.(next) === true) return { kind: "ended", result: last };
    return applyCase(cases, next);
  });
}
