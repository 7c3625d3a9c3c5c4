import { recordText } from "../../base/files/record-format.ts";
import type { Owner } from "../../adapters/host/host.ts";
import { withMember } from "../observe/facts.ts";
import { progressOf, type Phase, type RecoveryRecord } from "../observe/recovery-record.ts";
import { putText } from "./put-text.ts";
import type { StepBase, StepKind } from "./step.ts";

/** Record on a host how far the recovery has come. Other changes are refused until it is done. */
export interface NoteRecovery extends StepBase<"note-recovery">, Owner {
  readonly path: string;
  readonly record: RecoveryRecord;
}

const reached: Readonly<Record<Phase, string>> = {
  begun: "a recovery has begun",
  alone: "the other members are removed",
  checked: "the one-member cluster has passed its check",
  compared: "the members have the same data",
  done: "the recovery is complete",
};

export const noteRecovery: StepKind<NoteRecovery> = {
  kind: "note-recovery",
  risk: "none",
  actsOn: "host",
  changes: () => [],
  timeoutMs: 20_000,
  title: ({ record }) => `record that ${record.isWithdrawn ? "the recovery is cancelled" : reached[record.phase]}`,
  effect({ member, record }, now) {
    const isNews = now.recovery === undefined || progressOf(record) > progressOf(now.recovery);
    return withMember(isNews ? { ...now, recovery: record } : now, member, { recoveryNoted: progressOf(record) });
  },
  async run(step, { world }) {
    const { member, record } = step;
    const text = recordText("recovery.json", record);
    await world.host(member).act([putText({ ...step, mode: "0644", text })]);
    if (member !== record.survivor) return;
    // Old members are recognized by this copy when theirs are the only hosts that answer.
    const formed = (await world.ledger.formed()) ?? { at: new Date(world.clock.now()).toISOString() };
    // A later restore must continue above this bump too.
    const bump = record.phase !== "begun" && record.bumpTo !== "0" && { bumpedTo: record.bumpTo };
    await world.ledger.recordFormed({ ...formed, ...bump, clusterId: record.clusterId, recovery: text });
  },
};

/** Whether the steps are those of a recovery that replaces data. */
export const recovers = (steps: readonly { readonly kind: string }[]): boolean =>
  steps.some((step) => isNote(step) && step.record.isWithdrawn !== true);

const isNote = (step: { readonly kind: string }): step is NoteRecovery => step.kind === "note-recovery";
