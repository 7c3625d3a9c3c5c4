import { factsAbout, type Facts } from "../../observe/facts.ts";
import { answeringQuorum } from "../../observe/quorum.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { joiningText } from "../bootstrap.ts";
import type { RuleFor } from "../request.ts";
import { desiredNext } from "../goal-version.ts";

/**
 * Members are added one at a time, as learners, and promoted when they have caught up. So the quorum never grows before
 * there is another working voter.
 */
export const join: RuleFor = (request, now, members = request.spec.members) => {
  const { spec } = request;
  if (answeringQuorum(now).spare < 0) return undefined;
  const learner = members.find((member) => factsAbout(now, member).learner);
  if (learner !== undefined) {
    const { process, listedPeerUrl } = factsAbout(now, learner);
    if (process !== "up") return undefined;
    const step = { kind: "promote-member" as const, member: learner.name, peerUrl: listedPeerUrl };
    return { title: `${learner.name} becomes a voter`, steps: [step] };
  }
  if (Object.values(now.members).some((member) => member.learner)) return undefined;
  const next = members.find((member) => isNew(now, member));
  if (next === undefined) return undefined;
  const added = { kind: "add-member" as const, member: next.name, peerUrl: next.peer.url };
  const { version, config, bootstrap, owner } = desiredNext(request, now, next);
  const started = {
    kind: "start-member" as const,
    member: next.name,
    unit: next.unit,
    config,
    version,
    bootstrap: { path: bootstrap.path, text: joiningText(spec, next, now), ...owner },
  };
  return { title: `${next.name} joins as a learner`, steps: [added, started] };
};

function isNew(now: Facts, member: MemberSpec): boolean {
  const { listed, data, process } = factsAbout(now, member);
  return listed === "absent" && data === "absent" && process !== "up";
}
