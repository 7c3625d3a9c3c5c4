/** How a restore and a recovery take back what they have written on the hosts. Their records differ. */
import type { HostAction } from "../../adapters/host/host.js";
import type { Formed } from "../../adapters/records/ledger.js";
import { memberNamed } from "../../cluster-file/spec.js";
import { reachableHost, type Observation } from "../observe/observation.js";
import { progressOf } from "../observe/recovery-record.js";
import type { Plan } from "../plan/plan.js";
import type { Step } from "../steps/kinds.js";
import type { NoteRecovery } from "../steps/note-recovery.js";
import { putText } from "../steps/put-text.js";
import type { HostStageContext } from "./perform-stage.js";
import { stateOwnerOf } from "../plan/desired.js";
import { changedHosts, type ChangedHost } from "../observe/restore-kept.js";
import { restoreRecordPath } from "../observe/restore-record.js";
import { shortGraceSeconds } from "../plan/rules/restore-exchange.js";
import { putRecord, type RecordFile } from "../steps/note-restore.js";
import { returnOnHost } from "../steps/return-data.js";
import type { Spec } from "../../cluster-file/spec.js";
import { platformKeeps } from "../../platforms/of-cluster.js";

export interface FailedRun {
  readonly plan: Plan;
  /** The steps of the stages that have ended, and the same with those of the stage that has failed. */
  readonly done: readonly Step[];
  readonly steps: readonly Step[];
  /** The hosts and the operator's record at the start of the run. */
  readonly observation: Observation;
  readonly formed: Formed | undefined;
}

export interface OldData {
  /** A host records that the new data may serve clients. */
  readonly mayHaveServed: boolean;
  /** Also starts the members that ran. */
  putBack(): Promise<void>;
}

/** @returns undefined unless this run has begun the restore, and the old cluster is worth returning to */
export async function oldDataOfRestore({ plan }: FailedRun, context: HostStageContext): Promise<OldData | undefined> {
  const { spec, world, watcher } = context;
  const before = Object.values(plan.before.members);
  if (before.some(({ restore }) => restore !== undefined)) return undefined;
  const changed = await changedHosts(spec, watcher.observation(), world);
  const mayHaveServed = changed.some(({ record }) => record.phase === "checked");
  if (!changed.some(({ kept }) => kept.data === kept.replaces)) return undefined;
  if (!mayHaveServed && before.every(({ serving }) => serving !== "yes")) return undefined;
  const fileOf = ({ member, record }: ChangedHost, phase = record.phase): RecordFile => ({
    path: restoreRecordPath(member),
    record: { ...record, phase, undone: true },
    ...stateOwnerOf(spec),
  });
  const stop = ({ member: { name, unit }, ...host }: ChangedHost): Promise<void> =>
    world.host(name).act(
      host.keepsRunning
        ? []
        : [
            { do: "disable", unit },
            { do: "stop", unit, graceSeconds: shortGraceSeconds },
          ],
    );
  async function putBack(): Promise<void> {
    // After a kill, `restore --undo` goes on from these records.
    await Promise.all(changed.map((one) => world.host(one.member.name).act([putRecord(fileOf(one))])));
    await Promise.all(changed.map(stop));
    await Promise.all(
      changed.map((one) =>
        returnOnHost(
          { ...fileOf(one, "done"), member: one.member.name, starts: startsAgain(one.member.name, plan, spec) },
          context,
        ),
      ),
    );
  }
  return { mayHaveServed, putBack };
}

/** @returns undefined unless this run has begun the recovery */
export function oldDataOfRecovery(run: FailedRun, context: HostStageContext): OldData | undefined {
  const { plan, steps, observation } = run;
  const { world, watcher } = context;
  const notes = steps.filter((step) => step.kind === "note-recovery").filter(({ record }) => record.phase === "begun");
  const staging = steps.find((step) => step.kind === "copy-data");
  if (notes[0] === undefined || staging === undefined) return undefined;
  const { member, note, copies } = staging;
  // The survivor's record changes before its data does.
  const mayHaveServed = (watcher.facts().members[member]?.recoveryNoted ?? 0) > progressOf(notes[0].record);
  const exchanges = mayHaveServed ? (steps.find((step) => step.kind === "remove-others")?.exchanges ?? []) : [];
  function withdrawal(file: NoteRecovery): HostAction {
    const text = reachableHost(observation, file.member)?.texts[file.path];
    return text === undefined ? { do: "remove", path: file.path } : putText({ ...file, mode: "0644", text });
  }
  async function putBack(): Promise<void> {
    // The new data is staged again, so that after a kill the same command goes on with the recovery.
    await world.host(member).act([
      ...exchanges
        .flatMap(({ staged }) => [staged, `${staged}/moving`])
        .map((path): HostAction => ({
          do: "make-directory",
          path,
          mode: "0700",
          owner: note.owner,
          group: note.group,
        })),
      putText(note),
      ...exchanges.toReversed().map((one): HostAction => ({ do: "return-data", ...one, undone: `${one.staged}/new` })),
    ]);
    const formed = run.formed ?? (await world.ledger.formed());
    if (formed !== undefined) await world.ledger.recordFormed({ ...formed, recovery: run.formed?.recovery });
    await Promise.all(notes.map((file) => world.host(file.member).act([withdrawal(file)])));
    await world.host(member).act([
      ...exchanges.map(({ staged, aside }): HostAction => ({
        do: "move-aside",
        path: staged,
        to: `${aside}-undone`,
      })),
      ...[note.path, ...copies.map(({ to }) => to)].map((path): HostAction => ({ do: "remove", path })),
    ]);
    const stopped = Object.keys(plan.before.members).filter((name) => startOf(name, steps, plan, context).length > 0);
    await Promise.all(stopped.map((name) => world.host(name).act(startOf(name, steps, plan, context))));
  }
  return { mayHaveServed, putBack };
}

/**
 * One that crash-looped is started too: its supervisor kept trying, and may succeed once the others are back. Without
 * data, a member of quorate's own would bootstrap an empty cluster. An owner's is left as it was found.
 */
function startsAgain(name: string, { before }: Plan, spec: Spec): boolean {
  const { process, data } = before.members[name] ?? {};
  return process !== "stopped" && (data !== "absent" || platformKeeps(spec, "settings"));
}

function startOf(name: string, steps: readonly Step[], plan: Plan, { spec }: HostStageContext): HostAction[] {
  const had = (kind: Step["kind"]): boolean => steps.some((step) => step.kind === kind && step.member === name);
  if (!had("disable-member") && !had("stop-control-plane")) return [];
  const { enabled } = plan.before.members[name] ?? {};
  const { unit } = memberNamed(spec, name);
  const actions: (HostAction | false)[] = [
    had("disable-member") && enabled === "yes" && { do: "enable", unit },
    had("disable-member") && startsAgain(name, plan, spec) && { do: "start", unit },
    had("stop-control-plane") && { do: "start-control-plane" },
  ];
  return actions.filter((action) => action !== false);
}
