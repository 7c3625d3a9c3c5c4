/** One reading of a member's metrics, with only the series that judges and charts use. */
import type { Member } from "../../adapters/etcd/cluster.js";
import type { Clock } from "../../base/time/clock.js";
import type { MetricsReading } from "../../engine/observe/evidence/api-evidence.js";
import { reporterOf } from "../../engine/observe/member-metrics.js";

const kept =
  /^(etcd_(disk|server|network|mvcc|cluster|snap|debugging_(mvcc|lease|server))_|process_|os_fd_|go_goroutines$)/;
/** There is one for each method and status code, and nearly all are 0. */
const keptAboveZero = /^grpc_server_(started|handled|msg_sent|msg_received)_total/;

const deadlineMs = 2_500;
/** A balancer sends each request to any of the members. */
const attempts = 4;

/** @param id the member's; absent when it is not known @returns undefined when they cannot be read */
export async function readMetrics(
  member: Member,
  id: string | undefined,
  clock: Clock,
): Promise<MetricsReading | undefined> {
  const end = clock.elapsed() + deadlineMs;
  for (let attempt = 0; attempt < attempts && clock.elapsed() < end; attempt += 1) {
    const read = await member.metrics?.(end - clock.elapsed());
    if (read === undefined) return undefined;
    if (id !== undefined && (reporterOf(read) ?? id) !== id) continue;
    const values = [...read.values].filter(
      ([name, value]) => kept.test(name) || (value > 0 && keptAboveZero.test(name)),
    );
    return values.length === 0 ? undefined : { at: clock.now(), values: Object.fromEntries(values) };
  }
  return undefined;
}
