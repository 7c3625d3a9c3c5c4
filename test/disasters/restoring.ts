/** What the disasters that end with a restore share. */
import type { Cluster } from "../harness/cluster.ts";
import type { OwnUnits } from "../harness/drivers/own-units.ts";

/** Take a backup, and wait for writes that it does not have. @returns the revision that quorate promises */
export async function backUp(cluster: Cluster<OwnUnits>): Promise<string> {
  const { stdout } = await cluster.must("backup");
  await cluster.place.clients.write();
  return /revision (\d+)/.exec(stdout)?.[1] ?? "0";
}

/** The process of etcd on each host; "0" where none runs. */
export const pids = ({ place: { lab } }: Cluster<OwnUnits>): Promise<string[]> =>
  Promise.all(lab.hosts.map(async (host) => (await host.must("systemctl show -P MainPID etcd")).trim()));

/** How often the first host's data was moved aside. */
export const keptData = async ({ place: { lab } }: Cluster<OwnUnits>): Promise<number> =>
  Number((await lab.host("etcd-host0").exec("ls /var/lib | grep -c aside-restore")).stdout);
