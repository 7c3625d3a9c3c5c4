import { byHand, namesText, onlyIf, otherwise, quorate } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { compareLineage, reasonText } from "../../../../data/lineage/compare.ts";
import { hasRepairs } from "../../evidence/access.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { advisedRepair } from "../../members/advised-repair.ts";
import { triageOf } from "../../members/wreck-in-evidence.ts";
import { dataDirOf } from "../../site-of.ts";
import { ageMs, spanOf } from "../log-events.ts";
import { newBeginning, restartedEmpty } from "./beginnings.ts";

/** After this time, the new data is what clients rely on. */
const dayMs = 86_400_000;

/** Where the members are in use with other data, the triage has nothing to say, and only a backup can set them back. */
function waysBack(evidence: ClusterEvidence): Remedy[] {
  const isTriaged = hasRepairs(evidence.access) && triageOf(evidence).kind !== "nothing";
  const repair: Remedy[] = isTriaged ? advisedRepair(evidence) : [{ kind: "restore" }];
  return [
    onlyIf("the old volumes still exist", byHand`stop the clients and etcd, and start etcd on the old volumes`),
    ...repair.map((remedy) => (remedy.if === undefined ? otherwise(remedy) : remedy)),
  ];
}

export const startedEmpty: Judge = {
  id: "started-empty",
  texts: ["all keys are gone", "revision 1"],
  cause: "etcd is healthy, but has begun a new cluster on an empty directory",
  remedy: "stop the clients, and find the old volume",
  judge(evidence) {
    // The member markers keep this from happening unasked.
    if (evidence.access.kind === "cluster-file") return [];
    const anew = evidence.members.flatMap((member) => {
      const event = newBeginning(member);
      return event === undefined ? [] : [{ member, event }];
    });
    const [first] = anew;
    if (first === undefined) return notContinuingBackup(evidence) ?? neverWritten(evidence);
    // Only one of the members that have begun together leads.
    const areAllAnew = evidence.members.every((member) => restartedEmpty(member) !== undefined);
    const members = (areAllAnew ? evidence.members : anew.map(({ member }) => member)).map(({ name }) => name);
    const byHandOnly = byHand`unless that was meant: stop the clients and etcd, and start etcd on the old volume, or restore a backup`;
    return [
      {
        ...spanOf(anew.map(({ event }) => event)),
        members,
        symptom: "etcd serves, but its earlier keys are gone",
        impact: "member",
        certainty: "likely",
        isPast: (ageMs(evidence, first.member, first.event) ?? 0) > dayMs,
        what: `${namesText(members)} had served before, and then began a new cluster on an empty directory`,
        evidence: [`log of ${first.member.name}: no data was in ${dataDirOf(first.member) ?? "its directory"}`],
        remedies:
          hasRepairs(evidence.access) && (areAllAnew || triageOf(evidence).kind !== "nothing")
            ? waysBack(evidence)
            : [byHandOnly],
        prevent: "set --initial-cluster-state=existing once the cluster has formed",
      },
    ];
  },
};

/** New containers have no log that would show their empty start. */
function notContinuingBackup(evidence: ClusterEvidence): Found[] | undefined {
  const { members, lastBackup } = evidence;
  const revisions = members.flatMap(({ api }) => (api?.state === "serving" && api.leaderId ? [api.revision] : []));
  const haveAllAnswered = revisions.length > 0 && revisions.length === members.length;
  if (lastBackup === undefined || !haveAllAnswered) return undefined;
  // The revisions are known also where the keys could not be read, and in the bundles of earlier releases.
  const present = { revision: BigInt(Math.max(...revisions)) };
  const { reason: fallen } = compareLineage({ revision: BigInt(lastBackup.revision) }, present);
  const why = fallen === undefined ? lastBackup.notContinued : reasonText(fallen);
  if (why === undefined) return undefined;
  const takenAt = `${new Date(lastBackup.at).toISOString().slice(0, 16).replace("T", " ")} UTC`;
  return [
    {
      members: members.map(({ name }) => name),
      symptom: `etcd serves, but its earlier keys ${fallen === undefined ? "may be" : "are"} gone`,
      impact: "member",
      certainty: "likely",
      what: "the members have bootstrapped an empty cluster on empty volumes, or have started on older data",
      evidence: [`the data does not continue the backup of ${takenAt}: ${why}`],
      remedies: [
        ...waysBack(evidence),
        onlyIf("that was meant", byHand`run ${quorate("backup", "--accept-break")}, which ends this finding`),
      ],
      prevent: "keep the volumes when the containers are replaced",
    },
  ];
}

function neverWritten({ members }: ClusterEvidence): Found[] {
  const revisions = members.flatMap(({ api }) => (api?.state === "serving" ? [api.revision] : []));
  if (revisions.length === 0 || revisions.some((revision) => revision !== 1)) return [];
  return [
    {
      members: [],
      symptom: "etcd has no keys",
      impact: "note",
      certainty: "possible",
      what: "its data never had keys: the cluster is new, or has started on an empty directory",
      test: "see whether the volume of its data is mounted",
      evidence: ["the revision is 1"],
      remedies: [byHand`if it should have keys, stop the clients, and find its old data`],
    },
  ];
}
