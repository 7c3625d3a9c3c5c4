/** The report of a drill that has run its course. Pure. */
import type {
  DrilledMember,
  DrillMark,
  DrillPromise,
  DrillReport,
  DrillTimeline,
} from "../../adapters/records/drill-report.ts";
import { drillName, isCut, isLoss } from "../../cluster-file/drill.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { adviceAfter } from "./advice.ts";
import type { Seen } from "./course.ts";
import { witnessName, type History, type Read, type Write } from "./history.ts";
import { promisesOfFault, promisesOfHealing } from "./promises.ts";
import { reportOf, spareOf, type Subject } from "./report.ts";
import { electionsIn, raisedTermAlone, type Sighting } from "./sightings.ts";

export interface Ended extends Readonly<Seen> {
  readonly subject: Subject;
  /** Where the clients reach the member. */
  readonly url: string;
  readonly sightings: readonly Sighting[];
  /** That of a second member. */
  readonly secondTrouble: string | undefined;
  readonly members: readonly DrilledMember[];
  readonly spec: Spec;
}

export function concluded(ended: Ended): DrillReport {
  const { subject, history, span, strongAt, healed, inflicted, openLoss } = ended;
  const hasLapsed = inflicted && subject.fault !== "transfer-leadership";
  const report: DrillReport = {
    ...reportOf(subject, { ...ended, wasCutShort: span?.isWhole === false, promises: promisesOf(ended) }),
    fullStrengthMs: hasLapsed && span && strongAt !== undefined ? Math.round(strongAt - span.from) : undefined,
    notes: electionsAtReturn(ended),
    members: withSeenPreVote(ended),
    timeline: history && timelineOf(history, marksOf(ended)),
    spare: spareOf(healed?.spare),
    openLoss,
  };
  return { ...report, advice: [...(healed?.advice ?? []), ...adviceAfter(report, ended.spec)] };
}

function promisesOf({ subject, inflicted, span, history, clients, healed, url, sightings }: Ended): DrillPromise[] {
  if (!inflicted || span === undefined || history === undefined || clients === undefined) return [];
  if (healed !== undefined) return promisesOfHealing(subject, healed);
  return promisesOfFault({ ...subject, url, span, history, clients, sightings });
}

function electionsAtReturn({ subject: { fault, member }, span, sightings }: Ended): string[] {
  if (span === undefined || (!isCut(fault) && fault !== "freeze-leader")) return [];
  const later = electionsIn(sightings).filter(({ at }) => at > span.to);
  return later.map(
    ({ leader, term }) => `an election followed the return of ${member}: ${leader} leads in term ${term}`,
  );
}

/** What a member does counts more than what its settings say. */
function withSeenPreVote({ members, subject, span, sightings }: Ended): readonly DrilledMember[] {
  const isAlone = span !== undefined && isCut(subject.fault) && subject.oneWay !== true;
  if (!isAlone || !raisedTermAlone(sightings, subject.member, span)) return members;
  return members.map((member) => (member.name === subject.member ? { ...member, preVote: false } : member));
}

function marksOf({ subject, span, repair, sightings }: Ended): DrillMark[] {
  const marks = electionsIn(sightings).map(({ at, leader }): DrillMark => ({
    kind: "election",
    name: `${leader} leads`,
    from: at,
  }));
  if (repair !== undefined) marks.push({ kind: "repair", name: "healing's repair", ...repair });
  if (span === undefined) return marks;
  const lasts = isLoss(subject.fault) || span.to > span.from;
  const name = `${drillName(subject)} on ${subject.member}`;
  return [{ kind: "fault", name, from: span.from, to: lasts ? span.to : undefined }, ...marks];
}

const shortestStepMs = 500;
/** A report stays at a few kilobytes, however long a repair takes. */
const mostSteps = 120;

/** A history as the few values that its charts need. */
export function timelineOf(history: History, marks: readonly DrillMark[]): DrillTimeline {
  const stepMs = Math.max(1, Math.ceil(history.endedAt / mostSteps / shortestStepMs)) * shortestStepMs;
  const steps = Math.floor(history.endedAt / stepMs);
  function byStep(operations: readonly (Read | Write)[]): number[][] {
    const latencies = Array.from({ length: steps }, (): number[] => []);
    for (const { client, invoked, returned, failure } of operations)
      if (failure === undefined && client !== witnessName)
        latencies[Math.floor(returned / stepMs)]?.push(returned - invoked);
    return latencies;
  }
  const slowest = (latencies: readonly number[]): number | null =>
    latencies.length === 0 ? null : Math.ceil(Math.max(...latencies));
  const writes = byStep(history.writes);
  return {
    startedAt: Date.parse(history.startedAt),
    stepMs,
    writes: writes.map(({ length }) => length),
    slowestWriteMs: writes.map(slowest),
    slowestReadMs: byStep(history.reads).map(slowest),
    marks: marks
      .map(({ from, to, ...mark }) => ({ ...mark, from: Math.round(from), to: to && Math.round(to) }))
      .toSorted((one, other) => one.from - other.from),
  };
}
