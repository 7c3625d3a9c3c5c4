/** How a member gets sound data again: from the others, or else from what is left of its own. */
import { byHand, onlyIf, otherwise } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { advisedRepair } from "../../members/advised-repair.ts";
import { rosterOf } from "../peers/roster.ts";
import { roomFirst } from "../space/disk-full.ts";
import { foundersOf, isBeyondQuorum, othersOf, survivorIn } from "./others.ts";
import { alsoIf, salvage } from "./salvage.ts";
import { hasRepairs } from "../../evidence/access.ts";

export interface Replacing {
  /** The member's, where only the line with which it ended has it. */
  readonly id?: string | undefined;
  /** The alarm CORRUPT is armed. */
  readonly isAlarmed?: boolean;
  /** Nothing of its data is left to save. */
  readonly isEmpty?: boolean;
}

export function replaceData(evidence: ClusterEvidence, member: MemberEvidence, replacing: Replacing = {}): Remedy[] {
  const ways = hasRepairs(evidence.access) ? advisedRepair(evidence) : waysByHand(evidence, member, replacing);
  return [...roomFirst(member), ...ways];
}

/** Without quorate's repairs, little was read as a rule. So each way comes with its condition. */
function waysByHand(evidence: ClusterEvidence, member: MemberEvidence, replacing: Replacing): Remedy[] {
  const { id, isAlarmed, isEmpty } = replacing;
  const others = othersOf(evidence, member);
  const replace: Remedy = { kind: "replace-member", member: member.name, id, isAlarmed };
  if (others === "quorum") return [replace];
  const ofOwn = isEmpty === true ? [{ kind: "restore" } as const] : salvage(evidence, member);
  if (others === "none") return ofOwn;
  const survivor = survivorIn(evidence, member);
  // That is also so for one of two voters.
  if (survivor !== undefined && isBeyondQuorum(evidence, member)) return [{ kind: "recover", survivor }];
  if (others === "unknown" && foundersOf(member).length === 1 && rosterOf(evidence).length === 1)
    return [
      ...alsoIf("it is the only member, or the others are lost", ofOwn),
      onlyIf("the others have a quorum", replace),
    ];
  if (others === "unknown")
    return [onlyIf("the others have a quorum", replace), ...alsoIf("the others are lost", ofOwn)];
  const rejoin = [byHand`bring a quorum of the others back`, replace];
  if (survivor !== undefined) return [...rejoin, onlyIf("that is impossible", { kind: "recover", survivor })];
  return [...rejoin, ...alsoIf("the others are lost", ofOwn)];
}

/** An empty directory may be the mount point of a disk that has all the data. */
export const unlessUnmounted = (remedies: readonly Remedy[]): Remedy[] => [
  onlyIf("a disk is not mounted", byHand`mount it`),
  ...remedies.map((remedy) => (remedy.if === undefined ? otherwise(remedy) : remedy)),
];
