/** Watches members for a few seconds: two readings of their metrics, and timed requests in between. */
import { asEtcdError, EtcdError, ifEtcdFails, type Member } from "../../adapters/etcd/cluster.ts";
import { refusalIn } from "../../adapters/etcd/keys/error-names.ts";
import type { Clock } from "../../base/time/clock.ts";
import { valueIn } from "../../engine/diagnosis/judges/metrics.ts";
import type { MetricsEvidence, MetricsReading, StatusEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import { readingOf } from "../../engine/diagnosis/evidence/metrics-reading.ts";
import { reporterOf } from "../../engine/observe/member-metrics.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import type { SamplingEnd } from "./sampling-end.ts";
import { fullSampleMs } from "../../engine/diagnosis/sample-length.ts";

export interface Sample {
  /** Of the member that answered, as far as it has said so. */
  readonly id?: string | undefined;
  readonly metrics?: MetricsEvidence | undefined;
  /** The request for the metrics was not answered in time. */
  readonly areMetricsLate?: boolean | undefined;
  readonly timings?: StatusEvidence["timings"];
  /** Another process of the same member gave the second reading. */
  readonly hasRestarted?: boolean | undefined;
}

export interface SampleOptions {
  /** Between the two readings of the metrics. Default: 3.5 s. */
  readonly sampleMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly samplingEnd?: SamplingEnd | undefined;
}

export interface Sampling {
  /** Of the first few requests, if the sampling may end after those. Otherwise it is the whole sample. */
  readonly short: Promise<Sample>;
  readonly whole: Promise<Sample>;
}

/** The sampling of a client URL. It begins with the first call, so it need not wait until all members are identified. */
export type Sampler = (url: string) => Sampling;

const statusMs = 2_000;
export const metricsMs = 2_500;
/** A timer may fire a little early. */
const timerSlackMs = 50;
/** A balancer sends each request for metrics to any of the members. */
const attempts = 6;
const pauseMs = 130;
const mostPairs = 20;
/** The judges need three, and the first may have had to connect. */
const shortPairs = 4;
/** A request that begins at the end of the interval still gets this long. */
const graceMs = 500;

export function samplerOf({ cluster, clock }: ConnectionWorld, options: SampleOptions): Sampler {
  const samplings = new Map<string, Sampling>();
  function begin(url: string): Sampling {
    let onShort: (sample: Sample) => void;
    const early = new Promise<Sample>((resolve) => (onShort = resolve));
    const whole = sampleOf(cluster.member(url), clock, options, (sample) => onShort(sample));
    const short = Promise.race([early, whole]);
    // A sample is dropped when another URL turns out to lead to its member.
    short.catch(() => undefined);
    return { short, whole };
  }
  return (url) => {
    const sampling = samplings.get(url) ?? begin(url);
    samplings.set(url, sampling);
    return sampling;
  };
}

/** A member that defragments its database gives no status, but its metrics. */
async function sampleOf(
  member: Member,
  clock: Clock,
  options: SampleOptions,
  onShort: (sample: Sample) => void,
): Promise<Sample> {
  const { sampleMs = fullSampleMs, samplingEnd } = options;
  const signal = AbortSignal.any([options.signal, samplingEnd?.signal()].filter((one) => one !== undefined));
  const status = await member.status(statusMs).catch(ifEtcdFails(undefined));
  const askedAt = clock.elapsed();
  const first = await readMetrics(member, status?.memberId, clock);
  const areMetricsLate = clock.elapsed() - askedAt > metricsMs - timerSlackMs;
  const id = status?.memberId ?? first?.id;
  if (first === undefined && status === undefined) return {};
  const canRead =
    status === undefined ? isVoterWithLeader(first?.reading) : status.leaderId !== "0" && !status.isLearner;

  async function withSecondReading(timings: Sample["timings"]): Promise<Sample> {
    if (first === undefined) return { id, timings, areMetricsLate };
    const second = (await readMetrics(member, id, clock))?.reading;
    const started = "process_start_time_seconds";
    const isSameProcess = Math.abs((valueIn(first.reading, started) ?? 0) - (valueIn(second, started) ?? 0)) < 2;
    // Without an ID in the metrics, the second reading may be that of another member behind a balancer.
    const hasRestarted = !isSameProcess && second !== undefined && first.isIdentified;
    return { id, metrics: { first: first.reading, second: isSameProcess ? second : undefined }, timings, hasRestarted };
  }
  let short: Sample | undefined;
  async function takeShort(timings?: Sample["timings"]): Promise<void> {
    if (samplingEnd?.wantsShortSample !== true) return;
    short = await withSecondReading(timings);
    onShort(short);
  }

  const timing = canRead
    ? timeRequests(member, clock, sampleMs, signal, takeShort)
    : clock.sleep(Math.min(sampleMs, (shortPairs - 1) * pauseMs), signal).then(() => takeShort().then(() => undefined));
  const [timings] = await Promise.all([timing, clock.sleep(sampleMs, signal)]);
  if (short !== undefined && samplingEnd?.wasCalm === true) return short;
  // Rates over a shorter time would mislead.
  if (signal.aborted && first !== undefined) return { id, metrics: { first: first.reading }, timings };
  return withSecondReading(timings);
}

export async function readMetrics(
  member: Member,
  id: string | undefined,
  clock: Clock,
): Promise<
  { readonly id: string | undefined; readonly isIdentified: boolean; readonly reading: MetricsReading } | undefined
> {
  const end = clock.elapsed() + metricsMs;
  for (let attempt = 0; attempt < attempts && clock.elapsed() < end; attempt += 1) {
    const read = await member.metrics?.(Math.ceil(end - clock.elapsed()));
    // Another program may serve metrics at this port.
    if (read?.values.has("etcd_server_has_leader") !== true) return undefined;
    const reporter = reporterOf(read) ?? id;
    const isIdentified = reporterOf(read) !== undefined;
    if (reporter === (id ?? reporter)) return { id: reporter, isIdentified, reading: readingOf(read, clock.now()) };
  }
  return undefined;
}

const isVoterWithLeader = (reading: MetricsReading | undefined): boolean =>
  valueIn(reading, "etcd_server_has_leader") === 1 && valueIn(reading, "etcd_server_is_learner") !== 1;

async function timeRequests(
  member: Member,
  clock: Clock,
  sampleMs: number,
  signal: AbortSignal | undefined,
  afterShort: (timings: Sample["timings"]) => Promise<void>,
): Promise<Sample["timings"]> {
  const end = clock.elapsed() + sampleMs;
  const left = (): number => (signal?.aborted === true ? 0 : Math.max(0, end - clock.elapsed()));
  async function timed(request: (deadline: number) => Promise<unknown>): Promise<number[]> {
    const start = clock.elapsed();
    const answer = await request(Math.ceil(left()) + graceMs).catch(asEtcdError);
    const isTimed = !(answer instanceof EtcdError) || answer.kind === "deadline" || refusalIn(answer.message);
    return isTimed ? [Math.round((clock.elapsed() - start) * 10) / 10] : [];
  }
  const localMs: number[] = [];
  const linearizableMs: number[] = [];
  for (let pair = 0; pair < mostPairs && left() > 0; pair += 1) {
    localMs.push(...(await timed((deadline) => member.memberList(deadline, false))));
    if (left() > 0) linearizableMs.push(...(await timed((deadline) => member.proveQuorum(deadline))));
    if (pair + 1 === shortPairs) await afterShort({ localMs: [...localMs], linearizableMs: [...linearizableMs] });
    await clock.sleep(Math.min(pauseMs, left()), signal);
  }
  return { localMs, linearizableMs };
}
