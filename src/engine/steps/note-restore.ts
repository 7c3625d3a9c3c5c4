import { recordText } from "../../base/files/record-format.ts";
import type { HostAction, Owner } from "../../adapters/host/host.ts";
import { withMember, type Facts } from "../observe/facts.ts";
import { progressOf } from "../observe/restore-facts.ts";
import type { PhasedRecord } from "../observe/restore-record.ts";
import { putText } from "./put-text.ts";
import { keepOld, type Keeping } from "./restore-kept.ts";
import type { StepBase, StepKind } from "./step.ts";

/** The record of a restore, and its file on a host. */
export interface RecordFile extends Owner {
  readonly path: string;
  readonly record: PhasedRecord;
}

/** Record on the host how far a restore is. From the first record on, a reboot does not start the old member. */
export interface NoteRestore extends StepBase<"note-restore">, RecordFile {
  /** The systemd unit to disable. */
  readonly disable?: string | undefined;
  /** quorate's own files and emptied folders that are no longer needed. */
  readonly remove: readonly string[];
  /** First keep what the host has now, so that the restore can be undone. */
  readonly keep?: Keeping | undefined;
}

/** Without the fence, the members are checked only after this phase. */
const phaseText = (phase: string): string => (phase === "checked" ? "ready for clients" : phase);

export const noteRestore: StepKind<NoteRestore> = {
  kind: "note-restore",
  risk: "none",
  actsOn: "host",
  changes: ({ disable }) => (disable === undefined ? [] : ["process"]),
  timeoutMs: 30_000,
  title: ({ record, disable }) =>
    `record that the restore is ${record.undone === true ? "being undone" : phaseText(record.phase)}${disable === undefined ? "" : ", and disable the unit"}`,
  effect: (step, now) =>
    withMember(withPhase(now, step.member, step.record), step.member, {
      ...(step.disable !== undefined && { enabled: "no" }),
      ...(step.record.phase === "done" && { staged: undefined }),
    }),
  async run(step, context) {
    const keeping = step.keep === undefined ? [] : await keepOld(step, step.keep, context);
    await context.world
      .host(step.member)
      .act([
        ...keeping,
        ...step.remove.map((path) => ({ do: "remove" as const, path })),
        ...(step.disable === undefined ? [] : [{ do: "disable" as const, unit: step.disable }]),
        putRecord(step),
      ]);
  },
};

export const withPhase = (now: Facts, member: string, record: PhasedRecord): Facts =>
  withMember(now, member, { restore: record.phase === "done" ? undefined : progressOf(record) });

export const putRecord = (file: RecordFile): HostAction =>
  putText({ ...file, mode: "0644", text: recordText("restore.json", file.record) });
