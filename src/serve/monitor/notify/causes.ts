/** Which finding explains which alert. Pure. */
import type { Finding } from "../../../engine/observe/causes/finding.js";
import { isOutage } from "../../../engine/observe/causes/rank.js";
import { spaceJudges } from "../../../engine/observe/causes/space/judges.js";
import type { Alert, AlertCause, ClusterState } from "../state.js";

type Explains = (finding: Finding, subject: string) => boolean;

/** A finding without members is about all. */
const blames: Explains = ({ members }, member) => members.length === 0 || members.includes(member);
const isAboutSpace = ({ id }: Finding): boolean => id === "space-alarm" || spaceJudges.some((judge) => judge.id === id);
const isAboutDisk = ({ id }: Finding): boolean => id === "disk-full";
const isAboutData = ({ id }: Finding): boolean => id === "data-inconsistent";

/** By the kind of an alert. The other kinds say their cause themselves. */
const explains: Readonly<Record<string, Explains>> = {
  "cluster-down": isOutage,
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
