/** How long doctor has watched the members. Pure. */
import type { ClusterEvidence } from "./evidence/cluster-evidence.ts";
import { intervalMs } from "./judges/metrics.ts";

export const fullSampleMs = 3_500;

export interface SampleLength {
  /** The longest time between the two readings of a member's metrics. */
  readonly ms: number;
  /** It was ended before its full time, since nothing was suspicious. */
  readonly endedEarly: boolean;
}

/** @returns undefined when no member's metrics were read twice */
export function sampleLengthOf({ members, wasCalm = false }: ClusterEvidence): SampleLength | undefined {
  const intervals = members.flatMap(({ metrics }) => intervalMs(metrics) ?? []);
  if (intervals.length === 0) return undefined;
  const ms = Math.max(...intervals);
  // A slow host may have given its part only after the members' full time.
  return { ms, endedEarly: wasCalm && ms < fullSampleMs };
}
