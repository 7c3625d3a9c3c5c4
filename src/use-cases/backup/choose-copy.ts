/** Members that were started with the same default flags are separate clusters, and have the same IDs. */
import type { Cluster } from "../../adapters/etcd/cluster.js";
import { byHand, quorate } from "../../base/errors/advice.js";
import type { Connection } from "../../cluster-file/connection.js";
import { deadline, NoSoundSource, type Answers, type PassedOver } from "../../data/backup/source.js";
import { findTwins } from "../../engine/observe/twins.js";

/**
 * A twin that answers a linearizable read has a quorum of its own, and so writes of its own.
 * @throws NoSoundSource E_DATA_FORKED
 */
export async function demandOneHistory({ members }: Connection, { serving }: Answers, cluster: Cluster): Promise<void> {
  const answers = serving.map(({ name, status }) => ({
    name,
    status,
    url: members.find((member) => member.name === name)?.client.url ?? "",
  }));
  const twins = await findTwins(answers, cluster, deadline);
  if (twins.size === 0) return;
  const apart = answers.filter(({ url }) => twins.has(url) || [...twins.values()].includes(url));
  const found = apart.map(({ name, status }): PassedOver => ({
    member: name,
    reason: "differs",
    message: `is at revision ${status.revision}`,
  }));
  const why = `${apart.length} endpoints lead to separate clusters with the same IDs, and a backup would have the keys of one`;
  const remedies = [byHand`back up each of them, with its endpoint alone`, byHand`see ${quorate("doctor")}`];
  throw new NoSoundSource("E_DATA_FORKED", why, found, remedies);
}
