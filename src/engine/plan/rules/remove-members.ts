/**
 * Removes members: lost ones before anything is added, others while there are more voters than desired. The order
 * matters, since removing a member can lower the quorum, and adding one can raise it. An unexpected member is removed
 * only when the operator names it, or when it has never started.
 */
import { factsAbout, type Facts, type MemberFacts } from "../../observe/facts.ts";
import { trustRoot } from "../../observe/question.ts";
import { answeringQuorum, canRemove, isLive, isVoter, without } from "../../observe/quorum.ts";
import { homeOf } from "../../../cluster-file/former-members.ts";
import type { Rule, ProposedStage, PlanRequest } from "../request.ts";
import { renamed } from "./move-foreign-data.ts";
import { transferFirst } from "./reliable-members.ts";
import { join } from "node:path";
import { clientUnitsOf } from "../../../cluster-file/clients/listed-client.ts";
import { stopsOfLeftAlone } from "./stop.ts";

/**
 * A member that will not return raises the quorum without contributing to it, so it is removed first. A desired member
 * is removed, and added again as a new one, if its data is gone for good, as the operator says, or if it never started
 * and is listed at another address than the file's (it cannot start). While its host is unreachable, a desired member
 * stays.
 */
export const removeLostMembers: Rule = (request, now) => {
  if (answeringQuorum(now).spare < 0) return undefined;
  for (const [name, member] of Object.entries(now.members)) {
    if (!isDead(request, name, member) || !canRemove(now, name)) continue;
    const why = member.listed === "started" ? "has lost its data" : "was added with another address";
    if (member.membership === "desired") return remove(name, member, `${name} ${why}`);
    if (isReplaceable(request, now)) return remove(name, member, `${name} is gone`);
  }
  return undefined;
};

/** One at a time, and only while there are more voters than the file names, so that there are never fewer. */
export const removeFormerMembers: Rule = (request, now) => {
  const leaving = Object.entries(now.members).filter(
    ([name, member]) => mayBeRemoved(request, name, member) && member.listedPeerUrl !== "",
  );
  const learner = leaving.find(([, member]) => member.learner);
  if (answeringQuorum(now).spare < 0) return undefined;
  if (learner !== undefined) return remove(...learner, `remove the learner ${learner[0]}`);
  const voters = Object.values(now.members).filter(isVoter).length;
  if (voters <= request.spec.members.length) return undefined;
  const [next] = leaving.sort(([, a], [, b]) => rank(a) - rank(b));
  if (next === undefined || !canRemove(now, next[0]) || takesLastSpare(now, next[0])) return undefined;
  const [name, member] = next;
  const transfer = transferFirst(request.spec.members, now, name, "before it is removed", () => true);
  return transfer ?? remove(name, member, `remove ${name} from the cluster`);
};

/** The supervisor would keep starting a removed member whose host cannot be cleaned up. */
export const stopLeftAlone: Rule = ({ spec }, now) => ({
  title: "stop the removed members whose disks are not writable",
  steps: stopsOfLeftAlone(
    spec,
    spec.former.filter(({ name }) => now.members[name]?.listed === "absent"),
    now,
  ),
});

/** Clean up the hosts of removed members. A unit stays for as long as a listed client needs it. */
export const retire: Rule = ({ spec, suffix }, now) => {
  // A recovery does not wait for the clients' hosts, so it leaves every unit to the next `up`.
  const isRequired = (name: string): boolean =>
    now.clients === undefined
      ? (clientUnitsOf(spec) ?? []).length > 0
      : Object.values(now.clients).some(({ requires }) => requires.some(({ member }) => member === name));
  const steps = spec.former
    .filter(({ name }) => {
      const member = now.members[name];
      if (member?.reachable !== "yes" || member.listed !== "absent") return false;
      return hasRemains(member) && !(isRequired(name) && hasOnlyUnit(member));
    })
    .map((member) => ({
      kind: "retire-member" as const,
      member: member.name,
      unit: member.unit,
      unitPath: member.paths.unit,
      moves: renamed(member, now, "removed", suffix),
      trust: trustRoot(spec, member),
      ...(now.members[member.name]?.trust === "none" && {
        lacksKeys: spec.tls === undefined ? ("no-tls" as const) : ("not-installed" as const),
      }),
      state: member.paths.state,
      links: now.members[member.name]?.links,
      dropIns: now.members[member.name]?.setAside,
      ...(hasOnlyUnit(factsAbout(now, member)) && { hasOnlyUnit: true as const }),
      ...(isRequired(member.name) && {
        keepsUnit: { logFolder: member.paths.walDir ?? join(member.paths.data, "member", "wal") },
      }),
    }));
  return { title: "clean up the hosts of removed members", steps };
};

const hasOnlyUnit = (member: MemberFacts): boolean =>
  member.enabled === "no" && !hasRemains({ ...member, unit: "absent" });

/** An interrupted run may have left some of these. */
export const hasRemains = ({ unit, data, trust, marker, links }: MemberFacts): boolean =>
  unit !== "absent" || data !== "absent" || trust !== "none" || marker === "yes" || links !== undefined;

/** Forgets former members whose hosts will not return, as the operator says: later plans no longer warn about them. */
export const forget: Rule = ({ spec, remove: toRemove }, now) => {
  const steps = spec.former
    .filter(({ name }) => toRemove.includes(name) && isGone(now, name) && now.found?.forgotten?.includes(name) !== true)
    .map((member) => ({ kind: "forget-member" as const, member: member.name, home: homeOf(member) }));
  return { title: "forget hosts that will not return", steps };
};

/** The member is removed, and its host is unreachable, so what is left there is unknown. */
export function isGone(now: Facts, name: string): boolean {
  const member = now.members[name];
  return member?.listed === "absent" && member.reachable !== "yes";
}

const remove = (name: string, member: MemberFacts, title: string): ProposedStage => ({
  title,
  steps: [{ kind: "remove-member" as const, member: name, peerUrl: member.listedPeerUrl }],
});

/** The file does not name it, and either quorate created it or the operator allows its removal. */
export const mayBeRemoved = (
  { remove: toRemove }: PlanRequest,
  name: string,
  { membership, listed }: MemberFacts,
): boolean =>
  membership === "former" || (membership === "unexpected" && (toRemove.includes(name) || listed === "unstarted"));

function isDead(request: PlanRequest, name: string, member: MemberFacts): boolean {
  if (member.listedPeerUrl === "" || isLive(member)) return false;
  if (member.membership !== "desired") return mayBeRemoved(request, name, member);
  return member.data === "absent" && (member.listed !== "started" || isGivenUp(request, name));
}

/** The operator says that the member's data need not come back. Otherwise its disk may only not be mounted. */
export const isGivenUp = ({ moveAside, replaceData = [] }: PlanRequest, name: string): boolean =>
  moveAside.includes(name) || replaceData.includes(name);

/** Whether no voter could be spared afterwards because another is down. That one has to return or be removed first. */
function takesLastSpare(now: Facts, name: string): boolean {
  const { spare } = answeringQuorum(now);
  const after = answeringQuorum(without(now, name));
  return spare >= 1 && after.spare < 1 && after.live < after.voters;
}

/** Order of removal: members that do not answer first, the leader last. */
const rank = ({ leader, serving }: MemberFacts): number => (leader ? 2 : serving === "yes" ? 1 : 0);

/** Whether a replacement is reachable, if one is to be added: otherwise the cluster would shrink needlessly. */
function isReplaceable({ spec }: PlanRequest, now: Facts): boolean {
  const toCome = spec.members.map((member) => factsAbout(now, member)).filter(({ listed }) => listed === "absent");
  return toCome.length === 0 || toCome.some(({ reachable }) => reachable === "yes");
}
