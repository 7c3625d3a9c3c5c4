/** Which of the containers that were found are the members of one cluster. Pure. */
import type { ContainerStart } from "./read-start.ts";
import type { SwarmTask } from "../../../cluster-file/swarm-task.ts";
import { initialMembers } from "../../../cluster-file/flags/initial-cluster.ts";

export interface ContainerCluster {
  /** That of its StatefulSet, its project, its stack or its first container. */
  readonly name: string;
  readonly starts: readonly [ContainerStart, ...ContainerStart[]];
}

export const containerName = ({ found: { place } }: ContainerStart): string =>
  place.kind === "pod" ? place.pod : place.container;

export const taskAt = ({ found: { place } }: ContainerStart): SwarmTask | undefined =>
  place.kind === "engine" ? place.task : undefined;

export function clustersOf(starts: readonly ContainerStart[]): ContainerCluster[] {
  let groups: ContainerStart[][] = [];
  for (const start of starts) {
    const related = groups.filter((group) => group.some((other) => areRelated(start, other)));
    groups = [...groups.filter((group) => !related.includes(group)), [...related.flat(), start]];
  }
  return groups.flatMap((group) => {
    const [first, ...rest] = withoutReplaced(group, starts).toSorted(byName);
    if (first === undefined) return [];
    const isWholeGroup = starts.every((other) => group.includes(other) || !haveSameGroup(first, other));
    const name = (isWholeGroup ? first.found.group : undefined) ?? containerName(first);
    return [{ name, starts: [first, ...rest] }];
  });
}

/** Without `initial-cluster`, settings do not show whether the containers of a Compose project are one cluster. */
export function undecidedProjects(clusters: readonly ContainerCluster[]): ContainerCluster[] {
  const firsts = clusters.map(({ starts }) => starts[0]);
  return firsts.flatMap((start): ContainerCluster[] => {
    const parts = clusters.filter(({ starts }) => haveSameGroup(starts[0], start));
    const { group: name } = start.found;
    if (name === undefined || parts.length < 2 || parts[0]?.starts[0] !== start) return [];
    const all = parts.flatMap(({ starts }) => starts).toSorted(byName);
    const haveOwnNames = new Set(all.map(({ settings }) => settings["name"])).size === all.length;
    const [first = start, ...rest] = all;
    return haveOwnNames && all.some(awaitsUnnamedPeers) ? [{ name, starts: [first, ...rest] }] : [];
  });
}

const awaitsUnnamedPeers = ({ settings }: ContainerStart): boolean =>
  "listen-peer-urls" in settings && !("initial-cluster" in settings);

const byName = (a: ContainerStart, b: ContainerStart): number =>
  containerName(a).localeCompare(containerName(b), "en", { numeric: true });

const haveSameGroup = ({ found: a }: ContainerStart, { found: b }: ContainerStart): boolean =>
  a.scope === b.scope && a.group === b.group;

/** Two projects on one machine may have the same URLs, each in its own network. */
function areRelated(a: ContainerStart, b: ContainerStart): boolean {
  if (a.found.place.kind === "pod") return haveSameGroup(a, b);
  if (a.found.scope === b.found.scope && a.found.group !== b.found.group) return false;
  const discovery = (one: ContainerStart): string | undefined =>
    one.settings["discovery-srv"] ?? one.settings["discovery"];
  return lists(a, b) || lists(b, a) || (discovery(a) !== undefined && discovery(a) === discovery(b));
}

function lists({ settings }: ContainerStart, other: ContainerStart): boolean {
  const urls = initialMembers(settings["initial-cluster"]).flatMap(({ peerUrls }) => peerUrls);
  const ofOther = other.settings["initial-advertise-peer-urls"]?.split(",") ?? [];
  return urls.length > 1 && ofOther.some((url) => urls.includes(url));
}

/** Of containers for the same member, the one that runs counts, or else the newest. @param order the newest first */
function withoutReplaced(group: readonly ContainerStart[], order: readonly ContainerStart[]): ContainerStart[] {
  const memberOf = (start: ContainerStart): string => start.settings["name"] ?? containerName(start);
  if (group.some(({ found }) => found.place.kind === "pod")) return [...group];
  const best = order.filter((one) => group.includes(one)).toSorted((a, b) => +b.found.isRunning - +a.found.isRunning);
  return best.filter((start) => best.find((other) => memberOf(other) === memberOf(start)) === start);
}
