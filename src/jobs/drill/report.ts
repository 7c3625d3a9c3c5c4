/** Combines what the clients got and what happened to the member into the verdict of a drill. Pure. */
import type { DrillPromise, DrillReport } from "../../adapters/records/drill-report.ts";
import type { Healed } from "./loss.ts";
import { promisesToClients } from "./promises.ts";
import { changeName, controlName, type Verdict } from "./verdict.ts";

/** Drills write and delete keys only below this prefix. */
export const drillPrefix = "quorate-drill/";

export interface DrillEvidence {
  /** Absent when the clients did not start. */
  readonly clients?: Verdict | undefined;
  /** The process of the clients did not get to run for seconds. */
  readonly heldUp?: boolean | undefined;
  /** The member was observed without its earlier process, or with another leader. */
  readonly inflicted: boolean;
  /** Why the run did not end with a healthy cluster. */
  readonly troubles: readonly string[];
  /** What could not be observed or done, and is not known to be the cluster's fault. */
  readonly doubts: readonly string[];
  readonly wasCutShort?: boolean | undefined;
  /** What a second member has had meanwhile. */
  readonly secondTrouble?: string | undefined;
  /** Those of this fault alone. */
  readonly promises?: readonly DrillPromise[] | undefined;
}

export type Subject = Pick<DrillReport, "run" | "cluster" | "at" | "fault" | "oneWay" | "member" | "version">;

/** Findings that show only that clients got no answer. Without a fault, the cause may be this machine's network. */
const unanswered = new Set(["failed-request", "lease-lost", "unreadable", "watch-failed", "watch-lost"]);

/** No other failure excuses these. */
const ofSafety = new Set(["no-write-alone", "no-stale-read", "same-data"]);

const finding = (kind: string, examples: readonly string[]): DrillReport["findings"] =>
  examples.length === 0 ? [] : [{ kind, count: examples.length, examples }];

const heldUpDoubt =
  "quorate itself did not get to run for seconds, which can explain the requests without an answer; " +
  "repeat the drill when this machine is less busy";

export function reportOf(subject: Subject, evidence: DrillEvidence): DrillReport {
  const { clients, inflicted, troubles, secondTrouble, promises = [], heldUp = false } = evidence;
  const ofClients = clients?.findings ?? [];
  const isExcused = heldUp && ofClients.some(({ kind }) => unanswered.has(kind));
  const broken = promises.filter(({ isKept }) => isKept === false);
  const unshown = promises.filter(({ isKept }) => isKept === undefined);
  const doubts = [
    ...evidence.doubts,
    ...(isExcused ? [heldUpDoubt] : []),
    ...unshown.map(({ promised, seen }) => `skipped the check that ${promised}: ${seen}`),
  ];
  const unseen =
    evidence.wasCutShort === true
      ? `the fault ended before its effect on ${subject.member} was observed`
      : `the fault was not observed on ${subject.member}`;
  const findings = [
    ...(inflicted
      ? finding("not-recovered", troubles)
      : finding("no-fault", troubles.length > 0 ? troubles : [unseen])),
    ...finding("second-failure", secondTrouble === undefined ? [] : [secondTrouble]),
    ...broken.flatMap(({ id, promised, seen }) => finding(id, [`expected that ${promised}; seen: ${seen}`])),
    ...finding("incomplete", doubts),
    ...ofClients,
  ];
  // The cluster was never meant to bear two failures.
  const isOnlyFault = inflicted && secondTrouble === undefined;
  const mustAnswer = isOnlyFault && !heldUp;
  const isViolated =
    (isOnlyFault && troubles.length > 0) ||
    broken.some(({ id }) => mustAnswer || ofSafety.has(id)) ||
    ofClients.some(({ kind }) => kind !== "little-load" && (mustAnswer || !unanswered.has(kind)));
  const stallIn = (interval: string): number | undefined => {
    const longest = clients?.intervals.find(({ name }) => name === interval)?.stall.longest;
    return longest === undefined ? undefined : Math.round(longest);
  };
  const { writes = 0, reads = 0, watchEvents = 0, retried = 0, failed = 0, lost = 0 } = clients ?? {};
  return {
    ...subject,
    verdict: isViolated ? "violated" : findings.length === 0 && clients !== undefined ? "held" : "inconclusive",
    findings,
    longestStallMs: inflicted ? stallIn(changeName) : undefined,
    controlStallMs: stallIn(controlName),
    ...{ writes, reads, watchEvents, retried, failed, lost },
    ...(clients && inflicted && { promises: [...promises, ...promisesToClients(clients), recovered(evidence)] }),
  };
}

const recovered = ({ troubles, doubts }: DrillEvidence): DrillPromise => ({
  id: "recovered",
  promised: "the other members, and one that returns, serve at the end",
  seen: troubles[0] ?? doubts[0] ?? "they do",
  isKept: troubles.length > 0 || doubts.length === 0 ? troubles.length === 0 : undefined,
});

/** Recorded before the fault and replaced at the end, so that a drill whose process is killed leaves a report. */
export const unfinishedReport = (subject: Subject): DrillReport => ({
  ...reportOf(subject, { inflicted: false, troubles: [], doubts: [] }),
  findings: finding("unfinished", [
    `the drill has not ended: it still runs, or its process was killed; check that ${subject.member} serves`,
    `its keys below ${drillPrefix} stay until the next drill deletes them`,
  ]),
});

export const isUnfinished = ({ findings }: DrillReport): boolean => findings.some(({ kind }) => kind === "unfinished");

/** After another run has finished the repair of a loss. No client has watched that, so no verdict becomes "held". */
export function finishedReport(report: DrillReport, { text, hashes, spare, advice }: Healed): DrillReport {
  const findings = [
    ...report.findings.filter(({ kind }) => kind !== "unfinished"),
    ...finding("incomplete", [`a later run has finished the repair, without clients: ${text}`]),
    ...finding("same-data", hashes === "differ" ? ["the members' hashes differ"] : []),
  ];
  return {
    ...report,
    verdict: hashes === "differ" ? "violated" : report.verdict,
    findings,
    advice,
    spare: spareOf(spare),
    openLoss: undefined,
  };
}

export const spareOf = (spare: Healed["spare"]): DrillReport["spare"] =>
  spare && { name: spare.name, endpoint: spare.client.url };

/** The longest of the members'. */
export const electionMsOf = ({ members = [] }: DrillReport): number | undefined =>
  Math.max(0, ...members.map(({ electionMs = 0 }) => electionMs)) || undefined;
