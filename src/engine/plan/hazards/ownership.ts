/** quorate changes a host only where the member is its own, or where nothing is. `hazards` applies this to every goal. */
import { basename } from "node:path";
import { everyone, type MemberSpec } from "../../../cluster-file/spec.ts";
import {
  adviceWord,
  again,
  byHand,
  joined,
  quorate,
  repeating,
  withBlank,
  withFile,
  withoutCluster,
  withoutFile,
} from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { adviceOf } from "../../../base/errors/advised.ts";
import { markerPath, type DataUser, type Reachable } from "../../../adapters/host/host.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { isInPlace } from "../../observe/in-place.ts";
import { markerText, readMarker } from "../../observe/member-marker.ts";
import { reachableHost } from "../../observe/observation.ts";
import { otherClusterAt, type OtherCluster } from "../../observe/other-cluster.ts";
import { hasFiles, ownershipOf, podOnPorts, type Ownership } from "../../observe/ownership.ts";
import type { GoalKind } from "../goals/goal.ts";
import type { HazardContext } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";
import { isGivenUp } from "../rules/remove-members.ts";
import { supervisorOf } from "../../../adapters/host/places/supervisors.ts";

/** One member on its host, and the goal that is to change it. */
interface Place {
  readonly context: HazardContext;
  readonly goal: GoalKind;
  readonly member: MemberSpec;
  readonly host: Reachable;
  readonly owner: Ownership;
}

/** Members that something else runs, or that nothing shows to be quorate's. */
export function ownershipHazards(context: HazardContext, goal: GoalKind): Problem[] {
  return placesOf(context, goal).flatMap((place) => refusalAt(place) ?? []);
}

/**
 * Files of another cluster, or of no etcd at all. Most goals report these themselves, with their own option to move the
 * files aside. Where none has, or only in part, this keeps a unit from being installed on them.
 */
export function otherFilesHazards(context: HazardContext, goal: GoalKind, reported: readonly Problem[]): Problem[] {
  if (goal.stopsMembers === true || goal.fences === true) return [];
  const isRefused = reported.some(({ severity }) => severity === "refuse");
  if (isRefused) return [];
  return placesOf(context, goal).flatMap(({ member: { name, paths } }): Problem[] => {
    const { occupied, data } = context.facts.members[name] ?? {};
    if (occupied !== true || data !== "foreign" || context.moveAside.includes(name)) return [];
    const found = reported.find(({ code, member }) => code === "E_DATA_FOREIGN" && member === name);
    if (found !== undefined) return [{ ...found, severity: "refuse" }];
    const message = `what is in ${paths.data} on the host of ${name} does not belong to this cluster`;
    const advice = adviceFor(
      context.spec,
      byHand`check what it is`,
      withFile(byHand`${quorate("up", "--move-aside", name)} renames the data`),
      withoutFile(repeating`move it away, and run the same command again`),
    );
    return [refuse("E_DATA_FOREIGN", name, message, advice)];
  });
}

/** The host of a former member may have been given to others; it matters while it has this cluster's data. */
function placesOf(context: HazardContext, goal: GoalKind): Place[] {
  const { spec, observation, facts } = context;
  return everyone(spec).flatMap((member): Place[] => {
    const host = reachableHost(observation, member.name);
    if (host === undefined || facts.members[member.name]?.reachable !== "yes") return [];
    if (!spec.members.includes(member) && !hasClustersData(context, host)) return [];
    return [{ context, goal, member, host, owner: ownershipOf(spec, member, host) }];
  });
}

function refusalAt(place: Place): Problem | undefined {
  const { context, goal, member, owner } = place;
  // Such a goal leaves the hosts of other clusters alone, and reports them.
  if (goal.stopsMembers === true && context.facts.members[member.name]?.occupied === true) return undefined;
  const other = otherClusterIn(place);
  if (other !== undefined) return otherClusterRefusal(place, other);
  if (owner.by === "static-pod") return podRefusal(place, owner.manifest, owner.user);
  if (owner.by === "process") return processRefusal(place, owner.user);
  if (owner.by === "unit" && !mayUseUnit(place, owner.runs)) return unitRefusal(place, owner.runs);
  if (owner.by === "unknown" && !mayUseData(place)) return dataRefusal(place);
  return goal.stopsMembers === true ? undefined : portRefusal(place);
}

/** No option gives a member the place of another cluster. An adoption takes that cluster over, and displaces nothing. */
function otherClusterIn(place: Place): OtherCluster | undefined {
  const { context, member, host } = place;
  if (context.adopts === true || isInRestore(place) || isInPlace(host)) return undefined;
  return hasClustersData(context, host) && isManaged(context) ? undefined : otherClusterAt(context.spec, member, host);
}

function otherClusterRefusal(place: Place, { name: other, has }: OtherCluster): Problem {
  const { name, unit, paths } = place.member;
  const what = has === "unit" ? `unit ${unit}` : `the data in ${paths.data}`;
  return foreign(
    place,
    `${what} on the host of ${name} belongs to quorate's cluster ${other}, not to ${place.context.spec.name}`,
    byHand`if this file describes ${other}, write \`name: ${other}\`. A second cluster needs other hosts, or its own \`service.unit\`, \`paths.data\` and ports`,
  );
}

/** Whether a unit that quorate did not write is the member's all the same, or may be replaced. */
function mayUseUnit(place: Place, runs: boolean): boolean {
  const { context, goal, member, host } = place;
  if (context.adopts === true || isInRestore(place)) return true;
  if (goal.clearsHosts === true) return false;
  if (hasClustersData(context, host) && isManaged(context)) return true;
  if (runs) return false;
  if (context.moveAside.includes(member.name)) return true;
  // An adopted member that has lost its marker with its data still has the unit that it was built with.
  return !hasFiles(host) && isGivenUp(context.request, member.name) && isManaged(context);
}

/** This cluster's data may have outlived the rest of its host. Other files are for `otherFilesHazards`. */
function mayUseData(place: Place): boolean {
  const { context, member, host } = place;
  if (!hasClustersData(context, host) || isManaged(context) || isInRestore(place)) return true;
  return context.moveAside.includes(member.name);
}

/** A restore that has put something on the host has passed this check before. */
function isInRestore({ context, goal, member }: Place): boolean {
  const { restore, staged } = context.facts.members[member.name] ?? {};
  return restore !== undefined || (staged !== undefined && goal.fences === true);
}

/** For a restore, `clusterId` is that of the new cluster, and `formed` that of the present one. */
const clusterIdsOf = ({ clusterId, facts }: HazardContext): string[] => [clusterId, facts.formed];

const hasClustersData = (context: HazardContext, { data }: Reachable): boolean =>
  data.kind === "member" && clusterIdsOf(context).includes(data.clusterId);

/** Whether quorate made or adopted the cluster, according to the operator's records or the marker on any host. */
function isManaged(context: HazardContext): boolean {
  const { spec, observation, recordedClusterId } = context;
  const marked = everyone(spec).map(({ name }) => readMarker(reachableHost(observation, name)?.marker)?.clusterId);
  return [recordedClusterId, ...marked].some((id) => id !== undefined && clusterIdsOf(context).includes(id));
}

const foreign = ({ member, context }: Place, message: string, ...remedies: readonly Remedy[]): Problem =>
  refuse("E_FOREIGN_ETCD", member.name, message, adviceOf(adviceFor(context.spec, ...remedies)));

function podRefusal(place: Place, manifest: string, user: DataUser | undefined): Problem {
  const { name, paths } = place.member;
  const process = user === undefined ? "kubelet restarts it whenever it exits" : `process ${user.pid}`;
  const message = `the static pod ${manifest} on the host of ${name} runs etcd on ${paths.data} (${process})`;
  const rival = place.host.service.enabled
    ? `, and run \`${supervisorOf(place.context.spec).advice.keepStopped(place.member)}\` there, since that unit competes with the pod`
    : "";
  const leave = byHand`leave this member to the tool that wrote the pod, such as kubeadm${rival}. If you want to stop the pod, ${endPod(manifest)}`;
  return foreign(place, message, leave, again);
}

const endPod = (manifest: string): string =>
  `run \`mv ${adviceWord(manifest)} ${adviceWord(`/root/${basename(manifest)}`)}\` there, wait for its etcd to end`;

function portRefusal(place: Place): Problem | undefined {
  const { member, host } = place;
  const pod = podOnPorts(member, host);
  if (pod === undefined) return undefined;
  const message = `the static pod ${pod.manifest} on the host of ${member.name} runs another etcd at ${pod.url}`;
  return foreign(
    place,
    message,
    byHand`give ${member.name} other ports. If you want to stop the pod, ${endPod(pod.manifest)}`,
    again,
  );
}

function processRefusal(place: Place, { pid, controlGroup }: DataUser): Problem {
  const { name, paths, unit: ownUnit, host } = place.member;
  const seen = `process ${pid} on the host of ${name} runs etcd on ${paths.data}`;
  if (host.kind === "local")
    return foreign(
      place,
      `${seen}, and quorate has no record of it`,
      repeating`run \`kill ${adviceWord(String(pid))}\`, and the same command again`,
    );
  const unit = /^\/system\.slice\/(?:[^/]+\.slice\/)*([^/]+)\.service$/.exec(controlGroup)?.[1];
  const message = `${seen}, outside of unit ${ownUnit} (control group ${controlGroup || "unknown"})`;
  const end =
    unit === undefined
      ? "stop it with the program that started it"
      : `\`systemctl status ${adviceWord(String(pid))}\` there shows what started it; stop that for good`;
  return foreign(
    place,
    message,
    byHand`check the host and \`paths.data\` in the cluster file. If that etcd is to end, ${end}`,
  );
}

function unitRefusal(place: Place, runs: boolean): Problem {
  const { context, goal, member, host } = place;
  const { name, unit, paths } = member;
  const message = `unit ${unit} ${runs ? "runs" : "exists"} on the host of ${name}; quorate did not write it, and ${paths.state} has no record that it is a member of this cluster`;
  if (hasClustersData(context, host)) {
    if (isManaged(context))
      return foreign(place, message, byHand`if it is this cluster's member, ${writeMarker(context, member)}`, again);
    const verb = withBlank(withoutCluster("-f", "NEW.yaml", "adopt", member.address, "--name", context.spec.name));
    const adopt = byHand`adopt the cluster with ${verb} and its options for the login and the certificates`;
    if (runs) return foreign(place, message, adopt);
    const ifDown = byHand`if it cannot start, ${writeMarker(context, member)}`;
    return foreign(place, message, byHand`start it`, joined(" and ", adopt), joined("; ", ifDown), again);
  }
  const option = goal.goal === "recovered" && !hasFiles(host) ? "--replace-data" : "--move-aside";
  // Without the option, `up` is no command for a program to run.
  const replace =
    goal.fences === true
      ? repeating`the same command with ${option} ${adviceWord(name)}`
      : byHand`${withBlank(quorate("up"))} with ${option} ${adviceWord(name)}`;
  const stop = byHand`check the host and \`service.unit\` in the cluster file. To replace that unit, run \`${supervisorOf(context.spec).advice.stop(member)}\` there`;
  return foreign(place, message, stop, joined(", and ", replace));
}

function dataRefusal(place: Place): Problem {
  const { name, paths } = place.member;
  const message = `${paths.data} on the host of ${name} has etcd's data, and no member marker, unit or record shows that it is quorate's`;
  return foreign(
    place,
    message,
    byHand`if nothing else starts etcd on it, ${writeMarker(place.context, place.member)}`,
    again,
  );
}

/** The advice for a member that the operator knows to be quorate's. */
export function writeMarker(context: HazardContext, member: MemberSpec): string {
  const { state } = member.paths;
  const data = reachableHost(context.observation, member.name)?.data;
  const clusterId = data?.kind === "member" ? data.clusterId : context.clusterId;
  const text = markerText({ member: member.name, clusterId }).trim();
  const command = `mkdir -p ${adviceWord(state)} && echo ${adviceWord(text)} > ${adviceWord(markerPath(state))}`;
  return `write the marker with \`${command}\` as root on its host`;
}
