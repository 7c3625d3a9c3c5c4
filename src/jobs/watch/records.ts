/** What `quorate serve` reads of the runs and rehearsals of a cluster, whoever has made them. */
import { lockingRuns } from "../../adapters/records/folder-lock.ts";
import type { RunEvent } from "../../engine/apply/events.ts";
import { parseJournal } from "../../engine/apply/journal.ts";
import { readJournals } from "../run/journals.ts";
import { lastRehearsals } from "../run/last-rehearsals.ts";
import { lockHolders } from "../run/locking.ts";
import type { OpenCluster } from "./open-cluster.ts";

export async function runsWithLock({ hosts, world }: OpenCluster): Promise<string[]> {
  if (hosts === undefined) return lockingRuns(await world.recordsFolder());
  return (await lockHolders(hosts.spec, hosts.world)).map(({ holder }) => holder.run);
}

export async function journals(
  cluster: OpenCluster,
  runs: readonly string[],
  local: readonly string[],
): Promise<Map<string, RunEvent[]>> {
  const elsewhere = runs.filter((run) => !local.includes(run));
  const { hosts } = cluster;
  const onHosts = hosts && (await readJournals(hosts.spec, hosts.world, () => elsewhere));
  const ledger = await cluster.ledger();
  const found = new Map<string, RunEvent[]>();
  for (const run of runs)
    found.set(
      run,
      parseJournal(elsewhere.includes(run) ? (onHosts?.get(run) ?? "") : await ledger.read(run).catch(() => "")),
    );
  return found;
}

export const rehearsalsOf = ({ connection, world }: OpenCluster): ReturnType<typeof lastRehearsals> =>
  lastRehearsals(connection, () => world.recordsFolder());
