/** Lines about requests, syncs and heartbeats that are late, and about what the prober of a peer finds. */
import { durationMs } from "../lines/times.ts";
import type { LineFacts, LogLine, LogPattern } from "../pattern.ts";
import { textOf } from "./reading.ts";

/** Shorter waits are common on a busy machine, and harm nobody. */
const leastWaitMs = 250;
const stalledMs = 1000;
const largeRead = { bytes: 4 << 20, keys: 10_000 };
const waitingStep = /'(agreement among raft nodes|process raft request)/;
const readingStep = /'(range keys from|filter and sort|assemble the response)/;

export const slowPatterns: readonly LogPattern[] = [
  {
    kind: "slow-sync",
    texts: ["slow fdatasync", "sync duration of"],
    label: "slow write to the log",
    read: (line) => ({ tookMs: durationMs(valueOf(line, "took", /sync duration of (\S+),/)) }),
  },
  {
    kind: "late-heartbeat",
    texts: ["failed to send out heartbeat on time"],
    label: "late heartbeat",
    read: (line) => ({ tookMs: durationMs(valueOf(line, "exceeded-duration", /timeout for ([^\s,)]+)/)) }),
  },
  {
    kind: "slow-request",
    texts: ["apply request took too long", ") to execute", "apply entries took too long"],
    label: "slow request",
    read: (line) => ({ tookMs: requestMs(line), fields: { endedAt: String(line.at ?? "") } }),
  },
  {
    kind: "stalled-request",
    texts: ["apply request took too long", ") to execute"],
    read: (line) => {
      const tookMs = requestMs(line) ?? 0;
      return tookMs >= stalledMs ? { tookMs } : undefined;
    },
  },
  {
    // A member revokes expired leases by writes of its own.
    kind: "write-timeout",
    texts: ["failed to revoke "],
    read: (line) => (textOf(line).includes("etcdserver: request timed out") ? {} : undefined),
  },
  { kind: "long-compaction", texts: ["finished scheduled compaction"], read: readLongCompaction },
  { kind: "defragmentation-failed", texts: ["failed to defragment"], label: "failed to defragment" },
  { kind: "large-read", texts: ["apply request took too long", ") to execute"], read: readLargeRead },
  { kind: "large-answer", texts: ["request stats"], read: readLargeAnswer },
  // The message is "trace[ID] OPERATION", and since 3.7 only "trace".
  { kind: "raft-wait", texts: ["trace"], read: (line) => readTrace(line, waitingStep, leastWaitMs) },
  { kind: "read-work", texts: ["trace"], read: (line) => readTrace(line, readingStep, 0) },
  { kind: "failed-probe", texts: ["prober detected unhealthy status", "health check for peer"], read: readProbe },
  {
    kind: "clock-drift",
    texts: ["prober found high clock drift", "the clock difference against peer"],
    label: "clocks differ",
    read: readDrift,
  },
];

/** The field of a JSON line, or else the first group of the pattern in the plain text of 3.4. */
function valueOf({ fields, message }: LogLine, field: string, inText: RegExp): string {
  const value = fields[field];
  return typeof value === "string" ? value : (inText.exec(message)?.[1] ?? "");
}

const requestMs = (line: LogLine): number | undefined =>
  durationMs(
    valueOf(
      line,
      "took",
      /(?:took too long \(|^apply entries took too long \[)([^\s)]+)(?:\) to execute$| for \d+ entries)/,
    ),
  );

function readLongCompaction(line: LogLine): LineFacts | undefined {
  const tookMs = durationMs(valueOf(line, "took", /\(took (\S+)\)/)) ?? 0;
  return tookMs < leastWaitMs ? undefined : { tookMs, fields: { endedAt: String(line.at ?? "") } };
}

function readLargeRead(line: LogLine): LineFacts | undefined {
  const response = valueOf(line, "response", /with result "(range_response_count:\d+ size:\d+)" took too long/);
  const [, keys, bytes] = /^range_response_count:(\d+) size:(\d+)/.exec(response) ?? [];
  if (keys === undefined || bytes === undefined) return undefined;
  if (Number(keys) < largeRead.keys && Number(bytes) < largeRead.bytes) return undefined;
  const request = valueOf(line, "request", /range request "(key:\\".{0,200}?\\")/).replaceAll('\\"', '"');
  const key = /^key:"([^"]{0,200})/.exec(request)?.[1] ?? "";
  return { tookMs: requestMs(line), fields: { key, keys, bytes } };
}

function readLargeAnswer({ fields }: LogLine): LineFacts | undefined {
  const { remote, "response size": bytes } = fields;
  if (typeof remote !== "string" || typeof bytes !== "number" || bytes < largeRead.bytes) return undefined;
  return { fields: { remote } };
}

/** A trace that has spent most of its time in these steps. */
function readTrace({ fields }: LogLine, steps: RegExp, leastMs: number): LineFacts | undefined {
  const { duration, steps: all } = fields;
  const tookMs = durationMs(duration);
  if (tookMs === undefined || tookMs < leastMs || !Array.isArray(all)) return undefined;
  const spentMs = all
    .filter((step): step is string => typeof step === "string" && steps.test(step))
    .reduce((sum, step) => sum + (durationMs(/\(duration: (\S+)\)$/.exec(step)?.[1] ?? "") ?? 0), 0);
  return spentMs > tookMs / 2 ? { tookMs } : undefined;
}

/** "unanswered": the connection stands, so the peer's kernel works, and its process does not. */
function readProbe(line: LogLine): LineFacts | undefined {
  const peer = valueOf(line, "remote-peer-id", /health check for peer (\w+)/);
  const error = valueOf(line, "error", /could not connect: (.*)/);
  if (error === "" || error.startsWith("<nil>")) return undefined;
  const how = /read tcp .*i\/o timeout|TLS handshake timeout/.test(error) ? "unanswered" : "unconnected";
  return { subject: `${peer} ${how}`, fields: { peer, how } };
}

/**
 * The peer's clock is behind. An answer that was only late looks the same, but it raises the smoothed round trip by an
 * eighth of its delay. Plain text has no round trip; there, a drift of a few seconds may be such a delay.
 */
function readDrift(line: LogLine): LineFacts | undefined {
  const peer = valueOf(line, "remote-peer-id", /against peer (\w+)/);
  const driftMs = durationMs(valueOf(line, "clock-drift", /too high \[(\S+)/));
  const { rtt } = line.fields;
  const delayMs = typeof rtt === "string" ? 8 * (durationMs(rtt) ?? 0) : 5000;
  if (driftMs === undefined) return undefined;
  const fields = { peer, driftMs: String(Math.round(driftMs)) };
  if (driftMs - delayMs > 1000) return { subject: peer, fields };
  return typeof rtt === "string" ? undefined : { subject: peer, fields: { ...fields, unsure: "true" } };
}
