/** Facts about what is on a host, whether a member is there or not. */
import type { Reachable } from "../../adapters/host/host.ts";
import { sharedPathsToObserve } from "../../cluster-file/shared-paths.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { silent, type MemberFacts } from "./facts.ts";
import { belongsToOtherCluster, isVacated, otherUsers } from "./leftovers.ts";
import { reachableHost, type Observation } from "./observation.ts";
import { dataFolders, releasePath, trustRoot } from "./question.ts";
import { sharedFacts } from "./shared-files.ts";

export const unknownHost = {
  arch: "",
  user: "unknown",
  directories: {},
  releases: {},
  trust: "unknown",
  unit: "unknown",
  enabled: "unknown",
  process: "unknown",
  config: "",
  data: "unknown",
  marker: "unknown",
} as const satisfies Partial<MemberFacts>;

export function directoriesOn(member: MemberSpec, host: Reachable): Record<string, string> {
  const shared = sharedPathsToObserve(member);
  const own = Object.entries(host.stats).filter(([path]) => !shared.includes(path));
  return Object.fromEntries(
    own.flatMap(([path, stat]) =>
      stat.kind === "dir" && !isVacated(member, host, path) ? [[path, `${stat.mode} ${stat.owner}:${stat.group}`]] : [],
    ),
  );
}

export function mountPointsOn(member: MemberSpec, { stats, disks }: Reachable): Pick<MemberFacts, "mountPoints"> {
  const mountPoints = dataFolders(member).filter((path) => {
    const { real = "/", mount } = disks[path] ?? {};
    return stats[path] !== undefined && real !== "/" && real === mount;
  });
  return mountPoints.length === 0 ? {} : { mountPoints };
}

export function releasesOf(member: MemberSpec, host: Reachable): MemberFacts["releases"] {
  const prefix = releasePath(member, "");
  return Object.fromEntries(
    Object.entries(host.releases)
      .filter(([path]) => path.startsWith(prefix))
      .map(([path, seal]) => [
        path.slice(prefix.length),
        seal === "damaged" || seal === "unchecked" ? seal : ("sealed" as const),
      ]),
  );
}

/**
 * Facts about what this cluster left in a place (a machine and its paths) that no member uses any more. The unit was
 * removed when the member left, so a process that runs there now belongs to another cluster.
 */
export function placeFacts(
  spec: Spec,
  observation: Observation,
  clusterId: string,
  place: MemberSpec,
): [string, MemberFacts][] {
  const host = reachableHost(observation, place.name);
  const nothing = {
    ...silent,
    isPlace: true,
    learner: false,
    peer: "unknown",
    listed: "absent",
    listedPeerUrl: "",
  } as const;
  if (host === undefined) return [[place.name, { membership: "former", reachable: "no", ...unknownHost, ...nothing }]];
  if (belongsToOtherCluster(host, clusterId)) return [];
  const hasData = host.data.kind === "empty" || host.data.kind === "member";
  const own = new Set([trustRoot(spec, place), place.paths.state, ...(hasData ? dataFolders(place) : [])]);
  const directories = Object.fromEntries(Object.entries(directoriesOn(place, host)).filter(([path]) => own.has(path)));
  const others = otherUsers(spec, observation, place);
  const releases = others.length > 0 ? {} : releasesOf(place, host);
  const marker = host.marker === undefined ? "no" : "yes";
  const { links } = sharedFacts(spec, place, host);
  if (marker === "no" && [directories, releases, links ?? {}].every((found) => Object.keys(found).length === 0))
    return [];
  return [
    [
      place.name,
      {
        ...{
          membership: "former",
          reachable: "yes",
          ...unknownHost,
          ...nothing,
          arch: host.arch,
          directories,
          releases,
          ...(links !== undefined && { links }),
        },
        ...{ trust: "none", unit: "absent", enabled: "no", process: "stopped", data: "absent", marker },
      },
    ],
  ];
}
