/** Keeps of a member's metrics the series that judges and charts use. Pure. */
import type { MemberMetrics } from "../../../adapters/etcd/cluster.ts";
import type { MetricsReading } from "./api-evidence.ts";

const kept =
  /^(etcd_(disk|server|network|mvcc|cluster|snap|debugging_(mvcc|lease|server))_|process_|os_fd_|go_goroutines$)/;
/** There is one for each method and status code, and nearly all are 0. */
const keptAboveZero = /^grpc_server_(started|handled|msg_sent|msg_received)_total/;

/** V8 makes a hash table of an object without a prototype. An ordinary one would get a new layout for each series. */
export const noValues = (): Record<string, number> => Object.create(null) as Record<string, number>;

export function readingOf({ values }: MemberMetrics, at: number): MetricsReading {
  const series = noValues();
  for (const [name, value] of values)
    if (kept.test(name) || (value > 0 && keptAboveZero.test(name))) series[name] = value;
  // The library returns the reading, so it is an ordinary object again.
  return { at, values: Object.setPrototypeOf(series, Object.prototype) as typeof series };
}
