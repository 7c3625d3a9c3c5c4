/** What a destroyed cluster must not leave on any host that was ever used: processes and files. */
import type { HostObservation, Reachable } from "../../adapters/host/host.ts";
import { belongsToOtherCluster, isOccupied, isVacated, otherUsers, supersededDropIns } from "../observe/leftovers.ts";
import { type Observation, servingIn, reachableHost } from "../observe/observation.ts";
import { currentLink, trustRoot } from "../observe/question.ts";
import { ownLinks } from "../observe/shared-files.ts";
import { everyPlace, type MemberSpec, type Spec } from "../../cluster-file/spec.ts";
import { deviates, notSeen, transient, type Deviation } from "./deviation.ts";
import type { Evidence, Expectation, UnexpectedMember } from "./expectation.ts";

/** Files that are left. Unreachable hosts are reported by `processDeviations`. */
export function remainderDeviations(expected: Expectation, { observation }: Evidence): Deviation[] {
  const { spec, clusterId } = expected;
  return everyPlace(spec).flatMap((member) => {
    const host = observation.hosts[member.name];
    if (isLeftAlone(expected, member, host)) return [];
    const left = host?.reach === "reachable" ? remainders(spec, member, host, { observation, clusterId }) : [];
    return left.length === 0 ? [] : [deviates(member.name, "nothing of it on its host", left.join(", "))];
  });
}

function remainders(
  spec: Spec,
  member: MemberSpec,
  host: Reachable,
  { observation, clusterId }: { observation: Observation; clusterId: string | undefined },
): string[] {
  const { data, wal, unit, state } = member.paths;
  // Binaries that other programs start from are kept, and the plan reports them.
  const binaries =
    otherUsers(spec, observation, member).length > 0 ? [] : [currentLink(member), ...Object.keys(host.releases)];
  const isLeft = spec.places?.includes(member) === true;
  if (isLeft && belongsToOtherCluster(host, clusterId)) return [];
  const isOurs = !isLeft || host.data.kind === "member";
  const folders = [...(isOurs ? [data, ...(wal === undefined ? [] : [wal])] : []), trustRoot(spec, member)];
  return [
    ...(isLeft || host.texts[unit] === undefined ? [] : [unit]),
    ...host.moved.filter((path) => path.startsWith(`${unit}.d/`) && !supersededDropIns(host).includes(path)),
    ...folders.filter((path) => host.stats[path] !== undefined && !isVacated(member, host, path)),
    ...binaries.filter((path) => host.stats[path] !== undefined || host.releases[path] !== undefined),
    ...Object.keys(ownLinks(spec, member, host)),
    ...(host.marker === undefined ? [] : [`${state}/member.json`]),
  ];
}

/** The operator says that nothing of this cluster is there, and the host cannot be reached, or shows no sign of it. */
const isLeftAlone = ({ givenUp = [], clusterId }: Expectation, member: MemberSpec, host?: HostObservation): boolean =>
  givenUp.includes(member.name) &&
  (host?.reach !== "reachable" || isOccupied(member, host, clusterId, clusterId !== undefined));

/** Processes that are left, of present and former members. */
export function processDeviations(expected: Expectation, { observation, unexpectedMembers }: Evidence): Deviation[] {
  const { spec, givenUp = [] } = expected;
  const known = everyPlace(spec).flatMap((member): Deviation[] => {
    const { name } = member;
    const host = observation.hosts[name];
    if (isLeftAlone(expected, member, host)) return [];
    if (host?.reach !== "reachable")
      return observation.etcd[name]?.state === "serving"
        ? [deviates(name, "no process", "it serves, and its host cannot be reached")]
        : [notSeen(name, "no process", "its host cannot be reached")];
    // At a place that no member uses any more, a process belongs to another cluster.
    if (spec.places?.some((place) => place.name === name) === true) return [];
    if (host.service.state !== "stopped") return [transient(deviates(name, "no process", host.service.state))];
    return observation.etcd[name]?.state === "serving"
      ? [transient(deviates(name, "no process", "another process serves at its address"))]
      : [];
  });
  const isGivenUp = ({ peerUrl, endpoint }: UnexpectedMember): boolean =>
    endpoint?.state !== "serving" && givenUp.some((name) => name.endsWith(`@${peerUrl.replace(/^https?:\/\//, "")}`));
  return [...known, ...unexpectedMembers.filter((one) => !isGivenUp(one)).map(unexpectedDeviation)];
}

function unexpectedDeviation({ name, peerUrl, endpoint }: Evidence["unexpectedMembers"][number]): Deviation {
  const where = `it is known from the cluster's list alone (${peerUrl}), and its host is not in the file`;
  return endpoint?.state === "serving"
    ? deviates(name, "no process", `it serves; ${where}`)
    : notSeen(name, "no process", where);
}

/** What is left on hosts of former members. Ignores unreachable hosts: the plan warns of them (E_FORMER_AWAY) until the operator gives them up. */
export function formerDeviations(
  spec: Spec,
  observation: Observation,
  { held = [], required = [], leftAlone = [] }: Pick<Expectation, "held" | "required" | "leftAlone"> = {},
): Deviation[] {
  const clusterIds = new Set(servingIn(observation.etcd).map(({ status }) => status.clusterId));
  return spec.former.flatMap((member): Deviation[] => {
    const host = observation.hosts[member.name];
    if (held.includes(member.peer.url)) return [];
    if (host?.reach !== "reachable" || isInUse(spec, observation, member, host)) return [];
    const { data, service } = host;
    if (data.kind === "member" && !clusterIds.has(data.clusterId)) return [];
    const ofProcess =
      service.state === "stopped" ? [] : [deviates(member.name, "no process of a former member", service.state)];
    if (leftAlone.includes(member.name)) return ofProcess;
    return [
      ...ofProcess,
      ...(data.kind === "member" ? [deviates(member.name, `no data at ${member.paths.data}`, "data")] : []),
      ...(host.stats[trustRoot(spec, member)] === undefined
        ? []
        : [deviates(member.name, `no keys at ${trustRoot(spec, member)}`, "a directory")]),
      ...(data.kind === "absent" && host.texts[member.paths.unit] !== undefined && !required.includes(member.name)
        ? [deviates(member.name, `no unit at ${member.paths.unit}`, "a unit")]
        : []),
    ];
  });
}

/** A desired member has the same unit or the same data on the same machine, under another name or address. */
const isInUse = (spec: Spec, observation: Observation, { paths }: MemberSpec, { machineId }: Reachable): boolean =>
  spec.members.some(
    (other) =>
      reachableHost(observation, other.name)?.machineId === machineId &&
      (other.paths.data === paths.data || other.paths.unit === paths.unit),
  );
