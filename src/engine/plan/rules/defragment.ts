import type { Connection, MemberEndpoint } from "../../../cluster-file/connection.ts";
import type { Facts } from "../../observe/facts.ts";
import { isVoter, quorum } from "../../observe/quorum.ts";
import { everyone } from "../../../cluster-file/spec.ts";
import { noUpkeep } from "../upkeep.ts";
import type { Rule, ProposedStage, PlanRequest } from "../request.ts";
import { isFull, transferFirst, leaderLast } from "./reliable-members.ts";

/** Defragments the members with enough free space to be worth a pause, or all members with `--force`. */
export const defragment: Rule<Connection> = (request, now) =>
  inTurn(request, now, ({ name }) => isWorthIt(request, now, name));

export const isWorthIt = ({ upkeep = noUpkeep }: PlanRequest<Connection>, now: Facts, name: string): boolean =>
  upkeep.force || (upkeep.threshold?.exceededBy.includes(name) ?? now.members[name]?.fragmented === "yes");

/** On a full cluster every member is defragmented: compaction alone does not make a database file smaller. */
export const defragmentAll: Rule<Connection> = (request, now) =>
  isFull(now) ? inTurn(request, now, () => true) : undefined;

/**
 * One member at a time, since it is unavailable meanwhile: followers first; the leader goes last, after it has
 * transferred leadership to a member that is done.
 */
function inTurn(
  request: PlanRequest<Connection>,
  now: Facts,
  isMeant: (member: MemberEndpoint) => boolean,
): ProposedStage | undefined {
  const done = now.defragmented ?? [];
  const open = request.spec.members.filter(
    (member) => isOpen(now, member) && !done.includes(member.name) && isMeant(member),
  );
  const [next] = leaderLast(now, open);
  if (next === undefined) return undefined;
  const step = { kind: "defragment-member" as const, member: next.name, downtime: isDowntime(request, now) };
  const transfer = transferFirst(
    everyone(request.spec),
    now,
    next.name,
    "before it is defragmented",
    (one) => !open.includes(one),
  );
  return transfer ?? { title: `defragment ${next.name}`, steps: [step] };
}

/** Whether an accepted pause stops the cluster. A single member that is full rejects writes anyway. */
export const isDowntime = ({ downtime, goal }: PlanRequest<Connection>, now: Facts): boolean =>
  quorum(now).spare < 1 && (downtime || (goal === "writable" && quorum(now).voters === 1));

/**
 * Whether the member can be defragmented now. Learners cannot: etcd refuses it, and their files are new. Without a
 * cluster file, a member that etcd no longer lists has no facts.
 */
export function isOpen(now: Facts, { name }: MemberEndpoint): boolean {
  const member = now.members[name];
  return member !== undefined && isVoter(member) && member.serving === "yes" && member.reachable !== "no";
}
