import type { Connection } from "../../../cluster-file/connection.ts";
import type { Facts } from "../../observe/facts.ts";
import type { GoneMember } from "../gone-members.ts";
import { goneHazards } from "../hazards/gone.ts";
import type { PlanRequest, Rule } from "../request.ts";
import { isFit, leaderLast } from "../rules/reliable-members.ts";
import type { GoalKind } from "./goal.ts";

export const removalLabel = "before-removal";

const nextGone = ({ upkeep }: PlanRequest<Connection>, now: Facts): GoneMember | undefined =>
  upkeep?.removal?.members.find(({ name }) => (now.members[name]?.listed ?? "absent") !== "absent");

const save: Rule<Connection> = (request, now) => {
  if (nextGone(request, now) === undefined || now.saved.includes(removalLabel)) return undefined;
  const source = leaderLast(now, request.spec.members).find(({ name }) => isFit(now, name));
  if (source === undefined) return undefined;
  return { title: "save the database", steps: [{ kind: "save-snapshot", member: source.name, label: removalLabel }] };
};

const remove: Rule<Connection> = (request, now) => {
  const gone = nextGone(request, now);
  const facts = gone && now.members[gone.name];
  if (gone === undefined || facts === undefined) return undefined;
  const why = facts.listed === "unstarted" ? "has never started" : "is gone";
  return {
    title: `remove the ${facts.learner ? "learner" : "voter"} ${gone.name}, which ${why}`,
    steps: [{ kind: "remove-member", member: gone.name, peerUrl: facts.listedPeerUrl, goneId: gone.id }],
  };
};

/** The member list no longer has the members that the operator has called gone. */
export const removed: GoalKind<"removed", Connection> = {
  goal: "removed",
  rules: [save, remove],
  hazards: [goneHazards],
  nothingToDo: (cluster, but) => `Nothing to do: there is no member to remove from ${cluster}${but}.`,
  changesNoHost: true,
};
