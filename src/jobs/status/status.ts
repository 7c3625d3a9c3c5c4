import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { Observation } from "../../engine/observe/observation.ts";
import { observeMembers } from "../../engine/observe/observe-members.ts";
import { observe } from "../../engine/observe/observe.ts";
import { observeVerdict, verdictOnMembers } from "../../engine/diagnosis/verdict/observe-answers.ts";
import { clientProblemsNow, type ClientsStatus } from "../../engine/plan/clients/client-problems.ts";
import { ownEndProblems } from "../../engine/plan/hazards/own-certificate.ts";
import { overrideProblems } from "../../engine/plan/overridden.ts";
import type { Problem } from "../../engine/plan/plan.ts";
import { knownClients } from "../run/survey/known-clients.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import { backupSummary } from "../backup/backup-summary.ts";
import { withUnfinishedRun } from "./unfinished-run.ts";
import type { IdleHealing } from "../../engine/diagnosis/advice/idle-healing.ts";
import { withCurrentRecords } from "../../engine/apply/exchange-records.ts";
import { warnOfCaChange } from "../run/missed-ca-change.ts";
import { idleHealing } from "./idle-healing.ts";
import type { Context } from "../connect/context.ts";
import { observeClients } from "../../engine/observe/clients/observe-clients.ts";
import { clientHostsIn } from "../../engine/plan/clients/client-hosts.ts";
import { disksOfMembers } from "../../engine/observe/disk-room.ts";
import type { DisksByMember } from "../../engine/observe/member-disk.ts";
import { warnOfOlderFile } from "../run/applied/notice-file.ts";

export interface Status {
  /** The state of the cluster, its causes and the next step. */
  readonly verdict: Awaited<ReturnType<typeof observeVerdict>>;
  /** What each host and each member reported. */
  readonly observation: Observation;
  /** undefined when the cluster file has no `backup`. */
  readonly backup: Awaited<ReturnType<typeof backupSummary>>;
  /** Why a cluster with `heal: on` would not heal now; undefined when it would. */
  readonly healing?: IdleHealing | undefined;
  /** The listed clients, and what is wrong with them or with exported ones; undefined when there are neither. */
  readonly clients?: ClientsStatus | undefined;
  /** Drop-ins and running processes that override the cluster file; undefined when there are none. */
  readonly overrides?: readonly Problem[] | undefined;
  /** This machine's certificate ends soon; undefined when it does not, or is renewed here. */
  readonly ownEnd?: Problem | undefined;
  /** The free space on each member's disks. A member whose host was not read has no entry. */
  readonly disks?: DisksByMember | undefined;
  /** The members of the cluster file, or else etcd's, under the names that the observation uses. */
  readonly members?: Connection["members"] | undefined;
}

/** Observe the hosts, the members and the vaults. Without a cluster file there are no hosts. */
export async function status(context: Context): Promise<Status> {
  const connection = await context.readConnection();
  if (specBehind(connection) === undefined) return statusOfConnection(context);
  // An expired login of kubeadm is a cause to show, and no reason to fail.
  const observing = platformKeeps(connection, "certificates");
  return context.inWorld({ observing, readsQuota: true }, async (spec, world) => {
    const [[observation, healing, clients, listed], backup] = await Promise.all([
      withCurrentRecords({ spec, world }, () =>
        Promise.all([
          observe(spec, world, []),
          idleHealing(spec, context.file, { spec, world }),
          knownClients(spec, world),
          observeClients({ spec, world }),
        ]),
      ),
      backupSummary(spec, world),
    ]);
    warnOfCaChange({ spec, world });
    await warnOfOlderFile(context, { spec, world });
    const verdict = await withUnfinishedRun(await observeVerdict(spec, world, observation), world);
    const problems = clientProblemsNow({ spec, observation: { ...observation, ...listed }, clients });
    const hosts = clientHostsIn(listed);
    const unknown = clients.filter(({ endpoints }) => endpoints === undefined).map(({ name }) => name);
    const hasClients = clients.length > 0 || hosts !== undefined;
    const overrides = overrideProblems(spec, observation);
    const [ownEnd] = ownEndProblems(spec, observation);
    return {
      ...(ownEnd !== undefined && { ownEnd }),
      verdict,
      observation,
      backup,
      healing,
      members: spec.members.map(({ name, client, peer }) => ({
        name,
        client: { url: client.url },
        peer: { url: peer.url },
      })),
      disks: disksOfMembers(spec, observation),
      ...(hasClients && { clients: { problems, unknown, hosts } }),
      ...(overrides.length > 0 && { overrides }),
    };
  });
}

const statusOfConnection = (context: Context): Promise<Status> =>
  context.inConnection(async (connection, world) => {
    const [seen, backup, disks] = await Promise.all([
      observeMembers(connection, world),
      backupSummary(connection, world),
      connection.machines &&
        import("../connect/machines/read-disks.ts").then((it) => it.readDisks(connection, context.options)),
    ]);
    const verdict = await verdictOnMembers(seen, world);
    const healing = await idleHealing(connection, context.file);
    return { verdict, observation: seen.observation, backup, healing, disks, members: seen.connection.members };
  });
