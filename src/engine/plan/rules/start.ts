import { factsAbout, type Facts } from "../../observe/facts.ts";
import { isLive, runningQuorum } from "../../observe/quorum.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { StartMember } from "../../steps/start-member.ts";
import { joiningText } from "../bootstrap.ts";
import type { Rule, RuleFor, PlanRequest } from "../request.ts";
import { desiredNext } from "../goal-version.ts";
import { canBeTold } from "./update-addresses.ts";

/**
 * While no member runs, the member with the lowest peer URL goes first and the rest follow when its peer port answers:
 * a fresh etcd asks every peer URL in ascending order whether the cluster exists already, and a peer that listens but
 * does not serve yet costs a whole second (server/etcdserver isMemberBootstrapped).
 */
export const startFirst: Rule = (request, now) => {
  if (Object.values(now.members).some(isLive)) return undefined;
  const startable = request.spec.members
    .filter((member) => canStart(now, member) && !factsAbout(now, member).learner)
    .sort((a, b) => (a.peer.url < b.peer.url ? -1 : 1));
  const [first] = crampedLast(now, startable);
  return first && { title: "start the first member", steps: [start(request, now, first)] };
};

export const startRest: RuleFor = (request, now, members = request.spec.members) => {
  const forming = runningQuorum(now).spare < 0;
  // A learner gets the member list from the others, which can return it only with a quorum.
  const startable = members.filter(
    (member) => canStart(now, member) && !canBeTold(now, member) && !(forming && factsAbout(now, member).learner),
  );
  const together = forming ? startable : crampedLast(now, startable).slice(0, 1);
  return {
    title: forming ? "start the other members together" : "start a stopped member",
    steps: together
      .map((member) => start(request, now, member))
      .map((step) => (forming && step.bootstrap !== undefined ? { ...step, together: true } : step)),
  };
};

/** A start that fails ends the run, so one that may fail for its disk must not come before the others. */
export const crampedLast = (now: Facts, members: readonly MemberSpec[]): MemberSpec[] => [
  ...members.filter((member) => factsAbout(now, member).isCramped !== true),
  ...members.filter((member) => factsAbout(now, member).isCramped === true),
];

/** Whether it has its own data, or never had any: a member must not return without writes that it acknowledged. */
function canStart(now: Facts, member: MemberSpec): boolean {
  const { process, data, marker, listed, listedPeerUrl } = factsAbout(now, member);
  if (process === "up") return false;
  if (data !== "absent") return data === "ours" && listed !== "absent";
  // A marker, if there is one, belongs to an earlier member ID: the member list has a new entry that has not started
  // yet. The member can start only at the peer URL of this entry, and a learner's peer URL is never updated.
  if (listed === "unstarted") return listedPeerUrl === member.peer.url;
  return now.formed === "no" && listed === "unknown" && marker !== "yes";
}

function start(request: PlanRequest, now: Facts, member: MemberSpec): StartMember {
  const { spec } = request;
  const { learner, added, data } = factsAbout(now, member);
  const { config, bootstrap: first, owner, version } = desiredNext(request, now, member);
  // An added member joins the others. At a first start every member forms the cluster, even if some already serve.
  const text = learner || added === true ? joiningText(spec, member, now) : first.text;
  const bootstrap = data === "ours" ? undefined : { path: first.path, text, ...owner };
  return { kind: "start-member", member: member.name, unit: member.unit, config, version, bootstrap };
}
