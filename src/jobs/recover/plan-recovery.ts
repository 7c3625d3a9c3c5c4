/** Diagnose a cluster, and plan the change that its case needs. */
import type { Spec } from "../../cluster-file/spec.js";
import { reachableHost } from "../../engine/observe/observation.js";
import { isFenced } from "../../engine/observe/recovery-record.js";
import { restoreFolders } from "../../engine/observe/restore-folders.js";
import { votersNeededToAdd } from "../../engine/plan/hazards/reconfig.js";
import { withDenials } from "../../engine/plan/hazards/recovery.js";
import { isTransient, refused, type Plan } from "../../engine/plan/plan.js";
import { diagnose } from "../../engine/recovery/diagnose.js";
import type { Diagnosed, Diagnosis } from "../../engine/recovery/diagnosis.js";
import { versionOf, type RecoveryOptions, type Situation } from "../../engine/recovery/situation.js";
import type { World } from "../../world/world.js";
import { planComparing } from "../run/compare-before-adding.js";
import { explainRefusal } from "./explain-refusal.js";
import { surveyDatabase } from "../run/survey/survey-database.js";
import { survey, type PlanOptions, type Survey } from "../run/survey/survey.js";
import { situationOf } from "./situation-of.js";
import { supposeLoss } from "./suppose-loss.js";
import { withNamesResolved } from "../run/survey/resolve-names.js";
import { withDataOnHost, withFetchedData } from "./new-data.js";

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

/** Members notice a lost leader or a lost peer within seconds; quorate waits up to this many milliseconds. */
const timeoutMs = 12_000;
const pauseMs = 1_000;

/**
 * Changes nothing. A plan solves one case: apply it, and call this again until the case is "healthy".
 * The caller removes the survey's `newData`.
 * @param world needs `behindFence` only when the diagnosis says `needsFence`
 * @throws QuorateError E_FENCE, E_SNAPSHOT, and E_HOST_* when a host fails while its files are read
 */
export async function planRecovery(spec: Spec, world: World, options: PlanningOptions = {}): Promise<PlannedRecovery> {
  const brief = await settledPlan(spec, world, options, world.salvageOnHost !== undefined);
  if (refused(brief.plan)) return brief;
  const withHostsData = await withDataOnHost(brief, world, options);
  if (withHostsData !== undefined) return withHostsData;
  const isUnchecked = brief.survivors.some((one) => one.isUnchecked);
  return withFetchedData(isUnchecked ? await settledPlan(spec, world, options, false) : brief, world, options);
}

/** @param leavesDatabase as in `Situation` */
async function settledPlan(
  spec: Spec,
  world: World,
  options: PlanningOptions,
  leavesDatabase: boolean,
): Promise<PlannedRecovery> {
  const until = world.clock.elapsed() + timeoutMs;
  for (let isLast = false; ; isLast = world.clock.elapsed() >= until) {
    const planned = await planOnce(await survey(spec, world, "recovered"), world, options, leavesDatabase);
    if (isLast || !isTransient(planned.plan)) return planned;
    await world.clock.sleep(pauseMs);
  }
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
