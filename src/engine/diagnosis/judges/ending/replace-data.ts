/** How a member gets sound data again: from the others, or else from what is left of its own. */
import { byHand, onlyIf, otherwise, quorate } from "../../../../base/errors/advice.js";
import type { Remedy } from "../../../../base/errors/remedy.js";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.js";
import { rosterOf } from "../peers/roster.js";
import { roomFirst } from "../space/disk-full.js";
import { isAllDataGone } from "./all-data-gone.js";
import { foundersOf, isBeyondQuorum, othersOf, survivorIn } from "./others.js";
import { alsoIf, hasNothingLeft, hasOnlyRemains, salvage } from "./salvage.js";
import { newBeginning } from "./started-empty.js";
import { hasRepairs } from "../../evidence/access.js";

export interface Replacing {
  /** The member's, where only the line with which it ended has it. */
  readonly id?: string | undefined;
  /** The alarm CORRUPT is armed. */
  readonly isAlarmed?: boolean;
  /** Nothing of its data is left to save. */
  readonly isEmpty?: boolean;
}

export function replaceData(evidence: ClusterEvidence, member: MemberEvidence, replacing: Replacing = {}): Remedy[] {
  return [...roomFirst(member), ...waysToData(evidence, member, replacing)];
}

const fromBackupOrRemains: readonly Remedy[] = [
  { kind: "restore" },
  onlyIf("there is no backup", byHand`${quorate("recover")} tries to save keys from the damaged databases`),
];

function waysToData(evidence: ClusterEvidence, member: MemberEvidence, replacing: Replacing): Remedy[] {
  const { id, isAlarmed, isEmpty } = replacing;
  const others = othersOf(evidence, member);
  const replace: Remedy = { kind: "replace-member", member: member.name, id, isAlarmed };
  // Their quorum is that of a cluster without the keys, which only this member may still have.
  const areOthersAnew = evidence.members.some((other) => other !== member && newBeginning(other) !== undefined);
  if (areOthersAnew && isEmpty !== true && hasRepairs(evidence.access)) return [{ kind: "recover" }];
  if (others === "quorum") return [replace];
  if (hasRepairs(evidence.access)) {
    const areAllDestroyed = others === "none" && evidence.members.every(hasNothingLeft);
    if (areAllDestroyed || isAllDataGone(evidence)) return [{ kind: "restore" }];
    if (others === "none" && evidence.members.every(hasOnlyRemains)) return [...fromBackupOrRemains];
    return others === "unknown" && !isBeyondQuorum(evidence, member)
      ? [replace, onlyIf("they have no quorum", { kind: "recover" })]
      : [{ kind: "recover" }];
  }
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
