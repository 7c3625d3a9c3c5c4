/** The quorum depends on voters that are down, and that the cluster file no longer has. `up` cannot replace them. */
import { byHand, namesText, onlyIf, quorate } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { quorumOf } from "../../../observe/quorum.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { isLed, isSilent, namesIn } from "../of-observed.ts";

export interface LostOutsideFile {
  /** The members of the file that wait to be added. */
  readonly successors: readonly string[];
  readonly remedies: readonly Remedy[];
}

export function silentVotersOutsideFile({ access, members, listed = [] }: ClusterEvidence): MemberEvidence[] {
  const isVoter = ({ id }: MemberEvidence): boolean => listed.some((entry) => entry.id === id && !entry.isLearner);
  if (access.kind !== "cluster-file") return [];
  return members.filter((member) => member.isUnexpected === true && isSilent(member) && isVoter(member));
}

/** @returns undefined while the other voters are enough for a quorum */
export function lostOutsideFile(evidence: ClusterEvidence): LostOutsideFile | undefined {
  const { members, listed = [] } = evidence;
  const gone = namesIn(silentVotersOutsideFile(evidence));
  const voters = listed.filter(({ isLearner }) => !isLearner).length;
  if (gone.length === 0 || members.some(isLed) || voters - gone.length >= quorumOf(voters)) return undefined;
  const successors = namesIn(members.filter(({ compared }) => compared?.isUnlisted === true));
  const recover: Remedy = { kind: "recover", gone };
  const bringBack = byHand`bring ${namesText(gone)} back, and run ${quorate("up")}`;
  // Only a successor in the file shows that the operator has given these hosts up.
  const remedies =
    successors.length > 0
      ? [recover, onlyIf("they can still run with their data", bringBack)]
      : [bringBack, onlyIf("they are gone for good", recover)];
  return { successors, remedies };
}
