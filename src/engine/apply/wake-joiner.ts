/**
 * A member that gets a snapshot does not count it as applied. From etcd 3.6 on, it then refuses its own announcement as
 * "too many requests", and serves nobody, until another entry arrives. An idle cluster has to be given one.
 */
import { ifEtcdFails } from "../../adapters/etcd/cluster.ts";
import { everyone } from "../../cluster-file/spec.ts";
import { leadsNow, servingIn, servingUrl } from "../observe/observation.ts";
import type { Waiting } from "./quorum-watch.ts";

/** etcd refuses proposals while more entries than this are committed and not applied. */
const mostUnapplied = 5_000n;
const deadlineMs = 1_000;

/** Milliseconds between two entries. */
export const wakePauseMs = 500;

/** Has the leader commit an entry that changes nothing. */
export async function wakeJoiner(joiner: string, { world, watcher }: Waiting): Promise<void> {
  const observation = watcher.observation();
  const leader = servingIn(observation.etcd).find(
    ({ name, status }) => name !== joiner && leadsNow(status, observation.etcd),
  );
  const member = everyone(watcher.spec).find(({ name }) => name === leader?.name);
  if (member === undefined || (leader?.status.raftIndex ?? 0n) <= mostUnapplied) return;
  await world.cluster.member(servingUrl(observation, member)).alarms(deadlineMs).catch(ifEtcdFails(undefined));
}
