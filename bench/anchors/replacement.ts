/** The anchor for replacing a lost member: a new learner is started, catches up and is promoted. */
import { rmSync } from "node:fs";
import { openClient, type EtcdClient } from "../../test/etcd-client/client.ts";
import { asSoonAsAllowed } from "../as-soon-as-allowed.ts";
import { timed } from "../measure.ts";
import type { BareCluster } from "./bare-cluster.ts";

/** Milliseconds that all members must have been connected before etcd accepts a new one (HealthInterval). */
export const healthInterval = 5_000;

/**
 * Kills the last member, removes its data, and replaces it.
 * @returns milliseconds: etcd's health interval, plus exec of the learner → voter that has answered a read
 */
export async function replaceBare(cluster: BareCluster): Promise<number> {
  const [first, last] = [cluster.members[0], cluster.members.at(-1)];
  if (first === undefined || last === undefined || first === last)
    throw new Error("a replacement requires at least two members");
  const client = openClient(first.client, { tls: async () => cluster.identity, deadline: 20_000 });
  try {
    await cluster.exit(last, "SIGKILL");
    rmSync(last.data, { recursive: true });
    // Retried, because the killed member may have been the leader.
    const { members } = await asSoonAsAllowed(() => client.cluster.list());
    const dead = members.find(({ name }) => name === last.name);
    if (dead === undefined) throw new Error(`${last.name} is not listed`);
    await asSoonAsAllowed(() => client.cluster.remove(dead.ID));
    const added = await asSoonAsAllowed(() => client.cluster.addLearner([last.peer]));
    const catchUp = await timed(async () => {
      cluster.exec(last, "existing");
      await promoted(client, added.member?.ID ?? 0n);
      await cluster.serving(last);
    });
    return healthInterval + catchUp;
  } finally {
    await client.close();
  }
}

const promoted = (client: EtcdClient, id: bigint): Promise<unknown> =>
  asSoonAsAllowed(() => client.cluster.promote(id));
