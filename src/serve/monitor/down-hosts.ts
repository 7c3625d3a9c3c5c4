/** What a person may change on the host of a member that is down, which the members' answers do not show. Pure. */
import type { Spec } from "../../cluster-file/spec.ts";
import { disksOn } from "../../engine/observe/disk-room.ts";
import type { Clues } from "../../jobs/watch/api.ts";

/**
 * @returns a text that changes with these hosts; undefined when etcd runs on all, and while a run holds the lock,
 * since its stops are intended
 */
export function downHostsIn({ members }: Spec, { hosts }: Pick<Clues, "hosts">): string | undefined {
  if (Object.values(hosts).some((host) => host.reach === "reachable" && host.lock !== undefined)) return undefined;
  const down = members.flatMap(({ name, paths }) => {
    const host = hosts[name];
    if (host === undefined) return [];
    if (host.reach === "unreachable") return [{ name }];
    if (host.service.state === "running") return [];
    // Times, sizes and the state of the unit change by themselves in a crash loop, so they are left out.
    const { data, dataOwners, deniedPath, texts, digests, service } = host;
    const { installed, enabled, needsReload, dropIns } = service;
    return [
      {
        name,
        files: { data, dataOwners, deniedPath, texts, digests },
        modes: Object.entries(host.stats).map(([path, { owner, group, mode }]) => [path, owner, group, mode]),
        unit: { installed, enabled, needsReload, dropIns },
        disks: disksOn(host, paths).map(({ state }) => state),
        takenPorts: host.listeners.map(({ port }) => port),
      },
    ];
  });
  return down.length === 0 ? undefined : JSON.stringify(down);
}
