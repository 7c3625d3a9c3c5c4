/** The list of incidents, newest first: when one begins and ends, its cause, and its entries. */
import { tasksAfter, type Replacement } from "../../../cluster-file/replacements.ts";
import { isOutage as isOutageFinding } from "../../../engine/diagnosis/rank.ts";
import type { ApiState } from "../../../jobs/watch/api.ts";
import { isOutage } from "../outage.ts";
import type { Diagnosis, Incident, IncidentEntry } from "../state.ts";
import { seeDoctor } from "../../../jobs/heal/decision.ts";
import { hasFailed, type Sight } from "../../../jobs/heal/sight.ts";
import type { StoredIncident } from "../../../jobs/heal/stored.ts";
import { otherCausesOf, sureness } from "./incident-story.ts";

const mostIncidents = 20;
const mostEntries = 40;

export interface Trouble extends Pick<StoredIncident, "topic" | "member"> {
  /** A clause. */
  readonly text: string;
}

/** @param returned replaced members whose hosts are back */
export function troubleIn(api: ApiState, sight: Sight, [returned]: readonly string[]): Trouble | undefined {
  const failed = sight.members.filter(hasFailed);
  if (isOutage(api) || api.health === "degraded" || failed.length > 0) {
    const member = failed.length === 1 ? failed[0]?.name : undefined;
    return { topic: "members", member, text: api.verdict?.summary ?? "not all members serve" };
  }
  if (returned !== undefined)
    return { topic: "returned", member: returned, text: `the host of the former member ${returned} answers again` };
  return sight.isNearQuota ? { topic: "space", text: "the database has more than 80 % of its quota" } : undefined;
}

export const openIn = ([newest]: readonly StoredIncident[]): StoredIncident | undefined =>
  newest?.ended === undefined ? newest : undefined;

export function withIncident(incidents: readonly StoredIncident[], trouble: Trouble, began: number): StoredIncident[] {
  const { topic, member, text } = trouble;
  const noticed = { at: began, kind: "noticed", reason: { id: topic, text } } as const;
  const id = `${new Date(began).toISOString().replaceAll(/[:.]/g, "-")}-${topic}`;
  return [{ id, topic, began, member, entries: [noticed] }, ...incidents].slice(0, mostIncidents);
}

export const findingsOf = ({ topic }: StoredIncident, diagnosis: Diagnosis | undefined): Diagnosis["findings"] =>
  diagnosis?.findings.filter((one) => topic === "space" || isOutageFinding(one)) ?? [];

/** What `quorate doctor` advises now. The advice for the first cause may have been followed, or no longer work. */
export function adviceNow(incident: StoredIncident, diagnosis: Diagnosis | undefined): string | undefined {
  if (incident.topic === "members" && diagnosis?.state === "healthy") return undefined;
  return findingsOf(incident, diagnosis)[0]?.next ?? seeDoctor;
}

/** Once a run has begun, the findings are those of the repair. */
export function causeNow(incident: StoredIncident, diagnosis: Diagnosis | undefined): StoredIncident["cause"] {
  const { topic, member, entries, cause } = incident;
  if (topic === "returned" || entries.some(({ kind }) => kind === "acting")) return cause;
  const finding = findingsOf(incident, diagnosis).find(
    ({ members }) => member === undefined || members.includes(member),
  );
  if (finding === undefined || sureness[finding.certainty] < sureness[cause?.certainty ?? "possible"]) return cause;
  const { id, what, certainty, evidence, next, test } = finding;
  return { id, what, certainty, evidence, next, test };
}

const isOfRun = ({ kind }: IncidentEntry): boolean => kind === "acting" || kind === "done" || kind === "failed";

/** A decision is entered once between two runs, so that one which comes and goes fills no list. */
export function isNews({ entries }: StoredIncident, entry: IncidentEntry): boolean {
  const isSame = ({ kind, reason, run }: IncidentEntry): boolean =>
    kind === entry.kind && reason.id === entry.reason.id && (!isOfRun(entry) || run === entry.run);
  return !entries.slice(isOfRun(entry) ? 0 : entries.findLastIndex(isOfRun) + 1).some(isSame);
}

export function addEntry(incident: StoredIncident, entry: IncidentEntry): void {
  incident.entries.push(entry);
  if (incident.entries.length > mostEntries) incident.entries.splice(1, 1);
}

/** @param replacements those that the cluster file does not have yet */
export function incidentViews(incidents: readonly StoredIncident[], replacements: readonly Replacement[]): Incident[] {
  const replacing = incidents.find(({ entries }) =>
    entries.some(({ kind, reason }) => kind === "done" && reason.id === "replace"),
  );
  return incidents.map((incident) => {
    const { id, began, ended, member, cause, entries, signs, losses } = incident;
    const otherCauses = otherCausesOf(incident);
    const edit = incident === replacing && replacements.length > 0 ? tasksAfter(replacements) : undefined;
    return {
      id,
      began,
      ended,
      member,
      cause,
      otherCauses,
      signs,
      losses,
      entries: [...entries],
      left: incident.left ?? edit,
    };
  });
}

const openings: Readonly<Record<IncidentEntry["kind"], string>> = {
  noticed: "noticed",
  waiting: "healing waits",
  "not-acting": "healing leaves this to a person",
  "would-act": "healing would act",
  acting: "healing acts",
  done: "healing is done",
  failed: "healing has failed",
};

export const entryLine = ({ kind, reason }: Pick<IncidentEntry, "kind" | "reason">): string =>
  `${openings[kind]}: ${reason.text}`;
