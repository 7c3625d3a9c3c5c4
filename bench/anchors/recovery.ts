/** The anchor for a lost quorum: etcd's `--force-new-cluster`, and then one learner after the other. */
import { execFile } from "node:child_process";
import { rmSync } from "node:fs";
import { promisify } from "node:util";
import { setTimeout as pause } from "node:timers/promises";
import { openClient } from "../../test/etcd-client/client.ts";
import { asSoonAsAllowed } from "../as-soon-as-allowed.ts";
import { flushDiskOf } from "../kept-folder.ts";
import { timed } from "../measure.ts";
import { untilFirstWrite } from "../outage.ts";
import type { BareCluster } from "./bare-cluster.ts";

/** After this time the survivor knows that it has no leader, as it does when a person has noticed the outage. */
export const leaderNoticedMs = 3_000;

/** All members but the first lose their data. @returns milliseconds from the first command to the first write */
export async function forceNewCluster(cluster: BareCluster): Promise<number> {
  const [first, ...rest] = cluster.members;
  if (first === undefined) throw new Error("a cluster has at least one member");
  await Promise.all(rest.map((member) => cluster.exit(member, "SIGKILL")));
  for (const { data } of rest) rmSync(data, { recursive: true, force: true });
  await Promise.all([pause(leaderNoticedMs), flushDiskOf(cluster.folder)]);
  return untilFirstWrite([first.client], cluster.identity, async () => {
    await cluster.exit(first, "SIGKILL");
    await promisify(execFile)("cp", ["-a", first.data, `${first.data}.copy`]);
    cluster.exec(first, "existing", ["--force-new-cluster"]);
  });
}

/** After `forceNewCluster`. @returns milliseconds from a cluster of one until all serve as voters */
export async function rejoinBare(cluster: BareCluster): Promise<number> {
  const [first, ...rest] = cluster.members;
  if (first === undefined) throw new Error("a cluster has at least one member");
  const client = openClient(first.client, { tls: async () => cluster.identity, deadline: 20_000 });
  return timed(async () => {
    for (const [index, member] of rest.entries()) {
      const added = await asSoonAsAllowed(() => client.cluster.addLearner([member.peer]));
      const listed = cluster.members.slice(0, index + 2).map(({ name, peer }) => `${name}=${peer}`);
      cluster.exec(member, "existing", [`--initial-cluster=${listed.join(",")}`]);
      await asSoonAsAllowed(() => client.cluster.promote(added.member?.ID ?? 0n));
      await cluster.serving(member);
    }
  }).finally(() => client.close());
}
