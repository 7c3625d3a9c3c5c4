import { namesText } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { isSuccessorOf } from "../../../../cluster-file/replaced-member.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { advisedRepair, hasServed } from "../../members/advised-repair.ts";
import { wreckIn } from "../../members/wreck-in-evidence.ts";
import { eventsOf } from "../log-events.ts";
import { asFound, installedOf, lacksData, namesIn, silentMembers, type Sighting } from "../of-observed.ts";
import { findingsOf, type Ending } from "./ending.ts";
import { wasKilledForMemory } from "./out-of-memory.ts";
import { replaceData, unlessUnmounted } from "./replace-data.ts";
import { lastingEnd } from "./runs.ts";
import { hasRepairs } from "../../evidence/access.ts";

/** With a cluster file, the member marker tells that. */
const hasServedFromNothing = (member: MemberEvidence): boolean =>
  member.service === undefined && lacksData(member) && eventsOf(member, "ready").length > 0;

/** The member list shows that it is not new, whatever etcd makes of its bootstrap settings. */
function isEmptiedMember(member: MemberEvidence, evidence: ClusterEvidence): boolean {
  if (evidence.access.canRepair !== true || member.compared?.hasOwnCluster === true) return false;
  const { members } = wreckIn(evidence);
  const { state, seat, isUnstarted } = members.find(({ name }) => name === member.name) ?? {};
  const isSuccessor = members.some(({ name }) => isSuccessorOf(member.name, name));
  const wasMember = (seat === "voter" && isUnstarted !== true) || isSuccessor || eventsOf(member, "ready").length > 0;
  return state === "empty" && wasMember && hasServed(evidence);
}

export const dataMissing: Ending = {
  id: "data-missing",
  texts: ["has already been bootstrapped"],
  cause: "the member has had data, and its directory is empty now",
  remedy: "mount its disk, or rebuild the member",
  leadsTo: ["damaged-log", "stopped-by-signal"],
  liesIn: "data",
  // etcd makes an empty database before it finds that it is not new.
  inFiles: (member, evidence) => {
    const { data } = member;
    if (hasServedFromNothing(member)) return `nothing is in ${data?.path}, although it has served`;
    if (isEmptiedMember(member, evidence)) return "it has started on an empty directory, although it is no new member";
    const isEmpty = data?.files?.damage?.part === "no-log" && data.files.database?.appliedIndex === 0;
    // Any start that fails leaves such files.
    return isEmpty && lastingEnd(member) === undefined ? "there is no log, and the database is empty" : undefined;
  },
  explain: ({ evidence, member, event }) => {
    const replace: Remedy[] = hasRepairs(evidence.access)
      ? advisedRepair(evidence)
      : replaceData(evidence, member, { id: event?.fields["id"], isEmpty: true });
    return {
      clause: "its data is missing",
      what: `the data of ${member.name} is missing`,
      ...(event === undefined &&
        (hasServedFromNothing(member) || isEmptiedMember(member, evidence)
          ? { certainty: "likely" }
          : { certainty: "possible", test: "a new member that never joined has the same files" })),
      remedies: unlessUnmounted(replace),
    };
  },
};

/** The member marker shows that it has had data. */
export const hasLostData = (member: MemberEvidence): boolean =>
  installedOf(member)?.isMarked === true && lacksData(member);

/** It cannot be started as it is, so a guess at why it has ended is left out. An OOM kill would also hit its successor. */
const afterAStop = (emptied: readonly MemberEvidence[]): Pick<Judge, "leadsTo"> => ({
  leadsTo: ["stopped-by-signal", ...(emptied.some(wasKilledForMemory) ? [] : ["out-of-memory"])],
});

export const dataMissingJudge: Judge = {
  id: dataMissing.id,
  texts: dataMissing.texts,
  cause: dataMissing.cause,
  remedy: dataMissing.remedy,
  judge(evidence) {
    const emptied = silentMembers(evidence).filter(hasLostData);
    const others = evidence.members.filter(({ name }) => !namesIn(emptied).includes(name));
    return [
      ...(emptied.length === 0 ? [] : [asFound(afterAStop(emptied), ofMarkers(evidence, emptied), evidence)]),
      ...others.flatMap((member) => findingsOf(dataMissing, evidence, member)),
    ];
  },
};

const ofMarkers = (evidence: ClusterEvidence, emptied: readonly MemberEvidence[]): Sighting => ({
  members: namesIn(emptied),
  what: `the data of ${namesText(namesIn(emptied))} is missing`,
  evidence: emptied.map(({ name, data }) => `host of ${name}: nothing is in ${data?.path}`),
  remedies: unlessUnmounted(advisedRepair(evidence)),
});
