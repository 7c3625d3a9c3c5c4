/**
 * Reads from a member's log with which peers it is connected in both directions. etcd logs a stream's reader once its
 * own dial has passed TCP, TLS and the peer's check of the cluster, and a writer once the peer's dial has
 * (rafthttp/stream.go). An open socket would show less: the peer may still refuse the certificate.
 */
import { jsonIn } from "../../base/files/json.ts";

const streamEvent = /^(established|lost|closed|stopped) TCP streaming connection with remote peer$/;
/** The stream that carries votes and heartbeats. The other one is dialled in the same way. */
const messageStream = "stream Message";

/**
 * @param log lines in JSON since the start of the member, oldest first; others are ignored
 * @returns IDs of the peers that the member has dialled and that have dialled it, and whose streams have not ended
 */
export function peersDialledBothWays(log: readonly string[]): string[] {
  const dialled = new Set<string>();
  const accepted = new Set<string>();
  for (const line of log) {
    const entry: Readonly<Record<string, unknown>> = { ...(jsonIn(line) as object) };
    const event = streamEvent.exec(String(entry["msg"]))?.[1];
    const peer = entry["remote-peer-id"];
    if (event === undefined || typeof peer !== "string") continue;
    const isReader = entry["stream-reader-type"] === messageStream;
    if (!isReader && entry["stream-writer-type"] !== messageStream) continue;
    const peers = isReader ? dialled : accepted;
    if (event === "established") peers.add(peer);
    else peers.delete(peer);
  }
  return [...dialled].filter((peer) => accepted.has(peer));
}
