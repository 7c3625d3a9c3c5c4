/** What the policy wants when members have failed. Pure. */
import { byHand, namesText, quorate } from "../../base/errors/advice.ts";
import { act, leave, seeDoctor, timeText, wait, withinGrace, type Decision, type Hold } from "./decision.ts";
import type { Case } from "./case.ts";
import { holdFor } from "./host-signs.ts";
import { hasFailed, lastedMs, memberIn, type MemberSight, type Sight, type Span } from "./sight.ts";

/** Before the end of the grace period: the cause is examined, and later the plan is made. */
const examineAheadMs = 60_000;
const planAheadMs = 30_000;

/** @returns undefined when none has */
export function forMembers(known: Case, sight: Sight): Decision | undefined {
  const failed = sight.members.filter(hasFailed).map(({ name }) => name);
  const member = sight.members.find(hasFailed);
  if (member === undefined) return undefined;
  const ofStop = forStop(sight);
  if (ofStop !== undefined) return ofStop;
  if (failed.length === 1 && member.isLinked === true && member.state === "silent")
    return wait("peers-connected", `${member.name} does not answer here, but the other members are connected to it`);
  const objection = objectionTo(member, sight) ?? objectionOfHost(member, known);
  if (objection !== undefined) {
    const isSame = (one: Sight): boolean => one.members.some((then) => then.name === member.name && hasFailed(then));
    const lasted = lastedMs(known.history, known.elapsed, (one) => !one.isHeld && isSame(one));
    return lasted < known.policy.graceMs ? withinGrace(failed, known.policy) : objection;
  }
  if (member.host === "down") return forDeadHost(member, known);
  return member.disk === "read-only" && member.state === "silent"
    ? forReadOnlyDisk(member, known)
    : forMember(member, known);
}

/**
 * Healing never starts a member that was stopped on request, since somebody may be working on its disk. If the quorum
 * is lost meanwhile, that start is the cure, so a person hears of it without a grace period.
 */
function forStop({ members, leader }: Sight): Hold | undefined {
  const failed = members.filter(hasFailed);
  const [stopped] = failed.flatMap(({ name, sign }) => (sign?.kind === "stopped-on-request" ? [{ name, sign }] : []));
  if (stopped === undefined) return undefined;
  const hold = holdFor(stopped.name, stopped.sign);
  if (failed.length === 1) return hold;
  if (leader !== undefined) return undefined;
  const next = byHand`if the host of ${stopped.name} is ready, run ${quorate("up")}, which starts it; otherwise run ${quorate("doctor")}`;
  return leave("no-quorum", `no quorum of voters is seen to serve, and ${hold.reason.text}`, next);
}

/** Why healing does not act, whatever the cause is. */
function objectionTo(member: MemberSight, { leader, members, alarms }: Sight): Hold | undefined {
  if (leader === undefined) return leave("no-quorum", "no quorum of voters is seen to serve", seeDoctor);
  const affected = members.filter((one) => one.state !== "serves" || one.seat === "unlisted");
  if (affected.length > 1)
    return leave("several", `${namesText(affected.map(({ name }) => name))} are affected together`, seeDoctor);
  if (alarms.length > 0) return leave("alarm", `the alarm ${alarms.join(", ")} is raised`, seeDoctor);
  const odd = members.find(({ seat, desired }) => seat !== "voter" || !desired);
  if (odd !== undefined) return leave("membership", `${odd.name} ${oddness(odd)}, and not by healing`, seeDoctor);
  if (member.isLinked !== undefined) return undefined;
  const text = `the other members' metrics cannot be read, so it is unknown whether they miss ${member.name} too`;
  return leave("peers-unknown", text, seeDoctor);
}

function objectionOfHost({ name, sign, host }: MemberSight, { history }: Case): Hold | undefined {
  if (sign !== undefined) return holdFor(name, sign);
  if (host === "up") return undefined;
  const seen = history.flatMap(({ sight }) => memberIn(sight, name) ?? []);
  const last = seen.findLast((then) => then.host === "up" || then.state === "serves");
  if (last?.sign === undefined || last.state === "serves") return undefined;
  // Every shutdown stops the unit, but only a person disables it first.
  return last.sign.kind === "disabled" || last.sign.kind === "removed" ? holdFor(name, last.sign) : undefined;
}

function oddness({ seat, desired }: MemberSight): string {
  if (!desired) return "was added to the cluster, or taken out of the file";
  return seat === "learner" ? "was added as a learner" : "was removed, or added to the file";
}

/** How long the member has been out of a cluster that serves without it. */
function outForMs({ name, id }: MemberSight, known: Case, holds: (then: MemberSight, span: Span) => boolean): number {
  return lastedMs(known.history, known.elapsed, (sight, span) => {
    const then = memberIn(sight, name);
    if (then === undefined || sight.isHeld || !sight.isKnown) return false;
    return then.id === id && hasFailed(then) && then.sign === undefined && holds(then, span);
  });
}

/** When a step before the end of the grace period is due, counted from the failure. */
const dueAt = ({ policy: { graceMs } }: Case, aheadMs: number): number => Math.max(graceMs / 2, graceMs - aheadMs);

/** Nothing was heard of it: by quorate, by the other members, and from its host. */
function forDeadHost(member: MemberSight, known: Case): Decision {
  const { name, drops } = member;
  const { graceMs } = known.policy;
  const deadMs = outForMs(member, known, (then) => {
    const hasReconnected = then.isLinked === true || (then.drops ?? drops) !== drops;
    return then.state === "silent" && then.host !== "up" && then.host !== "refusing" && !hasReconnected;
  });
  return replacing(name, deadMs, known, {
    why: `its host has been dead for ${timeText(graceMs)}`,
    fault: `the host of ${name} is dead`,
    cure: `bring the host of ${name} back`,
  });
}

/** etcd cannot start there, and no rebuild could write there. The plan leaves that host as it is. */
function forReadOnlyDisk(member: MemberSight, known: Case): Decision {
  const { name } = member;
  const downMs = outForMs(
    member,
    known,
    ({ state, disk, isLinked }) => state === "silent" && disk === "read-only" && !isLinked,
  );
  return replacing(name, downMs, known, {
    why: `it has been down on a read-only disk for ${timeText(known.policy.graceMs)}`,
    fault: `the disk of ${name} is read-only`,
    cure: `check the disk on the host of ${name} and mount it for writing`,
  });
}

function replacing(name: string, outMs: number, known: Case, loss: LostHost & { readonly why: string }): Decision {
  const { graceMs } = known.policy;
  if (outMs < dueAt(known, planAheadMs)) return withinGrace([name], known.policy);
  const spare = chooseSpare(name, known, loss);
  if (typeof spare === "string") return act({ kind: "replace", member: name, spare }, loss.why, graceMs - outMs);
  return outMs < graceMs ? withinGrace([name], known.policy) : spare;
}

function forMember(member: MemberSight, known: Case): Decision {
  const { name } = member;
  const { examined, policy } = known;
  // A member that crash-loops may connect for an instant.
  const failedMs = outForMs(
    member,
    known,
    (then, { from, to }) => then.state === "failing" || !then.isLinked || from === to,
  );
  const examineAt = dueAt(known, examineAheadMs);
  if (failedMs < examineAt) return withinGrace([name], known.policy);
  if (examined === undefined || examined.ageMs > failedMs - examineAt)
    return wait("examining", `the cause of the failure of ${name} is examined`, "examination");
  const { repair } = examined;
  const isOfData = repair.kind === "rebuild" && repair.member === name && member.state === "silent";
  // The member marker has shown that no disk is missing.
  const isSettled = isOfData && (repair.unless.length === 0 || repair.finding.id === "data-missing");
  if (isSettled && !repair.mayLoseData && member.disk === undefined) {
    if (failedMs < dueAt(known, planAheadMs)) return withinGrace([name], known.policy);
    return act({ kind: "rebuild", member: name, repair }, repair.finding.what, policy.graceMs - failedMs);
  }
  if (failedMs < policy.graceMs) return withinGrace([name], known.policy);
  const { what = `${name} has failed, and the cause is not known`, next = seeDoctor } = repair.finding ?? {};
  if (isSettled && !repair.mayLoseData) {
    const text = `${what}, and it cannot be rebuilt while its disk is full`;
    return leave("cause", text, `free space on the disk of ${name}; healing then goes on`);
  }
  if (isSettled) return leave("may-lose-data", `${what}; it may have writes that the others lack`, next);
  return leave("cause", `${what}; healing has no safe repair for that`, next);
}

/** The words for a host that needs a spare, as clauses. */
interface LostHost {
  readonly fault: string;
  /** What a person can do to keep the host. */
  readonly cure: string;
}

/**
 * Which spare takes the place of a host that is lost.
 * No zone gets more members than the fullest had before. Among such spares, the emptiest zone comes first, then a
 * check that has passed, then the order of the file.
 * @returns its name, or why there is none
 */
function chooseSpare(dead: string, { policy, memory, zones }: Case, { fault, cure }: LostHost): string | Hold {
  const countIn = (zone: string | undefined, except?: string): number =>
    Object.entries(zones).filter(([name, own]) => own === zone && name !== except).length;
  const mostInZone = Math.max(...Object.values(zones).map((zone) => countIn(zone)));
  const { spares } = policy;
  const apart = spares.filter(({ zone }) => countIn(zone, dead) < mostInZone);
  const isUnchecked = (name: string): number => Number(memory.spares[name] === undefined);
  const [best] = apart
    .filter(({ name }) => memory.spares[name]?.why === undefined)
    .sort((a, b) => countIn(a.zone, dead) - countIn(b.zone, dead) || isUnchecked(a.name) - isUnchecked(b.name));
  if (best !== undefined) return best.name;
  const next = `${cure}, or replace the host: see docs/members.md#replace-a-host`;
  return leave("no-spare", `${fault}, and ${lack(spares.length, apart.length)}`, next);
}

function lack(spares: number, apart: number): string {
  if (spares === 0) return "there is no spare";
  return apart === 0 ? "no spare would keep the zones apart" : "no spare for it has passed its check";
}
