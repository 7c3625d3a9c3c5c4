/**
 * Adopt the cluster as it is: observe it through the file that describes it, and write a member marker on every host.
 */
import { apply, type Report } from "../../engine/apply/apply.ts";
import type { Listener } from "../../engine/apply/events.ts";
import { refused, type Plan, type Problem } from "../../engine/plan/plan.ts";
import type { Reachable } from "../../adapters/host/host.ts";
import type { Formed } from "../../adapters/records/ledger.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import type { Expectation } from "../../engine/conformance/expectation.ts";
import { plannedClusterId } from "../../engine/observe/facts-of.ts";
import { configIn } from "../../engine/observe/unit-command.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import { expectationOf, survey, planOf, type Survey } from "../run/survey/survey.ts";
import type { World } from "../../world/world.ts";
import { planAgain } from "../run/plan-again.ts";
import { quorum, formatQuorum } from "../../engine/observe/quorum.ts";
import type { Facts } from "../../engine/observe/facts.ts";
import { anyProcess, readMarker } from "../../engine/observe/member-marker.ts";
import { reachableHost } from "../../engine/observe/observation.ts";
import { desiredOf, stateOwnerOf } from "../../engine/plan/desired.ts";
import { effectOf } from "../../engine/steps/kinds.ts";
import { ofThisUnit } from "../../engine/steps/drop-ins.ts";
import type { MarkMember } from "../../engine/steps/mark-member.ts";

export interface AdoptRequest {
  /** What the operator typed, for the lock and the journal. */
  readonly command: string;
  /** Text of the cluster file, to which `quorate undo` returns after the first change. */
  readonly file: string;
  /** The version that the members' units start; needed only if none serves and the cluster file names none. */
  readonly version?: string | undefined;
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
  // Members that are down have not made quorate issue its client certificate, without which `recover` refuses.
  await world.authority.client();
  return planAgain(async () => {
    // The file names no version that can lose data, and there may be no member that reports it.
    const found = await survey(
      { ...spec, etcd: { ...spec.etcd, version: spec.etcd.version ?? taking.version } },
      world,
    );
    const surveyed = { ...found, spec: { ...found.spec, etcd: spec.etcd } };
    const plan = acceptance(spec, surveyed);
    if (refused(plan)) return { plan, report: undefined };
    await taking.consent();
    const report = await apply({
      ...taking,
      spec,
      world,
      plan,
      versions: surveyed.versions,
      expected: { ...expectationOf(surveyed, {}), ...(isBroken(surveyed) && onlyMarkers(spec, plan)) },
      replan: async (observation) => acceptance(spec, { ...surveyed, observation }),
    });
    return { plan, report };
  });
}

/**
 * Whether a member or its host is down, there is no leader, or an alarm is raised. The pods of kubeadm are taken as
 * they are in any case.
 */
const isBroken = ({ spec, observation }: Survey): boolean =>
  platformKeeps(spec, "settings") ||
  spec.members.some(({ name }) => {
    const endpoint = observation.etcd[name];
    if (endpoint?.state !== "serving" || reachableHost(observation, name) === undefined) return true;
    return endpoint.status.leaderId === "0" || endpoint.alarms === "unknown" || endpoint.alarms.length > 0;
  });

/** A broken cluster stays broken, so the end of the run is not compared with the cluster file. */
const onlyMarkers = ({ members }: Spec, { clusterId, before }: Plan): Pick<Expectation, "clusterId" | "marked"> => ({
  clusterId,
  marked: members.map(({ name }) => name).filter((name) => before.members[name]?.reachable === "yes"),
});

/**
 * The plan that adopts a cluster: each host gets a member marker with its accepted state. No process is restarted.
 * Pure: the same survey gives the same plan. It is refused like any other plan, except that the units need not be
 * quorate's. What keeps a broken cluster from running is left to the plan that repairs it.
 */
export function acceptance(spec: Spec, surveyed: Survey): Plan {
  const broken = isBroken(surveyed);
  const usual = planOf({ ...surveyed, adopts: true, ...(broken && { formed: formedOf(surveyed) }) });
  const there = spec.members.filter(({ name }) => !broken || reachableHost(surveyed.observation, name) !== undefined);
  const steps = there.flatMap((member): MarkMember | [] => {
    const facts = usual.before.members[member.name];
    const host = reachableHost(surveyed.observation, member.name);
    if (facts === undefined || host === undefined) return [];
    const marker = {
      kind: "mark-member",
      member: member.name,
      state: member.paths.state,
      clusterId: usual.clusterId,
      mount: facts.mount,
      ...stateOwnerOf(spec),
    } as const;
    if (platformKeeps(spec, "settings")) return { ...marker, asItIs: true };
    const process = facts.serving === "yes" ? host.service.fingerprint : anyProcessOf(member, host);
    if (process === undefined) return [];
    const replaced = (host.service.dropIns ?? []).filter(ofThisUnit);
    const { config } = desiredOf(spec, member, surveyed.version, facts.arch);
    return {
      ...marker,
      adopted: { process, config, unit: facts.unit, ...(replaced.length > 0 && { dropIns: replaced }) },
    };
  });
  const problems = [
    ...usual.problems.filter((problem) => !broken || concernsMarkers(problem)),
    ...notRead(there, steps),
    ...otherCluster(surveyed, usual.clusterId),
  ];
  const open = steps.filter((step) => !isNoted(step, usual.before));
  const after = open.reduce((facts, step) => effectOf(step, facts), usual.before);
  const stage = {
    title: "record on every host that its member is adopted",
    steps: open,
    quorum: formatQuorum(quorum(after)),
  };
  return { ...usual, stages: open.length === 0 ? [] : [stage], after, problems };
}

/** The cluster ID on the disks. Without any data, it is the one that etcd derives from the members and the token. */
function formedOf({ spec, observation }: Survey): Formed {
  const [onDisk] = spec.members
    .flatMap(({ name }) => reachableHost(observation, name) ?? [])
    // Younger data may be what kubelet has started on an emptied folder.
    .toSorted((a, b) => (a.node?.dataSince ?? 0) - (b.node?.dataSince ?? 0))
    .flatMap(({ data }) => (data.kind === "member" ? [data.clusterId] : []));
  return { clusterId: onDisk ?? plannedClusterId(spec), at: new Date(observation.at).toISOString() };
}

/** @returns undefined when the member has no unit, or one that quorate wrote */
const anyProcessOf = ({ paths }: MemberSpec, { service, texts }: Reachable): string | undefined =>
  service.installed && configIn(texts[paths.unit] ?? "") === undefined ? anyProcess : undefined;

/** Something else runs the member, or a restore or a recovery is under way. */
const concernsMarkers = ({ code, severity }: Problem): boolean =>
  severity === "refuse" && (code === "E_FOREIGN_ETCD" || code === "E_UNFINISHED");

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
const notRead = (members: readonly MemberSpec[], steps: readonly MarkMember[]): Problem[] =>
  members
    .filter(({ name }) => !steps.some(({ member }) => member === name))
    .map(({ name, unit }) => ({
      code: "E_ADOPT_NONE",
      member: name,
      message: `unit ${unit} runs no etcd on its host that can be adopted`,
      severity: "refuse",
    }));
