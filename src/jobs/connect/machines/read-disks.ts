/** Reads the disks of members that were found on hosts, for jobs that otherwise ask only their API. Changes nothing. */
import type { HostQuestion } from "../../../adapters/host/host.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { MachineMember } from "../../../cluster-file/machines.ts";
import { disksOn } from "../../../engine/observe/disk-room.ts";
import type { DisksByMember } from "../../../engine/observe/member-disk.ts";
import { openBareHost } from "../../../world/open-hosts.ts";
import type { ClusterOptions } from "../context.ts";

/** Never rejects because of a host: its disks then stay unknown. */
export async function readDisks(
  { machines }: Connection,
  { sudoPassword }: Pick<ClusterOptions, "sudoPassword">,
): Promise<DisksByMember> {
  const entries = await Promise.all(
    (machines?.members ?? []).map(async (member) => {
      const host = openBareHost(member.name, member.place.machine, sudoPassword);
      const observed = await host.observe(questionAboutDisks(member)).finally(() => host.close());
      const disks = observed.reach === "reachable" ? disksOn(observed, member) : [];
      return disks.length === 0 ? [] : [[member.name, disks] as const];
    }),
  );
  return Object.fromEntries(entries.flat());
}

const questionAboutDisks = ({ unit = "etcd", user, data, walDir, state }: MachineMember): HostQuestion => ({
  service: { kind: "systemd", unit, unitPath: `/etc/systemd/system/${unit}.service` },
  user,
  texts: [],
  stats: [],
  digests: [],
  releases: [],
  data,
  wal: walDir,
  state,
  ports: [],
});
