/** What is to be examined of a member that was found on a host. Pure. */
import type { ContainerFact, Reachable } from "../../../adapters/host/host.ts";
import type { ServedEvidence } from "../../../engine/diagnosis/evidence/api-evidence.ts";
import { described } from "../../../engine/diagnosis/evidence/certificates.ts";
import type { Peer } from "../../../engine/observe/peer-routes.ts";
import { dataPlaceOf, nameOf, type DiscoveredMember } from "../../connect/discovery/discovered-member.ts";
import type { FoundMember } from "../../connect/discovery/find-member.ts";
import { logSourceOf } from "../../connect/discovery/log-source.ts";
import { anchorsOf, leafOf, roles } from "../../connect/discovery/member-certificates.ts";
import type { HostSubject } from "./host-subject.ts";

export function subjectOfFound({ member, observed }: FoundMember, peers: readonly Peer[]): HostSubject {
  const name = nameOf(member);
  const place = dataPlaceOf(member);
  // The main process of a unit with a container is the engine's.
  const isMain = member.supervisor.kind === "unit" && member.container === undefined;
  const pid = member.process?.pid ?? (isMain ? observed.service.pid : undefined);
  // The observation knew only a unit's process as the member's own.
  const others = observed.dataUsers?.filter((user) => user.pid !== pid) ?? [];
  const { dataUsers: _all, ...rest } = observed;
  return {
    name,
    observed: others.length === 0 ? rest : { ...rest, dataUsers: others },
    pid,
    ...supervisionOf(member, observed, pid),
    logSource: logSourceOf(member),
    flags: Object.keys(member.flags).length === 0 ? undefined : member.flags,
    lacksFlags: member.lacksFlags === true,
    place,
    version: member.container && member.nextVersion,
    peers: peers.filter((peer) => peer.name !== name),
  };
}

type Supervision = Pick<HostSubject, "supervisor" | "limits" | "definitions">;

function supervisionOf({ supervisor, container }: DiscoveredMember, observed: Reachable, pid = 0): Supervision {
  if (supervisor.kind === "unit") {
    const { name: unit, fact } = supervisor;
    const user = container === undefined && fact.user ? [fact.user, fact.group].filter(Boolean).join(":") : undefined;
    return {
      supervisor: { kind: "systemd", unit, user, state: observed.service.state, restarts: observed.service.restarts },
      definitions: [fact.path, ...fact.dropIns],
    };
  }
  if (supervisor.kind === "static-pod")
    return { supervisor: { kind: "kubelet", state: pid > 0 ? "running" : "unknown" } };
  if (supervisor.kind === "container" && supervisor.fact !== undefined)
    return containerSupervision(supervisor.fact, pid);
  return { supervisor: undefined };
}

function containerSupervision(container: ContainerFact, pid: number): Supervision {
  const { id, restarts, hasFailed, wasOutOfMemory, memoryLimitBytes: memoryBytes } = container;
  const ended = hasFailed ? "failed" : "stopped";
  return {
    supervisor: { kind: "container", state: pid > 0 ? "running" : ended, restarts },
    limits: { controlGroup: `container ${id.slice(0, 12)}`, memoryBytes, outOfMemoryKills: Number(wasOutOfMemory) },
  };
}

/** @returns undefined when it has no certificate files */
export function certificatesOfFound(member: DiscoveredMember): ServedEvidence | undefined {
  const [client, peer] = roles.map((role) => leafOf(member, role));
  if (client === undefined && peer === undefined) return undefined;
  const anchors = new Map(roles.flatMap((role) => anchorsOf(member, role)).map((ca) => [ca.fingerprint256, ca]));
  return {
    client: client && described(client),
    peer: peer && described(peer),
    authorities: [...anchors.values()].map(described),
  };
}
