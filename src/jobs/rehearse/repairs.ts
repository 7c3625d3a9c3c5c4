/** Each repair as far as its consent, and then its staging. */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import type { HostAction } from "../../adapters/host/host.ts";
import { supervisorOf } from "../../adapters/host/places/supervisors.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import type { MemberList } from "../../cluster-file/member-list.ts";
import { memberNamed, type Spec } from "../../cluster-file/spec.ts";
import { wasFound } from "../../cluster-file/target.ts";
import { digestOfFile } from "../../data/salvage/salvage.ts";
import { factsOf } from "../../engine/observe/facts-of.ts";
import { settingOf } from "../../engine/observe/member-start.ts";
import { reachableHost, servingIn } from "../../engine/observe/observation.ts";
import { observe } from "../../engine/observe/observe.ts";
import { restoreFolders } from "../../engine/observe/restore-folders.ts";
import { refuse, type Problem } from "../../engine/plan/plan.ts";
import type { RecoveryOptions } from "../../engine/recovery/situation.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { hasHosts } from "../../world/upkeep-world.ts";
import type { World } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { listInLastBackup } from "../connect/machines/last-backup.ts";
import { earlierLists } from "../connect/machines/records.ts";
import { planRecovery } from "../recover/plan-recovery.ts";
import { prepareRebuild } from "../recover/rebuild.ts";
import type { RestoreOptions } from "../restore/options.ts";
import { restore } from "../restore/restore.ts";
import { demandNotAborted, prepare } from "../run/change.ts";
import { inPhase, progressOf, type JobOptions } from "../run/job.ts";
import { lackOfRoom } from "../run/preflight/room-to-stage.ts";
import { joinedResults, noTrials, runTrials, type Trial, type TrialResults } from "../run/preflight/trial.ts";
import { withLock } from "../run/preflight/with-lock.ts";
import type { Prepared } from "../run/prepared.ts";
import type { Survey } from "../run/survey/survey.ts";
import { saveSnapshotOf } from "./served-data.ts";
import { stagingOfData, stagingTrials } from "./stage-plan.ts";
import { lossTrials } from "./try-loss.ts";
import { waitTrials } from "./try-waits.ts";

export interface Rehearsed {
  readonly subject?: string | undefined;
  readonly outageSeconds?: number;
  /** Those of the plan. */
  readonly problems: readonly Problem[];
  readonly trials: TrialResults;
}

/** An election, and the first write after it. */
const electionSeconds = 2;

/** A member reads its whole database at its start. */
const outageOf = (spec: Spec, startMs: number): number =>
  Math.ceil((supervisorOf(spec).restartSeconds ?? 2) + electionSeconds + startMs / 1_000);

export async function rehearseRestore(context: Context, options: RestoreOptions): Promise<Rehearsed> {
  let measuredMs = 0;
  let rehearsed: Rehearsed = { problems: [], trials: noTrials };
  async function decide(prepared: Prepared): Promise<"leave"> {
    const { spec, restoration } = prepared.survey;
    const staged = await stage(context, prepared, options);
    const started = { what: "the backup's data and any credentials, in a throw-away etcd", members: [] };
    rehearsed = {
      ...staged,
      subject: restoration?.record.source,
      outageSeconds: outageOf(spec, measuredMs),
      trials: { ...staged.trials, tried: [started, ...staged.trials.tried] },
    };
    return "leave";
  }
  await restore(
    { ...context, decide },
    {
      ...options,
      isRehearsal: true,
      onEvent(event) {
        if (event.type === "restore-chosen") measuredMs = event.restore.measuredMs ?? 0;
        // The plan is not applied, so it has no result of its own.
        return event.type === "planned" || event.type === "result" ? undefined : options.onEvent?.(event);
      },
    },
  );
  return rehearsed;
}

export const rehearseRecovery = (context: Context, options: RecoveryOptions & JobOptions): Promise<Rehearsed> =>
  context.inWorld({}, async (spec, world) => {
    const recovery = await planRecovery(spec, world, { ...options, supposesLoss: true });
    // The staging makes it again, since its time is measured.
    await recovery.surveyed.newData?.remove();
    const { planning, diagnosis } = recovery;
    if (diagnosis.case === "data-denied") return { problems: deniedTo(diagnosis.members, spec), trials: noTrials };
    const prepared = await prepare(context, { spec, world, planning, question: "" }, options, recovery);
    const begun = world.clock.elapsed();
    const staged = await stage(context, prepared, options);
    const survivor = diagnosis.record?.survivor;
    if (survivor === undefined) return { ...staged, subject: diagnosis.members.join(", "), outageSeconds: 0 };
    // Without a quorum, the making of the new data counts too.
    return { ...staged, subject: survivor, outageSeconds: outageOf(spec, world.clock.elapsed() - begun) };
  });

/** What follows the change of the owner depends on data that has not been read. */
function deniedTo(members: readonly string[], spec: Spec): Problem[] {
  const advice = adviceFor(spec, byHand`run ${quorate("recover")}, which first gives it to the user that runs etcd`);
  return members.map((name) =>
    refuse("E_PERMISSION", name, `another user owns the data of ${name}, so its repair cannot be rehearsed`, advice),
  );
}

export const rehearseRebuild = (context: Context, options: JobOptions & { member: string }): Promise<Rehearsed> =>
  context.inWorld({}, async (spec, world) => {
    const prepared = await prepareRebuild(context, { spec, world }, { ...options, force: true });
    return { ...(await stage(context, prepared, options)), subject: options.member, outageSeconds: 0 };
  });

/** @throws QuorateError E_UNFINISHED, E_LOCKED, E_INTERRUPTED */
async function stage(context: Context, prepared: Prepared, options: JobOptions): Promise<Rehearsed> {
  const { plan, survey: surveyed } = prepared;
  const { problems } = plan;
  if (prepared.kind !== "plan" || !hasHosts(prepared.site)) return { problems, trials: noTrials };
  demandNotAborted(options);
  const { world } = prepared.site;
  const progress = progressOf(options) ?? (() => undefined);
  const planned = { surveyed, plan };
  const asked = await runTrials([
    ...lossTrials(planned, await storedLists(surveyed, world)),
    ...waitTrials(planned, world),
  ]);
  const staged = await inPhase(options, "transfer", () =>
    withLock(surveyed, world, context.command, async () => {
      await demandNoUnfinishedRepair(surveyed, world);
      return inWorkFolder((folder) =>
        runTrials([...stagingTrials(planned, world, progress), ...joinTrials(surveyed, world, folder)]),
      );
    }),
  );
  demandNotAborted(options);
  const trials = [prepared.trials ?? noTrials, asked, staged].reduce(joinedResults);
  const start = "the start of the members on the new data, with their own settings and scripts: no member is stopped";
  const pauses = planned.plan.stages.some(({ steps }) => steps.some(({ kind }) => kind === "pause-client"));
  const ofClients = pauses ? ["the stop and the start of the listed API servers, which lengthen the outage"] : [];
  return { problems, trials: { ...trials, untried: [...trials.untried, start, ...ofClients] } };
}

async function storedLists({ spec, observation }: Survey, world: World): Promise<MemberList[]> {
  if (!wasFound(spec)) return [];
  const written = spec.members.map((one) => settingOf(one, reachableHost(observation, one.name), "initial-cluster"));
  return [...(await listInLastBackup(spec, world)), ...(await earlierLists(spec.stateDir, written))];
}

/**
 * The staged data of an unfinished repair lies where a rehearsal would put its own.
 * To be called under the lock, since a repair may have begun after the survey. @throws QuorateError E_UNFINISHED
 */
async function demandNoUnfinishedRepair({ spec, versions }: Survey, world: World): Promise<void> {
  const observation = await observe(spec, world, versions);
  const { members, recovery } = factsOf(spec, observation, versions, await world.ledger.formed());
  const isRestoring = Object.values(members).some(({ restore }) => restore);
  if (!isRestoring && (recovery?.phase ?? "done") === "done") return;
  throw new QuorateError("E_UNFINISHED", "a restore or a recovery is unfinished", {
    remedies: [byHand`${quorate("doctor", "--fix")} continues it`],
  });
}

/**
 * What a rebuilt member would get from the others: it starts in a throw-away etcd, and is written to the member's disk.
 * @param folder a private one on this machine
 */
function joinTrials(surveyed: Survey, world: World, folder: string): Trial[] {
  const { spec, observation, upkeep, version } = surveyed;
  const source = servingIn(observation.etcd).find(({ name, status }) => name !== upkeep?.rebuild && !status.isLearner);
  if (upkeep === undefined || upkeep.rebuild === "" || source === undefined) return [];
  const member = memberNamed(spec, upkeep.rebuild);
  const file = join(folder, "snapshot.db");
  const saving = saveSnapshotOf(source.name, surveyed, world, file);
  async function start(): Promise<undefined> {
    await saving;
    await (await world.scratchEtcd(file, version)).stop();
    return undefined;
  }
  async function stage(): Promise<string | undefined> {
    if (!(await saving.then(() => true).catch(() => false))) return "there is no snapshot";
    const { size: length } = await stat(file);
    const lack = lackOfRoom(surveyed, member, length);
    if (lack !== undefined) return lack;
    const [{ staged } = { staged: "" }] = restoreFolders(member, reachableHost(observation, member.name), "");
    const { user: owner, group } = spec.service;
    const cleanUp: HostAction = { do: "remove", path: staged };
    const sent = { staged, name: "member/snap/db", source: { file, length }, sha256: await digestOfFile(file) };
    try {
      await world.host(member.name).act([cleanUp, { do: "receive-file", ...sent, owner, group }]);
    } finally {
      await world.host(member.name).act([cleanUp]);
    }
    return undefined;
  }
  return [
    { what: `the data of ${source.name}, in a throw-away etcd`, member: undefined, run: start },
    { what: stagingOfData, member: member.name, run: stage },
  ];
}
