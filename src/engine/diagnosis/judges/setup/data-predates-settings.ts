import { byHand, command, namesText, onlyIf, otherwise, quorate, withBlank } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { predatesSettings } from "../../../members/predates-settings.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { latestValue } from "../metrics.ts";
import { namesIn } from "../of-observed.ts";

export const dataPredatesSettings: Judge = {
  id: "data-predates-settings",
  texts: ["8e9e05c52164694d", "http://localhost:2380"],
  cause: "etcd ran before its settings listed the members, as Debian's package does, so each is a cluster of one",
  remedy: "find the member that has your keys, save a snapshot of it, and restore that snapshot on all members",
  judge(evidence) {
    if (!hasNeverFormed(evidence)) return [];
    const { members } = evidence;
    return [
      {
        members: namesIn(members),
        symptom: `${namesText(namesIn(members))} each serve a cluster of their own`,
        impact: "down",
        certainty: "certain",
        what: "their data is from a start before their settings listed each other, and etcd ignores initial-cluster once it has data",
        evidence: members.map((member) => `${member.name} has etcd's default member ID, and ${keysText(member)}`),
        remedies: joining(members),
        explains: ["all-data-lost", "data-missing", "founded-anew", "started-empty", "shared-member-id"].map((id) => ({
          id,
        })),
      },
    ];
  },
};

/** Hosts that were installed again look the same, and then a backup tells of the cluster that they had. */
function hasNeverFormed({ access, members, lastBackup, namesakeBackup }: ClusterEvidence): boolean {
  if (access.canRepair !== true || members.length < 2 || (lastBackup ?? namesakeBackup) !== undefined) return false;
  return members.every(
    ({ id, settings, compared }) =>
      compared?.hasOwnCluster === true && predatesSettings(id, settings?.["initial-cluster"]),
  );
}

const revisionOf = ({ metrics }: MemberEvidence): number | undefined =>
  latestValue(metrics, "etcd_debugging_mvcc_current_revision");

function keysText(member: MemberEvidence): string {
  const revision = revisionOf(member);
  if (revision === undefined) return "may have keys";
  return revision === 1 ? "no keys" : `is at revision ${revision}`;
}

/** After a mere `member update`, a new member replays the first peer URL, and dials localhost for its leader. */
function joining(members: readonly MemberEvidence[]): Remedy[] {
  const used = members.filter((member) => revisionOf(member) !== 1);
  const [kept] = used;
  const restore = withBlank(quorate("restore", "--snapshot", "FILE"));
  if (kept === undefined)
    return [
      onlyIf("these hosts had keys before", byHand`run ${restore}`),
      otherwise(byHand`stop etcd on every host, move the data directories aside, and start all members together`),
    ];
  const save = withBlank(command("etcdctl", "snapshot", "save", "FILE"));
  const source = used.length === 1 ? kept.name : "the member whose keys are to stay";
  return [
    byHand`stop the clients, and save the keys of ${source} with ${save}, using only that member's endpoint`,
    byHand`run ${restore}, which makes one cluster with these keys, and keeps the old directories`,
  ];
}
