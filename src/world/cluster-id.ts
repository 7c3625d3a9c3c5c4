/** The ID of the cluster behind a connection, also while it is down. */
import { hostname } from "node:os";
import { asEtcdError, EtcdError, type Cluster } from "../adapters/etcd/cluster.ts";
import { openPredecessors } from "../adapters/records/predecessors.ts";
import { openSeenClusters } from "../adapters/records/seen-clusters.ts";
import { byHand, quorate } from "../base/errors/advice.ts";
import { QuorateError } from "../base/errors/errors.ts";
import { isAnyAddress, isLoopback } from "../cluster-file/address.ts";
import { addressIn } from "../cluster-file/any-address.ts";
import type { Connection } from "../cluster-file/connection.ts";
import type { Predecessor } from "../cluster-file/predecessor.ts";
import { adviceFor } from "../platforms/of-cluster.ts";

const defaultTimeoutMs = 5_000;

/** @param env has the records of clusters without a cluster file @throws QuorateError E_NOT_SERVING, E_USAGE */
export async function clusterIdOf(connection: Connection, cluster: Cluster, env?: NodeJS.ProcessEnv): Promise<string> {
  const seen = env && openSeenClusters(env);
  const isTelling = (url: string): boolean => !isLocalToOtherHost(connection, url);
  const urls = connection.members.map(({ client }) => client.url);
  const timeoutMs = connection.timeouts?.commandMs ?? defaultTimeoutMs;
  const answers = await Promise.all(urls.map((url) => cluster.member(url).status(timeoutMs).catch(asEtcdError)));
  const ids = new Set(answers.flatMap((answer) => (answer instanceof EtcdError ? [] : [answer.clusterId])));
  const [clusterId, other] = ids.size > 0 ? ids : ((await seen?.recall(urls.filter(isTelling))) ?? []);
  if (clusterId === undefined)
    throw new QuorateError("E_NOT_SERVING", "no endpoint reports the cluster's ID, by which its records are found", {
      found: answers.find((answer) => answer instanceof EtcdError)?.message,
      ...adviceFor(connection, byHand`see ${quorate("health")}`),
    });
  if (other !== undefined)
    throw new QuorateError("E_USAGE", `the endpoints belong to different clusters, ${clusterId} and ${other}`, {
      next: "name the endpoints of one cluster",
    });
  const answering = urls.filter((_, index) => !(answers[index] instanceof EtcdError));
  await seen?.remember(answering.filter(isTelling), clusterId);
  if (env !== undefined && ids.size > 0) await openPredecessors(env).record(placesOf(connection), { clusterId });
  return clusterId;
}

/** The clusters that have answered on the same hosts, and those that a restore by quorate has made into this one. */
export const predecessorsOf = (
  connection: Connection,
  clusterId: string | undefined,
  env: NodeJS.ProcessEnv,
): Promise<Predecessor[]> =>
  openPredecessors(env).of([...placesOf(connection), ...(clusterId === undefined ? [] : [clusterId])]);

/** Lets a restored cluster read the backups of its predecessor, and of those before that, until it has newer ones. */
export async function recordRestored(
  clusterId: string,
  predecessor: Predecessor,
  env: NodeJS.ProcessEnv = process.env,
): Promise<void> {
  const predecessors = openPredecessors(env);
  for (const one of [...(await predecessors.of([predecessor.clusterId])), predecessor])
    await predecessors.record([clusterId], one);
}

/** Through SSH, the same loopback URL leads to another cluster on each host. */
function isLocalToOtherHost({ machines }: Connection, url: string): boolean {
  if (machines?.members.some(({ place }) => place.machine.kind === "ssh") !== true) return false;
  const { host } = addressIn(url);
  return isLoopback(host) || isAnyAddress(host);
}

/** A URL is no place, since a forwarded port may lead anywhere. Neither is the ID of a process. */
function placesOf({ here, machines }: Connection): string[] {
  if (here !== undefined) return /^\d+$/.test(here) ? [] : [`${hostname()} ${here}`];
  return (machines?.members ?? []).flatMap(({ place: { machine }, state, unit, platform, isOnThisMachine }) => [
    ...(machine.kind === "ssh" ? [`${machine.host}:${machine.port ?? 22} ${state}`] : []),
    ...(isOnThisMachine === true ? [`${hostname()} ${unit ?? platform}`] : []),
  ]);
}
