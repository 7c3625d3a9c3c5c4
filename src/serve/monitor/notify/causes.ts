/** Which finding explains which alert. Pure. */
import type { Finding } from "../../../engine/diagnosis/finding.ts";
import { isOutage } from "../../../engine/diagnosis/rank.ts";
import { spaceJudges } from "../../../engine/diagnosis/judges/space/judges.ts";
import type { Alert, AlertCause, ClusterState } from "../state.ts";

type Explains = (finding: Finding, subject: string) => boolean;

/** A finding without members is about all. */
const blames: Explains = ({ members }, member) => members.length === 0 || members.includes(member);
const isAboutSpace = ({ id }: Pick<Finding, "id">): boolean =>
  id === "space-alarm" || spaceJudges.some((judge) => judge.id === id);
const isAboutDisk = ({ id }: Finding): boolean => id === "disk-full";
const isAboutData = ({ id }: Finding): boolean => id === "data-inconsistent";

/** By the kind of an alert. The other kinds say their cause themselves. */
const explains: Readonly<Record<string, Explains>> = {
  "cluster-down": isOutage,
  "cluster-unreachable": isOutage,
  "member-down": (finding, member) => isOutage(finding) && finding.members.includes(member),
  "member-behind": (finding, member) => finding.impact !== "risk" && finding.members.includes(member),
  alarm: (finding, kind) => (kind === "NOSPACE" ? isAboutSpace(finding) : isAboutData(finding)),
  "data-differs": isAboutData,
  "database-full": (finding, member) => isAboutSpace(finding) && !isAboutDisk(finding) && blames(finding, member),
  "disk-full": (finding, member) => isAboutDisk(finding) && blames(finding, member),
};

export function causeOf({ kind, subject }: Alert, { diagnosis }: ClusterState): AlertCause | undefined {
  const finding = diagnosis?.findings.find((one) => explains[kind]?.(one, subject));
  if (finding === undefined) return undefined;
  const { id, what, certainty, evidence, next, test } = finding;
  return { id, what, certainty, evidence, next, test };
}

const sureness: Readonly<Record<AlertCause["certainty"], number>> = { possible: 0, likely: 1, certain: 2 };
/** These only say that the database is full. */
const withoutReason: readonly string[] = ["space-alarm", "quota-reached"];
/** What a full database looks like once it is compacted, and once it is defragmented. */
const stagesOfRepair: readonly string[] = ["free-pages", "alarm-armed"];

/** The alert with its present cause, which replaces that of the incident only when it explains more. */
export function withCause(alert: Alert, cause: AlertCause | undefined): Alert {
  if (cause === undefined || !explainsMore(cause, alert)) return { ...alert, cause };
  const { id, what, certainty } = cause;
  return { ...alert, cause, incidentCause: { id, what, certainty } };
}

function explainsMore(cause: AlertCause, { incidentCause: known }: Alert): boolean {
  if (known === undefined) return true;
  if (cause.id !== known.id && isAboutSpace(known)) {
    // Each step of a repair changes what fills the database.
    const isOpen = withoutReason.includes(known.id) || known.certainty === "possible";
    return isOpen && ![...stagesOfRepair, ...withoutReason].includes(cause.id);
  }
  return sureness[cause.certainty] >= sureness[known.certainty];
}
