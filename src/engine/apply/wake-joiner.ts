/** Gives an idle cluster an entry while a step waits for a member that may have got a snapshot. */
import { everyone } from "../../cluster-file/spec.ts";
import { leadsNow, servingIn, servingUrl } from "../observe/observation.ts";
import { commitEmptyEntry } from "../steps/empty-entries.ts";
import type { Waiting } from "./quorum-watch.ts";

/** etcd refuses proposals while more entries than this are committed and not applied. */
const mostUnapplied = 5_000n;

/** Has the leader commit an entry that changes nothing, if its log is long enough for that refusal. */
export async function wakeJoiner(joiner: string, { world, watcher }: Waiting): Promise<void> {
  const observation = watcher.observation();
  const leader = servingIn(observation.etcd).find(
    ({ name, status }) => name !== joiner && leadsNow(status, observation.etcd),
  );
  const member = everyone(watcher.spec).find(({ name }) => name === leader?.name);
  if (member === undefined || (leader?.status.raftIndex ?? 0n) <= mostUnapplied) return;
  await commitEmptyEntry(world.cluster.member(servingUrl(observation, member)));
}
