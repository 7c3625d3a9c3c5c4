/** Tries on the members' places what the steps of a repair or a drill will do there, before the first member stops. */
import type { HostAction } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { everyone, type MemberSpec } from "../../../cluster-file/spec.ts";
import { wasFound } from "../../../cluster-file/target.ts";
import { reachableHost, servingIn } from "../../../engine/observe/observation.ts";
import { restoreFolders } from "../../../engine/observe/restore-folders.ts";
import { trialOf } from "../../../engine/steps/fault.ts";
import { kindOf, type Step } from "../../../engine/steps/kinds.ts";
import type { OwnData } from "../../../engine/steps/own-data.ts";
import { platformKeeps } from "../../../platforms/of-cluster.ts";
import type { World } from "../../../world/world.ts";
import type { Planned } from "../compare-before-adding.ts";
import type { Survey } from "../survey/survey.ts";
import { runTrials, type Trial, type TrialResults } from "./trial.ts";
import { answerTrials } from "./try-answers.ts";
import { firstStartTrial } from "./try-first-start.ts";
import { peerTrials } from "./try-peers.ts";
import { withLock } from "./with-lock.ts";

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

/**
 * A repair lists each pod at the peer URL that its settings show. A cluster that works shows whether that is right.
 * None for a single member, which nobody dials, and none without a leader: the addresses may have changed.
 */
export function peerUrlTrials({ spec, observation }: Pick<Survey, "spec" | "observation">): Trial[] {
  const { members = [] } = spec.workload ?? {};
  if (members.length < 2 || members.some(({ place }) => place.kind !== "pod")) return [];
  return servingIn(observation.etcd).flatMap(({ name, status, listing }): Trial[] => {
    const member = spec.members.find((one) => one.name === name);
    const listed = listing?.members.find(({ id }) => id === status.memberId);
    if (member === undefined || listed === undefined || status.leaderId === "0") return [];
    return [
      {
        what: "the peer URL, against the member list",
        member: name,
        run: async () => compare(member, listed.peerUrls),
      },
    ];
  });
}

function compare({ name, peer }: MemberSpec, listed: readonly string[]): undefined {
  if (listed.includes(peer.url)) return undefined;
  throw new QuorateError("E_ADOPT_LAYOUT", `the settings of ${name} do not show the peer URL at which it is listed`, {
    expected: listed.join(", "),
    found: peer.url,
    next: "set --initial-advertise-peer-urls to the listed URL; if the others can reach both, add --skip-host-checks",
  });
}

/** The owners' start scripts, for the members that a repair starts. */
function scriptTrials({ surveyed: { spec }, plan }: Planned, world: World): Trial[] {
  const starts = plan.stages.flatMap(({ steps }) => steps).filter((step) => step.kind === "start-member");
  return starts.flatMap(({ member, notes = [] }): Trial[] => {
    const unread = spec.startScripts?.[member]?.unread ?? [];
    async function write(): Promise<undefined> {
      await world.host(member).act(notes.map(({ path }): HostAction => ({ do: "try-note", path })));
      return undefined;
    }
    const paths = notes.map(({ path }) => path).join(", ");
    const reason = async (): Promise<string> => `${unread.join(", ")} was not read`;
    return [
      ...(notes.length === 0 ? [] : [{ what: `the permission to write ${paths}`, member, run: write }]),
      ...(unread.length === 0 ? [] : [{ what: "what the start script does to the member list", member, run: reason }]),
    ];
  });
}
