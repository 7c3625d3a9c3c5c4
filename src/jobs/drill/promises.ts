/** What a drill expects of the cluster, and what it saw. Pure. */
import type { DrillPromise } from "../../adapters/records/drill-report.ts";
import { isCut, roleFor, type Drill } from "../../cluster-file/drill.ts";
import { witnessName, type History, type Write } from "./history.ts";
import type { Healed } from "./loss.ts";
import { electionsIn, within, type Sighting, type Span } from "./sightings.ts";
import type { FindingKind, Verdict } from "./verdict.ts";

export interface FaultSeen extends Drill {
  readonly member: string;
  /** Where the clients reach it. */
  readonly url: string;
  readonly span: Span & { readonly isWhole: boolean };
  readonly history: History;
  readonly clients: Verdict;
  readonly sightings: readonly Sighting[];
}

const seconds = (milliseconds: number): string => `${(milliseconds / 1_000).toFixed(1)} s`;

const ofOrder: readonly FindingKind[] = ["stale-read", "disorder", "revision-decreased", "shared-revision"];

function countOf({ findings }: Verdict, kinds: readonly FindingKind[]): number {
  return findings.reduce((sum, { kind, count }) => sum + (kinds.includes(kind) ? count : 0), 0);
}

/** Those of every drill. The clients' findings have the details. */
export function promisesToClients(clients: Verdict): DrillPromise[] {
  const { writes, reads, watchEvents, retried, failed, lost } = clients;
  const isUnread = countOf(clients, ["unreadable"]) > 0;
  const isWrong = countOf(clients, ["lost-write", "written-twice", "foreign-value"]) > 0;
  const disordered = countOf(clients, ofOrder);
  const ofWatches = countOf(clients, ["watch-lost", "watch-twice", "watch-disorder", "watch-failed"]);
  const hasLease = countOf(clients, ["lease-lost"]) === 0;
  return [
    {
      id: "durable",
      promised: "the keys hold exactly what was acknowledged",
      seen: isUnread ? "they could not be read at the end" : `${writes} writes acknowledged, ${lost} lost`,
      isKept: isUnread && !isWrong ? undefined : !isWrong,
    },
    {
      id: "linearizable",
      promised: "reads and writes are linearizable",
      seen: `${reads + writes} answers, ${disordered} out of order or stale`,
      isKept: disordered === 0,
    },
    {
      id: "watches",
      promised: "watches get every write once, and in order",
      seen: `${watchEvents} events, ${ofWatches} faults`,
      isKept: ofWatches === 0,
    },
    {
      id: "available",
      promised: "every request gets an answer, and a lease lasts",
      seen: `${retried} retried, ${failed} failed; the lease ${hasLease ? "lasted" : "was lost"}`,
      isKept: failed === 0 && hasLease,
    },
  ];
}

export function promisesOfFault(seen: FaultSeen): DrillPromise[] {
  if (seen.fault === "freeze-leader") return [newLeader(seen), writesGoOn(seen), noStaleRead(seen)];
  if (!isCut(seen.fault)) return [];
  if (seen.oneWay === true) return [writesGoOn(seen)];
  return [...(roleFor(seen.fault) === "leader" ? [newLeader(seen)] : []), writesGoOn(seen), noWriteAlone(seen)];
}

/** What has not happened in a fault that was cut short might still have. */
const hasHappened = (isSeen: boolean, { span }: FaultSeen): boolean | undefined =>
  isSeen || span.isWhole ? isSeen : undefined;

function newLeader(seen: FaultSeen): DrillPromise {
  const { sightings, member, span } = seen;
  const first = electionsIn(sightings).find(({ at, leader }) => at >= span.from && at <= span.to && leader !== member);
  return {
    id: "new-leader",
    promised: "another member takes the lead",
    seen: first ? `${first.leader}, after ${seconds(first.at - span.from)}` : `none in ${seconds(span.to - span.from)}`,
    isKept: hasHappened(first !== undefined, seen),
  };
}

/** Only the first few retries are recorded, so the last attempt may have begun later. */
const lastAttemptOf = ({ invoked, retries }: Write): number => retries?.at(-1)?.at ?? invoked;

const acknowledgedIn = ({ writes }: History, { from, to }: Span): Write[] =>
  writes.filter((write) => write.revision !== undefined && lastAttemptOf(write) >= from && write.returned <= to);

function writesGoOn(seen: FaultSeen): DrillPromise {
  const { history, span } = seen;
  const middle = (span.from + span.to) / 2;
  const late = acknowledgedIn(history, span).filter(({ returned }) => returned >= middle).length;
  return {
    id: "writes-go-on",
    promised: "writes go on while the fault lasts",
    seen: `${late} acknowledged in its second half`,
    isKept: hasHappened(late > 0, seen),
  };
}

function noWriteAlone({ history, span, url, member, sightings }: FaultSeen): DrillPromise {
  const acknowledged = acknowledgedIn(history, span).filter(({ via }) => via === url).length;
  const attempts = history.writes.flatMap(({ retries = [] }) => retries);
  const unanswered = attempts.filter(({ via, at }) => via === url && at >= span.from && at <= span.to).length;
  const wasAsked = unanswered > 0 && within(sightings, member, span).some(({ status }) => status !== undefined);
  return {
    id: "no-write-alone",
    promised: "the isolated member acknowledges no write",
    seen: `${acknowledged} of the ${acknowledged + unanswered} that it got`,
    isKept: acknowledged > 0 || wasAsked ? acknowledged === 0 : undefined,
  };
}

/** A member that has lost its leader may refuse a waiting read, which is right too. */
function noStaleRead({ history, span, clients }: FaultSeen): DrillPromise {
  const hasWaited = ({ invoked }: { readonly invoked: number }): boolean => invoked >= span.from && invoked <= span.to;
  const own = history.reads.filter(({ client }) => client === witnessName);
  const answered = own.filter(hasWaited).length;
  const refused = (history.refusals ?? []).filter(hasWaited).length;
  const wrong = countOf(clients, ofOrder);
  const wasAsked = own.some(({ returned }) => returned >= span.to) && answered + refused > 0;
  return {
    id: "no-stale-read",
    promised: "the old leader gives no stale read when it wakes",
    seen: `of the reads that waited for it, ${answered} were answered and ${refused} failed; ${wrong} answers were wrong`,
    isKept: wrong > 0 || wasAsked ? wrong === 0 : undefined,
  };
}

export function promisesOfHealing({ fault }: Drill, healed: Healed): DrillPromise[] {
  const { outcome, text, hashes } = healed;
  const repair: DrillPromise = {
    id: fault === "lose-host" ? "spare-votes" : "rebuilt",
    promised: fault === "lose-host" ? "healing makes a spare a voter" : "healing rebuilds the member",
    seen: text,
    isKept: outcome === "open" ? undefined : outcome === "repaired",
  };
  if (hashes === undefined) return [repair];
  const compared = { equal: "equal", differ: "different", open: "not compared" }[hashes];
  const isKept = hashes === "open" ? undefined : hashes === "equal";
  return [
    repair,
    { id: "same-data", promised: "the new member has the same data", seen: `hashes ${compared}`, isKept },
  ];
}
