import { adviceWord, byHand, namesText, quorate, repeating } from "../../../base/errors/advice.ts";
import { generally } from "../../../base/errors/instructions.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { Facts } from "../../observe/facts.ts";
import { readListing } from "../../observe/member-list.ts";
import { mayHaveData, quorumOf } from "../../observe/quorum.ts";
import { isGone, mayBeRemoved } from "../rules/remove-members.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { HazardCheck } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";
import type { PlanRequest } from "../request.ts";

/** An unexpected member counts towards the quorum; it is removed only when the operator names it. */
export const membershipHazards: HazardCheck = ({ request, facts, spec, observation }) => {
  const { unexpectedMembers } = readListing(spec, observation);
  return Object.entries(facts.members).flatMap(([name, member]): Problem[] => {
    if (member.membership !== "unexpected" || request.remove.includes(name)) return [];
    const spare = spec.heal?.spares.find(({ peer }) => peer.url === member.listedPeerUrl);
    if (spare !== undefined) return [usedSpare(spare, facts)];
    if (mayBeRemoved(request, name, member)) return [];
    const message = `the running cluster has a member that the file does not name: ${name}, at ${member.listedPeerUrl}`;
    const next = `name it in the file, or remove it with --remove ${unexpectedMembers.get(name)?.id ?? adviceWord(name)}`;
    return [refuse("E_MEMBERSHIP", undefined, message, next)];
  });
};

/** An operator without the record of a replacement learns of it from the member list. */
function usedSpare({ name }: MemberSpec, { members }: Facts): Problem {
  const gone = Object.entries(members).filter(([, one]) => one.membership === "desired" && one.listed === "absent");
  const moving = `move ${name} from \`heal.spares\` to \`members\``;
  const next =
    gone.length === 0 ? moving : `remove ${namesText(gone.map(([one]) => one))} from the file, and ${moving}`;
  return refuse("E_REPLACED", undefined, `the spare ${name} is a member now; the file is older`, next);
}

/** Names in `--remove` that are unknown or in the cluster file. A member that is removed already is only a warning. */
export const removedHazards: HazardCheck = ({ request, facts }) =>
  request.remove.flatMap((name): Problem[] => {
    const membership = facts.members[name]?.membership;
    const problem = { code: "E_USAGE", member: undefined } as const;
    if (membership === "desired") {
      const message = `--remove ${name}: this member is in the cluster file`;
      return [
        {
          ...problem,
          message,
          severity: "refuse",
          ...adviceFor(request.spec, byHand`remove it from the file, and run ${quorate("up")}`),
        },
      ];
    }
    if (membership !== undefined) return [];
    if (request.past?.includes(name) === true)
      return [{ ...problem, message: `--remove ${name}: it has been removed already`, severity: "warn" }];
    if (!isListed(facts)) {
      const message = `--remove ${name}: no member serves, so the member list is unknown`;
      return [
        {
          ...problem,
          message,
          severity: "warn",
          ...generally(repeating`run the same command again when the cluster serves`),
        },
      ];
    }
    const message = `--remove ${name}: there is no such member or former member`;
    const possible = Object.keys(facts.members).filter((other) => facts.members[other]?.membership !== "desired");
    const expected = possible.length === 0 ? "none: every member is in the cluster file" : possible.join(", ");
    return [{ ...problem, message, severity: "refuse", expected, next: "correct the name, or omit --remove" }];
  });

/** Whether the member list is known, or there is no cluster yet. */
const isListed = ({ formed, members }: Facts): boolean =>
  formed === "no" || Object.values(members).some(({ listed }) => listed !== "unknown");

/**
 * While no member returns the member list, former members with data may be voters. Starting fewer members than a quorum
 * of all of them would leave a cluster that never serves.
 */
export const unlistedHazards: HazardCheck = ({ request, facts }) => {
  const members = Object.entries(facts.members);
  if (isListed(facts)) return [];
  const voters = members.filter(
    ([name, { data, marker, reachable }]) =>
      (mayHaveData(data) || marker === "yes") && !(request.remove.includes(name) && reachable !== "yes"),
  );
  const former = voters.filter(([, { membership, process }]) => membership === "former" && process !== "up");
  const startable = voters.filter(
    ([, { membership, process, data }]) => process === "up" || (membership === "desired" && data === "ours"),
  );
  const needed = quorumOf(voters.length);
  if (former.length === 0 || startable.length >= needed) return [];
  const names = former.map(([name]) => name).join(", ");
  const away = former.flatMap(([name, { reachable }]) => (reachable === "yes" ? [] : [`--remove ${name}`]));
  const left = away.length === 0 ? "" : `; if a member had left before the cluster stopped, give ${away.join(" ")}`;
  const message = `no member serves that could list the members, and ${names} may still be voters: ${startable.length} of ${voters.length} would run, ${needed} are needed`;
  const advice = adviceFor(
    request.spec,
    byHand`put ${names} back into the file, run ${quorate("up")}, then take ${former.length === 1 ? "it" : "them"} out${left}`,
  );
  const passing = members.some(([, { process }]) => process === "up") ? ({ passing: true } as const) : {};
  return [{ code: "E_NO_QUORUM", member: undefined, message, severity: "refuse", ...advice, ...passing }];
};

/** A cluster is not stopped or destroyed while members run whose hosts are not in the file. */
export const unexpectedMemberHazards: HazardCheck = ({ facts, goal, request }) =>
  Object.entries(facts.members)
    .filter(([, { membership, listed }]) => membership === "unexpected" && listed === "started")
    .map(([name, { listedPeerUrl }]) => {
      const isGivenUp = request.remove.includes(name);
      const givingUp = goal === "absent" ? `; if it has stopped for good, add --remove ${adviceWord(name)}` : "";
      return {
        ...{ code: "E_MEMBERSHIP", member: undefined, ...(isGivenUp && { limits: true as const }) },
        message: `${name} (${listedPeerUrl}) is a member, and neither the file nor the records name its host, so it is not reached`,
        severity: isGivenUp ? "warn" : "degraded",
        ...adviceFor(
          request.spec,
          byHand`stop it on its own host; or remove it first, with ${quorate("up", "--remove", name)}${givingUp}`,
        ),
      };
    });

/** When the host of a removed member returns, it starts that member. The cluster rejects it; the next run cleans up. */
export const awayMembers = ({ spec, remove }: PlanRequest, before: Facts, after: Facts): Problem[] =>
  spec.former
    .filter((member) => isGone(after, member.name) && !remove.includes(member.name) && !isMoving(before, member))
    .filter(({ name }) => before.members[name]?.isLeftAlone !== true)
    .map(({ name }) => ({
      code: "E_FORMER_AWAY",
      member: name,
      message: `the host of ${name} is unreachable, so its unit and data cannot be cleaned up`,
      severity: "warn",
      limits: true,
      ...adviceFor(
        spec,
        byHand`run ${quorate("up")} when it is back; if it never will be, ${quorate("up", "--remove", name)} forgets it`,
      ),
    }));

/** The member list has another name at its peer URL: the member is not removed, but moves to another address. */
const isMoving = ({ members }: Facts, { name, peer }: MemberSpec): boolean =>
  Object.entries(members).some(([other, { listedPeerUrl }]) => other !== name && listedPeerUrl === peer.url);
