/**
 * Whether a short sample is enough. No list of signs decides that, but the judges: they get the sample as it is, and as
 * a longer one could have turned out. Pure.
 */
import { diagnose } from "./diagnose.ts";
import type { Diagnosis } from "./diagnosis.ts";
import type { MetricsReading } from "./evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "./evidence/cluster-evidence.ts";
import { noValues } from "./evidence/metrics-reading.ts";
import { everyJudge } from "./judges/every-judge.ts";
import { isQuickNow } from "./judges/slow/reads.ts";

/** Over twice the full sample, since a short one may have missed its share of the events. */
const projectedMs = 8_000;

export function isCalm(evidence: ClusterEvidence): boolean {
  if (evidence.verdict?.state !== "healthy" || !evidence.members.every(isMeasured)) return false;
  if (everyJudge.some((judge) => judge.needsFullSample?.(evidence) === true)) return false;
  const asItIs = diagnose(evidence);
  // Whether slowness is over is judged by what the sample does not show.
  if (asItIs.state !== "healthy" || asItIs.past.some(({ impact }) => impact === "slow")) return false;
  return [goingOn, repeatingItsPast].every((project) => {
    const projected = diagnose({ ...evidence, members: evidence.members.map(project) });
    return projected.state === "healthy" && causesIn(projected) === causesIn(asItIs);
  });
}

const causesIn = ({ past, notes }: Diagnosis): string => [...past, ...notes].map(({ id }) => id).join();

/** A member that no endpoint leads to is not sampled at all, and a learner gets no timed requests. */
function isMeasured(member: MemberEvidence): boolean {
  const { api, metrics } = member;
  if (api?.state !== "serving") return api?.state === "unseen";
  return metrics?.second !== undefined && (api.isLearner || isQuickNow(member));
}

const isCounter = (series: string): boolean => /^\w+_(total|bucket|sum|count)(\{|$)/.test(series);

/** The counters keep their rates, each gauge stays at its higher reading, and most requests are like the slowest. */
function goingOn(member: MemberEvidence): MemberEvidence {
  const { first, second } = member.metrics ?? {};
  if (first === undefined || second === undefined) return member;
  const factor = projectedMs / Math.max(1, second.at - first.at);
  const [before, after] = [noValues(), noValues()];
  for (const [series, value] of Object.entries(second.values)) {
    const earlier = first.values[series] ?? 0;
    before[series] = isCounter(series) ? earlier : Math.max(earlier, value);
    after[series] = isCounter(series) ? earlier + (value - earlier) * factor : Math.max(earlier, value);
  }
  return withReadings(withSlowestRequests(member), second.at, before, after);
}

/** All that the member has counted since its start happens within the sample. That shows what comes only now and then. */
function repeatingItsPast(member: MemberEvidence): MemberEvidence {
  const second = member.metrics?.second;
  if (second === undefined) return member;
  const gauges = noValues();
  for (const [series, value] of Object.entries(second.values)) if (!isCounter(series)) gauges[series] = value;
  return withReadings(member, second.at, gauges, second.values);
}

type Values = MetricsReading["values"];

const withReadings = (member: MemberEvidence, at: number, before: Values, after: Values): MemberEvidence => ({
  ...member,
  metrics: { first: { at: at - projectedMs, values: before }, second: { at, values: after } },
});

function withSlowestRequests(member: MemberEvidence): MemberEvidence {
  const { api } = member;
  if (api?.state !== "serving" || api.timings === undefined) return member;
  // The first request may have had to connect.
  const slowed = (times: readonly number[]): number[] => {
    const slowest = Math.max(0, ...times.slice(1));
    return [...times, ...times.map(() => slowest)];
  };
  const timings = { localMs: slowed(api.timings.localMs), linearizableMs: slowed(api.timings.linearizableMs) };
  return { ...member, api: { ...api, timings } };
}
