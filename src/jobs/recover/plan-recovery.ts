/** Diagnose a cluster, and plan the change that its case needs. */
import { ifQuorateError } from "../../base/errors/errors.ts";
import { adviceOf, withAdvice } from "../../base/errors/advised.ts";
import { memberNamed, type Spec } from "../../cluster-file/spec.ts";
import type { NewData } from "../../data/salvage/order.ts";
import { gatherEvidence } from "../../engine/diagnosis/evidence/gather.ts";
import { explainCauses } from "../../engine/diagnosis/explain.ts";
import { reachableHost } from "../../engine/observe/observation.ts";
import { isFenced } from "../../engine/observe/recovery-record.ts";
import { restoreFolders } from "../../engine/observe/restore-folders.ts";
import type { Cause } from "../../engine/observe/verdict.ts";
import { votersNeededToAdd } from "../../engine/plan/hazards/reconfig.ts";
import { withDenials } from "../../engine/plan/hazards/recovery.ts";
import { refused, type Plan } from "../../engine/plan/plan.ts";
import { diagnose } from "../../engine/recovery/diagnose.ts";
import type { Diagnosed, Diagnosis, Objection } from "../../engine/recovery/diagnosis.ts";
import { versionOf, type RecoveryOptions, type Situation } from "../../engine/recovery/situation.ts";
import { workplaceOf } from "../../engine/recovery/workplace.ts";
import { survivorsData, withUserChanges, type CopyData } from "../../engine/steps/copy-data.ts";
import type { World } from "../../world/world.ts";
import { planComparing } from "../run/compare-before-adding.ts";
import { untilSettled, type Patience } from "../run/settled-plan.ts";
import { withNamesResolved } from "../run/survey/resolve-names.ts";
import { surveyDatabase } from "../run/survey/survey-database.ts";
import { survey, type PlanOptions, type Survey } from "../run/survey/survey.ts";
import { laterAuth } from "./later-auth.ts";
import { situationOf } from "./situation-of.ts";
import { supposeLoss } from "./suppose-loss.ts";

export interface PlannedRecovery extends Diagnosed {
  readonly surveyed: Survey;
  readonly plan: Plan;
  /** To be passed to `applyPlan` with the plan. */
  readonly planning: PlanOptions;
}

export interface PlanningOptions extends RecoveryOptions, Pick<Situation, "copies"> {
  /** Make the new data also where the plan does not depend on it. */
  readonly makesData?: boolean;
  /** For a rehearsal: plan for a healthy cluster as if it had lost its quorum. */
  readonly supposesLoss?: boolean;
}

/** Members notice a lost leader or a lost peer within seconds. */
const patience: Patience = { pauseMs: 1_000, mostMs: 12_000 };

/**
 * Changes nothing. A plan solves one case: apply it, and call this again until the case is "healthy".
 * The caller removes the survey's `newData`.
 * @param world needs `behindFence` only when the diagnosis says `needsFence`
 * @throws QuorateError E_FENCE, E_SNAPSHOT, and E_HOST_* when a host fails while its files are read
 */
export async function planRecovery(spec: Spec, world: World, options: PlanningOptions = {}): Promise<PlannedRecovery> {
  /** @param leavesDatabase as in `Situation` */
  const settled = (leavesDatabase: boolean): Promise<PlannedRecovery> =>
    untilSettled(
      world.clock,
      async () => planOnce(await survey(spec, world, "recovered"), world, options, leavesDatabase),
      patience,
    ).then((planned) => withLaterAuth(planned, world));
  const brief = await settled(world.salvageOnHost !== undefined);
  if (refused(brief.plan)) return brief;
  const withHostsData = await withDataOnHost(brief, world, options);
  if (withHostsData !== undefined) return withHostsData;
  const isUnchecked = brief.survivors.some((one) => one.isUnchecked);
  return withFetchedData(isUnchecked ? await settled(false) : brief, world, options);
}

async function planOnce(
  found: Survey,
  world: World,
  options: PlanningOptions,
  leavesDatabase: boolean,
): Promise<PlannedRecovery> {
  const situation = { ...situationOf(found, options), copies: options.copies, readsBriefly: true, leavesDatabase };
  const { spec, facts } = situation;
  const real = await explainRefusal(await diagnose(situation, world), spec, world);
  const isSupposed = options.supposesLoss === true && real.diagnosis.case === "healthy";
  const { diagnosis: plain, survivors } = isSupposed ? await supposeLoss(found, world, options, real.survivors) : real;
  const diagnosis = withFolders(withDenials(plain, found), found);
  const { members, record } = diagnosis;
  const by = async (surveyed: Survey, planning: PlanOptions): Promise<PlannedRecovery> => ({
    diagnosis,
    survivors,
    planning,
    ...(await planComparing(await withNamesResolved(surveyed, planning, world), planning, world)),
  });
  const { replaceData = [] } = options;
  if (diagnosis.case === "member-list") return by(found, { goal: "running", remove: members, replaceData });
  if (diagnosis.case === "damaged-member") {
    const [rebuild = ""] = members;
    const { listed, learner, caughtUp } = facts.members[rebuild] ?? {};
    // A learner that has caught up is only promoted, and one that has never run is started.
    const force = listed === "started" && !(learner === true && caughtUp === "yes");
    const leadersVersion = Object.values(facts.members).find(({ leader }) => leader)?.version;
    const removedFirst = learner === true ? [] : inTheWayOf(rebuild, diagnosis, leadersVersion ?? found.version);
    return by(await surveyDatabase(found, world, { rebuild, force, removedFirst }), {
      goal: "rebuilt",
      replaceData: members,
    });
  }
  // A recovery never changes the version, whatever the cluster file says.
  const version = versionOf(situation, record?.survivor ?? members[0] ?? "") ?? found.from ?? found.version;
  const pinned = {
    version,
    from: version,
    hops: [version],
    versionSource: "as before",
    blocked: undefined,
    pathWarnings: [],
  };
  const planned = await by({ ...found, ...pinned, diagnosis }, { goal: "recovered", replaceData });
  const fenced = record === undefined || !isFenced(record) || refused(planned.plan) ? [] : spec.members;
  await Promise.all(
    fenced.map(async ({ name }) => facts.members[name]?.reachable === "yes" && world.checkFence?.(name)),
  );
  return planned;
}

/**
 * The other voters that are down, if etcd would not add the member while they are listed. A sound one is among them
 * only when it may not start beside this member's wrong data, since the triage starts it first otherwise.
 */
function inTheWayOf(rebuilt: string, { wreck }: Diagnosis, version: string): string[] {
  const others = wreck?.members.filter(({ name, seat }) => name !== rebuilt && seat === "voter") ?? [];
  const down = others.filter(
    ({ state, isOutvoted }) => ["stopped", "damaged", "empty", "other-history"].includes(state) && isOutvoted !== true,
  );
  const canJoin = others.length - down.length >= votersNeededToAdd(others.length, version);
  return canJoin ? [] : down.map(({ name }) => name);
}

/** The survivor's data is exchanged in the way of a restore. */
function withFolders(diagnosis: Diagnosis, { spec, observation }: Survey): Diagnosis {
  const { record } = diagnosis;
  const survivor = spec.members.find(({ name }) => name === record?.survivor);
  if (record === undefined || survivor === undefined || isFenced(record)) return diagnosis;
  const token = record.copy.replace(/^aside-/, "");
  return { ...diagnosis, folders: restoreFolders(survivor, reachableHost(observation, survivor.name), token) };
}

const lacksCause = (objection: Objection): boolean =>
  ["E_QUORUM_ALIVE", "E_MAY_SERVE"].includes(objection.code) && objection.next === undefined;

/** Adds the cause to a recovery that is refused because members run, but cannot be asked or cannot reach each other. */
async function explainRefusal(diagnosed: Diagnosed, spec: Spec, world: World): Promise<Diagnosed> {
  const { objections = [] } = diagnosed.diagnosis;
  if (!objections.some(lacksCause)) return diagnosed;
  const { findConnectionCauses } = await import("../../engine/diagnosis/verdict/causes.ts");
  const causes = findConnectionCauses(await gatherEvidence(spec, world));
  const first = spec.members[0]?.name ?? "";
  const explained = objections.map((one) => (lacksCause(one) ? withCauses(one, causes, first) : one));
  return { ...diagnosed, diagnosis: { ...diagnosed.diagnosis, objections: explained } };
}

/** Such a fault is why `recover` was run, and not why it is refused. Its advice is the refused command. */
const isForRecover = ({ commands = [] }: Cause): boolean =>
  commands.some((words) => words[words.indexOf("quorate") + 1] === "recover");

/** @param first the member whose log is to be read when neither a cause nor the objection names one */
export function withCauses(objection: Objection, all: readonly Cause[], first: string): Objection {
  const { code, member, message } = objection;
  const own = all.filter(({ members }) => member === undefined || members.length === 0 || members.includes(member));
  const causes = own.filter((cause) => !isForRecover(cause));
  if (causes.length === 0 && own.length > 0 && code === "E_QUORUM_ALIVE") return objection;
  const { text, ...advice } = explainCauses(causes, member ?? first);
  // A known cause does not end by itself, so there is nothing to wait for.
  const kept: Objection = causes.length === 0 ? objection : { code, member, message };
  return { ...withAdvice(kept, adviceOf(advice)), message: `${message}. ${text}` };
}

/** @returns the step that makes the new data, if the plan is one to apply */
function copyStepOf({ diagnosis, plan }: PlannedRecovery): CopyData | undefined {
  if (refused(plan) || diagnosis.isSupposed === true) return undefined;
  return plan.stages.flatMap(({ steps }) => steps).find((one) => one.kind === "copy-data");
}

async function withLaterAuth(planned: PlannedRecovery, world: World): Promise<PlannedRecovery> {
  const { surveyed, survivors } = planned;
  const step = copyStepOf(planned);
  const later = step && (await laterAuth({ surveyed, world, copies: survivors, step }));
  return later === undefined ? planned : { ...planned, surveyed: { ...surveyed, laterAuth: later } };
}

/** @returns the step whose data is to be made now, if there is one */
function stepToPrepare(planned: PlannedRecovery, options: PlanningOptions): CopyData | undefined {
  const { surveyed, survivors } = planned;
  const step = copyStepOf(planned);
  if (step === undefined) return undefined;
  const dependsOnData =
    (step.order.setsBack ?? surveyed.laterAuth) !== undefined || survivors.some((one) => one.isUnchecked);
  return dependsOnData || options.makesData === true ? step : undefined;
}

/**
 * Makes a recovery's new data while it is planned. Only that shows which keys are left out, since the WAL may change
 * any.
 * @returns undefined when no data was made, also because the survey has fetched the database already
 */
async function withDataOnHost(
  planned: PlannedRecovery,
  world: World,
  options: PlanningOptions,
): Promise<PlannedRecovery | undefined> {
  const { surveyed, survivors } = planned;
  const step = stepToPrepare(planned, options);
  const chosen = survivors.find(({ name }) => name === step?.member);
  if (step === undefined || (chosen?.store?.source !== "api" && chosen?.isUnchecked !== true)) return undefined;
  const member = memberNamed(surveyed.spec, step.member);
  const workplace = workplaceOf(surveyed, member, step.order.version);
  const order = await withUserChanges({ ...step.order, laterAuth: surveyed.laterAuth }, world);
  const salvaged = workplace && (await world.salvageOnHost?.(member, order, workplace, options.copies));
  if (salvaged === undefined) return undefined;
  const checked = survivors.map((one) => (one === chosen ? { ...one, isUnchecked: undefined } : one));
  return withData({ ...planned, survivors: checked }, step, { ...salvaged, files: { [step.member]: salvaged.files } });
}

async function withFetchedData(
  planned: PlannedRecovery,
  world: World,
  options: PlanningOptions,
): Promise<PlannedRecovery> {
  const step = stepToPrepare(planned, options);
  if (step === undefined || world.salvage === undefined) return planned;
  const context = { ...planned.surveyed, world };
  // The preflight checks and the step meet the same obstacle, and report it with their advice.
  return withData(planned, step, await survivorsData(step, context, undefined, options.copies).catch(ifQuorateError));
}

function withData(planned: PlannedRecovery, { order }: CopyData, newData: NewData | undefined): PlannedRecovery {
  const { coordination, hasUnlistedLeases, userDifferences = [], enabledAuth }: Partial<NewData> = newData ?? {};
  const diagnosis: Diagnosis = {
    ...planned.diagnosis,
    ...(order.setsBack && { coordination: coordination ?? "unread", ...(hasUnlistedLeases && { hasUnlistedLeases }) }),
    ...(userDifferences.length > 0 && { userDifferences }),
    ...(enabledAuth && { enabledAuth }),
  };
  return { ...planned, surveyed: { ...planned.surveyed, newData }, diagnosis };
}
