/** A member waits for its disk, and the disk does not answer. */
import { hungDiskRemedies, hungDiskText } from "../../../observe/hung-disk.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { absence, effectIn } from "../of-observed.ts";
import { waiting } from "./consequences.ts";
import { hostOf } from "./roles.ts";

/** The last ones follow when the member is restarted, since its old process cannot end. */
const consequences: readonly string[] = [
  "slow-disk",
  "writes-time-out",
  "peer-hangs-up",
  "peer-backlog",
  "no-answer",
  "process-paused",
  ...absence,
  "process-failed",
  "port-taken",
  "database-locked",
];

export const diskHangs: Judge = {
  id: "disk-hangs",
  texts: ["blocked for more than", "timed out waiting for read index response"],
  cause: "a thread of etcd waits for its disk without end: the file system is frozen, or the storage does not answer",
  remedy: "thaw the file system, or bring the storage back; the member then goes on by itself",
  restoreIsUseless: true,
  judge: (evidence) => evidence.members.flatMap((member) => findingOf(evidence, member) ?? []),
};

function findingOf(evidence: ClusterEvidence, member: MemberEvidence): Found | undefined {
  const { name } = member;
  const disk = hostOf(member)?.hungDisk;
  // A member that still commits has a disk that is only slow.
  const isHealthy = evidence.verdict?.members.some((one) => one.name === name && one.state === "healthy") === true;
  if (disk === undefined || isHealthy) return undefined;
  return {
    members: [name],
    impact: effectIn(evidence).impact,
    symptom: evidence.verdict?.summary ?? `${name} can write nothing`,
    what: hungDiskText(name, disk),
    certainty: disk.isFrozen ? "certain" : "likely",
    evidence: [`host of ${name}: a thread of etcd has waited for ${disk.file ?? "a disk"} for at least 3 s`],
    remedies: hungDiskRemedies(name, disk),
    prevent: disk.isFrozen ? "take backups through etcd, and do not freeze its disk for snapshots" : undefined,
    restoreIsUseless: true,
    explains: [...waiting, ...consequences.map((id) => ({ id, members: [name] }))],
  };
}
