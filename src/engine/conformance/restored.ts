/** After a restore: the members, and what a reboot would start, are the new cluster at a revision that is high enough. */
import { readMarker } from "../observe/member-marker.ts";
import { reachableHost } from "../observe/observation.ts";
import { deviates, notSeen, type Deviation } from "./deviation.ts";
import type { Evidence, Expectation } from "./expectation.ts";
import { serviceDeviations } from "./members-serve.ts";

export function restoreDeviations({ spec, restored }: Expectation, { observation }: Evidence): Deviation[] {
  if (restored === undefined) return [notSeen(undefined, "a restored cluster", "no restore was named")];
  return spec.members.flatMap(({ name }) => {
    const [host, endpoint] = [reachableHost(observation, name), observation.etcd[name]];
    const status = endpoint?.state === "serving" ? endpoint.status : undefined;
    // Other checks report a host or a member that does not answer.
    const ids = {
      "a process": status?.clusterId,
      data: host && (host.data.kind === "member" ? host.data.clusterId : "none"),
      "a member marker": host && (readMarker(host.marker)?.clusterId ?? "none"),
    };
    const others = Object.entries(ids).flatMap(([what, id = restored.clusterId]) =>
      id === restored.clusterId ? [] : [deviates(name, `${what} of cluster ${restored.clusterId}`, id)],
    );
    return status === undefined || status.revision >= BigInt(restored.bumpedTo)
      ? others
      : [...others, deviates(name, `revision ${restored.bumpedTo} or later`, `${status.revision}`)];
  });
}

/** After a restore was undone: the members have their old data, and those that served before serve again. */
export function undoDeviations({ spec, restored }: Expectation, { observation }: Evidence): Deviation[] {
  const { clusterId, undoing } = restored ?? {};
  if (undoing === undefined) return [notSeen(undefined, "the cluster of before a restore", "no restore was named")];
  const expected = `data of cluster ${clusterId}`;
  const data = Object.entries(undoing).flatMap(([name, { served }]) => {
    const found = reachableHost(observation, name)?.data;
    if (found === undefined) return [notSeen(name, expected, "its host cannot be reached")];
    const id = found.kind === "member" ? found.clusterId : "none";
    return id === clusterId || !served ? [] : [deviates(name, expected, id)];
  });
  const members = spec.members.filter(({ name }) => undoing[name]?.served === true);
  return [...data, ...serviceDeviations({ ...spec, members }, observation)];
}
