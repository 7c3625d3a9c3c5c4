/**
 * Adopt the cluster as it is: observe it through the file that describes it, and write a member marker on every host.
 */
import { apply, type Report } from "../../engine/apply/apply.js";
import type { Listener } from "../../engine/apply/events.js";
import { refused, type Plan, type Problem } from "../../engine/plan/plan.js";
import type { Spec } from "../../cluster-file/spec.js";
import { expectationOf, survey, planOf, type Survey } from "../change/survey.js";
import type { World } from "../../world/world.js";
import { planAgain } from "../change/plan-again.js";
import { quorum, formatQuorum } from "../../engine/observe/quorum.js";
import type { Facts } from "../../engine/observe/facts.js";
import { readMarker } from "../../engine/observe/member-marker.js";
import { reachableHost } from "../../engine/observe/observation.js";
import { desiredOf, stateOwnerOf } from "../../engine/plan/desired.js";
import { effectOf } from "../../engine/steps/kinds.js";
import { ofThisUnit } from "../../engine/steps/drop-ins.js";
import type { MarkMember } from "../../engine/steps/mark-member.js";

export interface AdoptRequest {
  /** What the operator typed, for the lock and the journal. */
  readonly command: string;
  /** Text of the cluster file, to which `quorate undo` returns after the first change. */
  readonly file: string;
  readonly listen?: Listener;
  readonly signal?: AbortSignal;
  /** Called when the plan is not refused, and again if the cluster has changed. Throws unless the operator agrees. */
  readonly consent: () => Promise<void>;
}

/**
 * @returns no report when the plan was refused; its problems say why
 * @throws QuorateError as apply does
 */
export async function adoptMembers(
  spec: Spec,
  world: World,
  taking: AdoptRequest,
): Promise<{ plan: Plan; report: Report | undefined }> {
  return planAgain(async () => {
    const surveyed = await survey(spec, world);
    const plan = acceptance(spec, surveyed);
    if (refused(plan)) return { plan, report: undefined };
    await taking.consent();
    const report = await apply({
      ...taking,
      ...{ spec, world, plan, versions: surveyed.versions, expected: expectationOf(surveyed, {}) },
      replan: async (observation) => acceptance(spec, { ...surveyed, observation }),
    });
    return { plan, report };
  });
}

/**
 * The plan that adopts a cluster: each host gets a member marker with its accepted state. No process is restarted.
 * Pure: the same survey gives the same plan. It is refused like any other plan, except that the units need not be
 * quorate's.
 */
export function acceptance(spec: Spec, surveyed: Survey): Plan {
  const usual = planOf({ ...surveyed, adopts: true });
  const steps = spec.members.flatMap((member): MarkMember | [] => {
    const facts = usual.before.members[member.name];
    const { fingerprint: process, dropIns = [] } = reachableHost(surveyed.observation, member.name)?.service ?? {};
    if (facts === undefined || process === undefined) return [];
    const replaced = dropIns.filter(ofThisUnit);
    const { config } = desiredOf(spec, member, surveyed.version, facts.arch);
    return {
      kind: "mark-member",
      member: member.name,
      state: member.paths.state,
      clusterId: usual.clusterId,
      mount: facts.mount,
      ...stateOwnerOf(spec),
      adopted: { process, config, unit: facts.unit, ...(replaced.length > 0 && { dropIns: replaced }) },
    };
  });
  const problems = [...usual.problems, ...notRead(spec, steps), ...otherCluster(surveyed, usual.clusterId)];
  const open = steps.filter((step) => !isNoted(step, usual.before));
  const after = open.reduce((facts, step) => effectOf(step, facts), usual.before);
  const stage = {
    title: "write a member marker on every host",
    steps: open,
    quorum: formatQuorum(quorum(after)),
  };
  return { ...usual, stages: open.length === 0 ? [] : [stage], after, problems };
}

function isNoted(step: MarkMember, facts: Facts): boolean {
  const now = facts.members[step.member];
  const after = effectOf(step, facts).members[step.member];
  return now?.marker === "yes" && now.adopted?.config === after?.adopted?.config && now.config === after?.config;
}

/** The member marker of another cluster is never overwritten. */
const otherCluster = ({ spec, observation }: Survey, clusterId: string): Problem[] =>
  spec.members.flatMap(({ name, paths }): Problem[] => {
    const marker = readMarker(reachableHost(observation, name)?.marker);
    if (marker === undefined || marker.clusterId === clusterId) return [];
    const message = `${paths.state} on the host of ${name} belongs to cluster ${marker.clusterId}`;
    return [{ code: "E_ADOPT_NAME", member: name, message, severity: "refuse" }];
  });

/** A problem for each member whose unit runs no process that can be adopted. */
const notRead = (spec: Spec, steps: readonly MarkMember[]): Problem[] =>
  spec.members
    .filter(({ name }) => !steps.some(({ member }) => member === name))
    .map(({ name, unit }) => ({
      code: "E_ADOPT_NONE",
      member: name,
      message: `unit ${unit} runs no etcd on its host that can be adopted`,
      severity: "refuse",
    }));
