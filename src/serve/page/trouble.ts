/** What is wrong with a cluster now, as `quorate status` and `quorate doctor` say it, and which alerts are part of it. */
import type { Alert, ClusterState, Diagnosis, Finding, Incident, Update, VerdictState } from "../web/protocol.ts";

type Cause = Finding | VerdictState["causes"][number];

export interface Trouble {
  readonly state: ClusterState["health"] | (typeof impacts)[Finding["impact"]];
  /** undefined: all members serve again, and the incident has yet to end. */
  readonly summary: string | undefined;
  readonly incident: Incident | undefined;
  readonly diagnosis: Diagnosis | undefined;
  /** The cause that lasts and matters most; during the first repair, the one that is repaired. */
  readonly cause: Cause | Incident["cause"];
  readonly otherCauses: readonly Cause[];
  /** What the incident began with, once that is no cause any more. */
  readonly firstCause: Incident["cause"];
  /** Something fails, and no cause explains it. */
  readonly lacksCause: boolean;
  /** The one thing that a person should do now. */
  readonly next: string | undefined;
  readonly alerts: readonly Alert[];
}

const impacts = { down: "critical", member: "warning", slow: "slow", risk: "at risk", note: "note" } as const;

/** Alerts that say again what the verdict and its causes say. */
const symptoms = new Set([
  "cluster-down",
  "cluster-unreachable",
  "member-down",
  "alarm",
  "data-differs",
  "node-fault",
  "healing",
]);
/** An alert may begin a little before its incident does. */
const leadMs = 60_000;

function openIncidentOf({ incidents }: ClusterState): Incident | undefined {
  return incidents?.find(({ ended }) => ended === undefined);
}

/** @returns undefined for a cluster without a fault and without an open incident */
export function troubleOf(cluster: ClusterState, { examination }: Pick<Update, "examination">): Trouble | undefined {
  const { health, verdict, members } = cluster;
  const incident = openIncidentOf(cluster);
  const diagnosis = examination?.diagnosis ?? cluster.diagnosis;
  const findings = diagnosis?.findings ?? [];
  const isSound = health === "healthy" && findings.length === 0 && diagnosis?.state !== "not-known";
  if (incident === undefined && (isSound || verdict === undefined)) return undefined;
  const causes = diagnosis === undefined ? (verdict?.causes ?? []) : [...findings, ...diagnosis.obstacles];
  const alerts = cluster.alerts.filter((alert) => isPartOf(alert, cluster, incident, causes));
  const isBusy = isRepairing(cluster);
  // Healing knows what the judges do not, such as that somebody works on the host.
  const left = isBusy ? undefined : incident?.left;
  if (isSound) {
    const nothing = { summary: undefined, diagnosis: undefined, cause: undefined, otherCauses: [], lacksCause: false };
    return { ...nothing, state: "healthy", incident, firstCause: incident?.cause, next: left, alerts };
  }
  const common = {
    state: health === "healthy" ? impacts[findings[0]?.impact ?? "member"] : health,
    summary: (health === "healthy" ? diagnosis : verdict)?.summary ?? "",
    incident,
    alerts,
  };
  // A repair changes the symptoms, and what doctor would advise meanwhile is no task for a person.
  if (isBusy) {
    const causesOfRepair = duringRepair(incident, causes);
    return { ...common, ...causesOfRepair, diagnosis: undefined, lacksCause: false, next: undefined };
  }
  const hasFailure = members.some(({ healthy, readOnly }) => healthy === false && !readOnly);
  const cause =
    causes.find(({ next }) => next === left) ??
    causes.find((one) => !isRisk(one)) ??
    (hasFailure ? undefined : causes[0]);
  return {
    ...common,
    diagnosis,
    cause,
    otherCauses: causes.filter((one) => one !== cause),
    firstCause: causes.some((one) => isFirstCause(one, incident)) ? undefined : incident?.cause,
    lacksCause: cause === undefined && (health === "healthy" || hasFailure),
    next: left ?? cause?.next ?? verdict?.next,
  };
}

/** It explains no failure. */
const isRisk = (cause: Cause): boolean => "impact" in cause && (cause.impact === "risk" || cause.impact === "note");

const isFirstCause = ({ id, members }: Cause, incident: Incident | undefined): boolean =>
  id === incident?.cause?.id && (incident.member === undefined || members.includes(incident.member));

/** A later run may be about what an earlier one has left behind. */
function duringRepair(
  incident: Incident | undefined,
  causes: readonly Cause[],
): Pick<Trouble, "cause" | "otherCauses" | "firstCause"> {
  if (incident?.cause === undefined) return { cause: causes[0], otherCauses: [], firstCause: undefined };
  const isFirstRun = incident.entries.filter(({ kind }) => kind === "acting").length <= 1;
  return isFirstRun
    ? { cause: incident.cause, otherCauses: [], firstCause: undefined }
    : { cause: undefined, otherCauses: [], firstCause: incident.cause };
}

function isPartOf(alert: Alert, cluster: ClusterState, incident: Incident | undefined, causes: readonly Cause[]) {
  if (symptoms.has(alert.kind) || causes.some(({ id }) => id === alert.cause?.id)) return true;
  // What was last known of a member that is down stays an alert, but is no longer news.
  if (cluster.members.some(({ name, role }) => name === alert.subject && role === "silent")) return true;
  return incident !== undefined && alert.since >= incident.began - leadMs;
}

/** The runs that the open incident tells of. */
export const incidentRuns = (cluster: ClusterState): readonly string[] =>
  openIncidentOf(cluster)?.entries.flatMap(({ run }) => run ?? []) ?? [];

export function isRepairing(cluster: ClusterState): boolean {
  const runs = incidentRuns(cluster);
  return cluster.runs.some(({ run, outcome }) => outcome === "running" && runs.includes(run));
}
