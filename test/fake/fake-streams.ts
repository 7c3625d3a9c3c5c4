/** What etcd logs about its Raft streams: a reader for each of its own dials, a writer for each dial of a peer. */
import type { FakeEtcd } from "./fake-etcd.ts";
import type { FakeProcess } from "./fake-process.ts";

const established = (side: "reader" | "writer", peer: FakeProcess): string =>
  JSON.stringify({
    msg: "established TCP streaming connection with remote peer",
    [`stream-${side}-type`]: "stream Message",
    "remote-peer-id": peer.identity.memberId,
  });

export function streamLogOf(etcd: FakeEtcd, process: FakeProcess | undefined): string[] {
  if (process === undefined || !etcd.logsStreams) return [];
  etcd.settle();
  const { dialled, servesFrom } = etcd.of(process);
  return [...servesFrom.keys()].flatMap((peer) => [
    ...(dialled.get(process)?.to.has(peer) === true ? [established("reader", peer)] : []),
    ...(dialled.get(peer)?.to.has(process) === true ? [established("writer", peer)] : []),
  ]);
}
