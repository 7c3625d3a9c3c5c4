/** Watches one member for a few seconds: two readings of its metrics, and timed reads in between. */
import { asEtcdError, EtcdError, type Member } from "../../adapters/etcd/cluster.js";
import { refusalIn } from "../../adapters/etcd/keys/error-names.js";
import type { Clock } from "../../base/time/clock.js";
import { within } from "../../base/time/within.js";
import { valueIn } from "../../engine/observe/causes/metrics.js";
import type { MetricsEvidence, StatusEvidence } from "../../engine/observe/evidence/api-evidence.js";
import type { MemberEvidence } from "../../engine/observe/evidence/cluster-evidence.js";
import { readMetrics } from "./read-metrics.js";

export interface Sample {
  readonly metrics?: MetricsEvidence | undefined;
  readonly timings?: StatusEvidence["timings"];
}

export const defaultSampleMs = 3_500;
const pauseMs = 130;
const mostPairs = 20;
/** A read that begins at the end of the interval still gets this long. */
const graceMs = 500;

export async function sampleMember(
  member: Member,
  { id, api }: MemberEvidence,
  clock: Clock,
  sampleMs: number,
): Promise<Sample> {
  const first = await readMetrics(member, id, clock);
  if (first === undefined && api?.state !== "serving") return {};
  const canRead = api?.state === "serving" && api.leaderId !== undefined && !api.isLearner;
  const [timings] = await Promise.all([
    canRead ? timeReads(member, clock, sampleMs) : undefined,
    clock.sleep(sampleMs),
  ]);
  if (first === undefined) return { timings };
  const second = await readMetrics(member, id, clock);
  const started = "process_start_time_seconds";
  const isSameProcess = Math.abs((valueIn(first, started) ?? 0) - (valueIn(second, started) ?? 0)) < 1;
  return { metrics: { first, second: isSameProcess ? second : undefined }, timings };
}

async function timeReads(member: Member, clock: Clock, sampleMs: number): Promise<Sample["timings"]> {
  const { kv } = await member.keys();
  const end = clock.elapsed() + sampleMs;
  /** A read that gets no answer counts with the time that was waited. Another failure times nothing. */
  async function timed(serializable: boolean): Promise<number[]> {
    const start = clock.elapsed();
    const read = kv.range("health", { serializable, countOnly: true }).catch(asEtcdError);
    const answer = await within(Math.max(0, end - start) + graceMs, read, undefined);
    const hasFailed = answer instanceof EtcdError && answer.kind !== "deadline" && !refusalIn(answer.message);
    return hasFailed ? [] : [Math.round((clock.elapsed() - start) * 10) / 10];
  }
  const localMs: number[] = [];
  const linearizableMs: number[] = [];
  for (let pair = 0; pair < mostPairs && clock.elapsed() < end; pair += 1) {
    localMs.push(...(await timed(true)));
    if (clock.elapsed() < end) linearizableMs.push(...(await timed(false)));
    await clock.sleep(Math.max(0, Math.min(pauseMs, end - clock.elapsed())));
  }
  return { localMs, linearizableMs };
}
