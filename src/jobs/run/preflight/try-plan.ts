/** Tries on the members' places what the steps of a repair or a drill will do there, before the first member stops. */
import type { HostAction } from "../../../adapters/host/host.js";
import { everyone, type MemberSpec } from "../../../cluster-file/spec.js";
import { wasFound } from "../../../cluster-file/target.js";
import { reachableHost } from "../../../engine/observe/observation.js";
import { restoreFolders } from "../../../engine/observe/restore-folders.js";
import { trialOf } from "../../../engine/steps/fault.js";
import { kindOf, type Step } from "../../../engine/steps/kinds.js";
import type { OwnData } from "../../../engine/steps/own-data.js";
import { platformKeeps } from "../../../platforms/of-cluster.js";
import type { World } from "../../../world/world.js";
import type { Planned } from "../compare-before-adding.js";
import { runTrials, type Trial, type TrialResults } from "./trial.js";
import { answerTrials } from "./try-answers.js";
import { firstStartTrial } from "./try-first-start.js";
import { peerUrlTrials } from "./try-peer-urls.js";
import { peerTrials } from "./try-peers.js";
import { scriptTrials } from "./try-scripts.js";
import { withLock } from "./with-lock.js";

/**
 * It leaves no file. A failure is a result.
 * @param run its command line, for the lock; a run that will steal the lock does not do so before consent
 * @throws QuorateError E_LOCKED
 */
export function tryPlan(
  planned: Planned,
  world: World,
  run: { readonly command: string; readonly stealsLock: boolean },
): Promise<TrialResults> {
  const { surveyed, plan } = planned;
  const steps = plan.stages.flatMap((stage) => stage.steps);
  const membersWith = (test: (step: Step) => boolean): MemberSpec[] =>
    everyone(surveyed.spec).filter(
      ({ name }) =>
        reachableHost(surveyed.observation, name) !== undefined &&
        steps.some((step) => step.member === name && test(step)),
    );
  const isOwners = platformKeeps(surveyed.spec, "settings") && wasFound(surveyed.spec);
  const firstStarts = membersWith(joinsByLog).flatMap((member) => firstStartTrial(member, surveyed, world));
  const trials = [
    ...steps.flatMap((step) => faultTrials(step, planned, world)),
    ...steps.filter((step) => step.kind === "own-data").map((step) => ownerTrial(step, world)),
    ...membersWith(movesData).map((member) => exchangeTrial(member, planned, world)),
    ...(isOwners ? membersWith(switchesProcess).map((member) => stopTrial(member, world)) : []),
    ...firstStarts,
    ...scriptTrials(planned, world),
    ...(plan.goal === "drilled" ? [] : peerUrlTrials(surveyed)),
    ...peerTrials(planned, world),
    ...(steps.some(movesData) ? answerTrials(membersWith(startsProcess), surveyed, world) : []),
  ];
  // The temporary unit has one name, by which a run removes what a killed one has left.
  const needsLock = firstStarts.length > 0 && !run.stealsLock;
  return needsLock ? withLock(surveyed, world, run.command, () => runTrials(trials)) : runTrials(trials);
}

const joinsByLog = (step: Step): boolean => step.kind === "start-member" && step.joinsByLog === true;

const movesData = (step: Step): boolean =>
  ["exchange-data", "remove-others", "move-aside"].includes(step.kind) || joinsByLog(step);

const startsProcess = (step: Step): boolean => step.kind === "start-member";

const switchesProcess = (step: Step): boolean => kindOf(step).process !== undefined && kindOf(step).fault === undefined;

function faultTrials(step: Step, { surveyed }: Planned, world: World): Trial[] {
  const fault = kindOf(step).fault?.(step, surveyed.spec);
  if (fault === undefined) return [];
  async function run(action: HostAction): Promise<undefined> {
    await world.host(step.member).act([action]);
    return undefined;
  }
  return [{ what: "the fault and its end", member: step.member, run: () => run(trialOf(fault)) }];
}

const exchangeTrial = (member: MemberSpec, { surveyed }: Planned, world: World): Trial => ({
  what: "the renames, owners and modes of the data",
  member: member.name,
  async run() {
    const { user: owner, group } = surveyed.spec.service;
    const host = reachableHost(surveyed.observation, member.name);
    if (!wasFound(surveyed.spec) && host?.userExists !== true) return `the user ${owner} is yet to be created`;
    const actions = restoreFolders(member, host, "scratch").map(({ path, entries, aside: scratch }): HostAction => ({
      do: "try-exchange",
      path,
      entries,
      scratch,
      owner,
      group,
    }));
    await world.host(member.name).act(actions);
    return undefined;
  },
});

const ownerTrial = ({ member, user, directories, state }: OwnData, world: World): Trial => ({
  what: "the change of the data's owner",
  member,
  async run() {
    const actions = [{ path: state }, ...directories].map((one): HostAction => ({ do: "try-own-data", user, ...one }));
    await world.host(member).act(actions);
    return undefined;
  },
});

const stopTrial = ({ name, unit }: MemberSpec, world: World): Trial => ({
  what: "the stop and the start, as a dry run",
  member: name,
  async run() {
    await world.host(name).act([{ do: "try-stop", unit }]);
    return undefined;
  },
});
