/** Faults of members that give their status and answer reads, so that only further questions show them. */
import { byHand, command, joined, namesText, onlyIf, quorate, withBlank } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { quorumOf } from "../../observe/quorum.ts";
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import type { Judge } from "../finding.ts";
import { judgeBySight, namesIn } from "./of-observed.ts";
import { openedApart } from "./setup/opened-apart.ts";

const positionOf = ({ name, api }: MemberEvidence): string[] =>
  api?.state === "serving" ? [`${name}: revision ${api.revision}, Raft index ${api.raftIndex}`] : [];

const sharedMemberId = judgeBySight({
  id: "shared-member-id",
  cause: "two processes have one member ID: a disk was copied, or separate clusters have the same flags",
  remedy: "give clients only one of them",
  isCertain: true,
  degrades: true,
  sight: ({ members }) =>
    members.flatMap((member) => {
      const { name, id, compared } = member;
      if (compared?.twinOf === undefined) return [];
      return {
        members: [name],
        what: `${name} and ${compared.twinOf} are two processes with one member ID, ${id}`,
        evidence: positionOf(member),
        remedies: [
          byHand`they run on copies of one disk, or as separate clusters with the same flags; give clients only one of them`,
        ],
      };
    }),
});

const differInAnswers = judgeBySight({
  id: "revisions-differ",
  cause: "members have different revisions at the same Raft index, as after restores from different snapshots",
  remedy: "compare them with `quorate hash-check`",
  isCertain: true,
  degrades: true,
  leadsTo: ["data-inconsistent"],
  sight(evidence) {
    const differing = evidence.members.filter(({ compared }) => compared?.differingRevision !== undefined);
    if (differing.length === 0) return [];
    const revisions = differing.map(({ name, compared }) => `${name} ${compared?.differingRevision}`);
    return [
      {
        members: namesIn(differing),
        what: "the members have applied the same Raft entries, and have different data",
        evidence: [`revisions: ${revisions.join(", ")}`],
        remedies: toOneCopy(evidence, differing),
      },
    ];
  },
});

const revisionsDiffer: Judge = {
  ...differInAnswers,
  judge(evidence) {
    const observed = differInAnswers.judge(evidence);
    return observed.length > 0 ? observed : openedApart(evidence);
  },
};

/** Only doctor has the hashes. Those of a majority prove nothing about the revisions beyond the lowest. */
function toOneCopy({ access, listed }: ClusterEvidence, differing: readonly MemberEvidence[]): Remedy[] {
  const isExamined = differing.some(({ api }) => api?.state === "serving" && api.hash !== undefined);
  if (!isExamined || access.kind === "cluster-file")
    return [
      byHand`stop the clients that write, and run ${quorate("hash-check")}, which shows whether a majority agrees`,
    ];
  const revisionOf = ({ compared }: MemberEvidence): number => Number(compared?.differingRevision);
  const [newest] = differing.toSorted((a, b) => revisionOf(b) - revisionOf(a));
  if (newest === undefined) return [];
  const older = differing.filter((member) => revisionOf(member) < revisionOf(newest));
  const voters = listed?.filter(({ isLearner }) => !isLearner).length ?? differing.length;
  const remedies: Remedy[] =
    differing.length - older.length >= quorumOf(voters)
      ? older.map(({ name }) => ({ kind: "replace-member", member: name }))
      : [{ kind: "recover", survivor: newest.name }];
  const condition = `the data of ${newest.name}, which has the most writes, is to be kept`;
  return [byHand`stop the clients that write`, ...remedies.map((remedy) => onlyIf(condition, remedy))];
}

const logBehindDatabase = judgeBySight({
  id: "log-behind-database",
  texts: ["Unable to fetch the alarm list"],
  cause: "the write-ahead log was lost or replaced, so etcd takes new entries for old ones, and every write times out",
  remedy: "take a backup, and restore it",
  sight(evidence) {
    const skipping = evidence.members.filter(({ compared }) => compared?.skipsEntries === true);
    if (skipping.length === 0) return [];
    const members = namesIn(skipping);
    const what = `the write-ahead log of ${namesText(members)} is older than the database, so etcd skips new writes`;
    return [{ members, what, evidence: skipping.flatMap(positionOf), remedies: toNewLog(evidence, skipping) }];
  },
});

/** The database is whole, although Raft's numbers have begun again. A restore gives it a log that fits. */
function toNewLog({ access }: ClusterEvidence, [first]: readonly MemberEvidence[]): Remedy[] {
  if (access.kind === "cluster-file")
    return [byHand`run ${quorate("backup", "--accept-break")}, and then ${quorate("restore")}`];
  // etcdctl takes a snapshot from one endpoint only.
  const save = withBlank(command("etcdctl", "snapshot", "save", "FILE"));
  return [
    byHand`save the data with ${save} from ${first?.api?.url ?? "that member"}`,
    joined(", and ", byHand`restore every member from that file`),
  ];
}

export const answerJudges: readonly Judge[] = [sharedMemberId, revisionsDiffer, logBehindDatabase];
