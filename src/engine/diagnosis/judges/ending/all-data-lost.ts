/** The loss of every copy is the headline, whatever each member does about its own. */
import { byHand, onlyIf, quorate } from "../../../../base/errors/advice.ts";
import type { MemberState } from "../../../triage/wreck.ts";
import { hasRepairs } from "../../evidence/access.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { memberNamed } from "../../loss.ts";
import { advisedRepair, hasServed } from "../../members/advised-repair.ts";
import { triageOf, wreckIn } from "../../members/wreck-in-evidence.ts";
import { isEmpty } from "../copies.ts";
import { isLed, namesIn } from "../of-observed.ts";
import { unlessUnmounted } from "./replace-data.ts";

export const allDataLost: Judge = {
  id: "all-data-lost",
  texts: [],
  cause: "no member has data from which the cluster can go on: each is empty, or damaged beyond use",
  remedy: "restore a backup",
  judge(evidence) {
    const choice = hasRepairs(evidence.access) ? triageOf(evidence) : undefined;
    if (choice?.kind !== "restore" || choice.why !== "no-copy" || !hasServed(evidence)) return [];
    const { members } = wreckIn(evidence);
    // Other findings say the same of one member, of a cluster that serves, and of members with markers.
    if (members.length < 2 || evidence.members.every(isLed) || evidence.access.kind === "cluster-file") return [];
    const isEmptied = members.some(({ state }) => state === "empty");
    const isInUse = evidence.members.some((member) => isLed(member) && !isEmpty(member));
    const repair = isEmptied ? unlessUnmounted(advisedRepair(evidence)) : advisedRepair(evidence);
    const accept = onlyIf("the new cluster was meant", byHand`run ${quorate("backup", "--accept-break")} instead`);
    return [
      {
        members: namesIn(members),
        symptom: "the cluster has lost its data on every member",
        impact: "down",
        certainty: isInUse ? "likely" : "certain",
        what: "no member has data from which the cluster can go on",
        evidence: members.map(({ name, state }) => `${name} ${signOf(state, memberNamed(evidence, name))}`),
        remedies: isInUse ? [...repair, accept] : repair,
        explains: ["data-missing", "founded-anew", "started-empty"].map((id) => ({ id })),
      },
    ];
  },
};

function signOf(state: MemberState, member: MemberEvidence): string {
  if (state !== "empty") return "has no usable data";
  return isLed(member) || member.compared?.hasOwnCluster === true ? "has bootstrapped an empty cluster" : "has no data";
}
