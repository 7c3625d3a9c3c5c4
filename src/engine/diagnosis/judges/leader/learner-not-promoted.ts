import type { Access } from "../../evidence/cluster-evidence.ts";
import { givenMembers, isLed, judgeBySight } from "../of-observed.ts";

/**
 * A cluster file and a workload, which has no flags for etcdctl, name only voters. Behind endpoints, a learner may be
 * meant to stay one.
 */
const namesVoters = ({ kind, canRepair, etcdctlFlags }: Access): boolean =>
  kind === "cluster-file" || (canRepair === true && etcdctlFlags === undefined);

export const learnerNotPromoted = judgeBySight({
  id: "learner-not-promoted",
  cause: "a member has joined as a learner and has no vote yet, as after a run that was cut short",
  remedy: "promote it",
  isCertain: true,
  degrades: true,
  restoreIsUseless: true,
  sight: (evidence) =>
    (namesVoters(evidence.access) ? givenMembers(evidence) : [])
      .filter((member) => isLed(member) && evidence.listed?.some(({ id, isLearner }) => isLearner && id === member.id))
      .map(({ name }) => ({
        members: [name],
        what: `${name} is still a learner, and has no vote`,
        evidence: [`the member list has ${name} as a learner`],
        remedies: [{ kind: "promote-member", member: name }],
      })),
});
