/** Preconditions for maintaining the database. */
import { again, byHand, joined, quorate, repeating, withFile, withoutFile } from "../../../base/errors/advice.ts";
import { generally } from "../../../base/errors/instructions.ts";
import { specBehind, type Connection } from "../../../cluster-file/connection.ts";
import { adviceFor, usualAdvice } from "../../../platforms/of-cluster.ts";
import type { Facts, MemberFacts } from "../../observe/facts.ts";
import {
  canAgree,
  canRemove,
  formatQuorum,
  isVoter,
  quorum,
  quorumOf,
  reliableQuorum,
  runningQuorum,
  without,
} from "../../observe/quorum.ts";
import { hazardsOf } from "../../../base/versions/hazards.ts";
import { isUnreached, servingIn, type ListedObservation } from "../../observe/observation.ts";
import { memberNamed } from "../../../cluster-file/spec.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { type Problem, refuse } from "../plan.ts";
import { isDowntime, isOpen, isWorthIt } from "../rules/defragment.ts";
import { fitMembers, isFit, isFull } from "../rules/reliable-members.ts";
import { isBad } from "../rules/rebuild.ts";
import { isGivenUp } from "../rules/remove-members.ts";
import { noUpkeep } from "../upkeep.ts";
import { deniedHazards } from "./auth.ts";
import { isDiskMounted } from "./data.ts";
import { nameEachMember, unseenHazards } from "./endpoints.ts";
import { placelessHazards, reachHazards } from "./reach.ts";
import { tlsOffHazards } from "./trust.ts";
import { unaskedHazards } from "./unseen.ts";

const nobodyFit = "no voter in the cluster file serves and is known to have caught up with the others";
const nobodyAnswers = "enough voters run for a quorum, and requests to all of them time out";
const nobodyReads = "no voter that was seen answers a linearizable read and has caught up with the others";

/** What keeps quorate from the hosts, or from the members' API. */
export const accessHazards: HazardCheck<Connection> = (context) =>
  isOfFile(context)
    ? [reachHazards, tlsOffHazards, deniedHazards].flatMap((check) => check(context))
    : unseenHazards(context);

const isOfFile = (context: HazardContext<Connection>): context is HazardContext =>
  specBehind(context.spec) !== undefined;

/** Maintenance needs a quorum, and no sign that the members' data differs. */
export const soundHazards: HazardCheck<Connection> = (context) => {
  const { spec, facts, observation } = context;
  if (specBehind(spec) === undefined && fitMembers(spec, facts).length === 0) {
    const code = mayHaveQuorum(observation) ? "E_NOT_SERVING" : "E_NO_QUORUM";
    return [{ ...refuse(code, undefined, nobodyReads), passing: true }];
  }
  const unasked = fitMembers(spec, facts).length === 0 ? unaskedHazards(context) : [];
  if (unasked.length > 0) return unasked;
  const { live, voters, needed } = runningQuorum(facts);
  if (!canAgree(facts))
    return [refuse("E_NO_QUORUM", undefined, `${live} of ${voters} voters run and ${needed} are needed to agree`)];
  // Enough voters run, so their silence alone does not show that they have no quorum.
  const endpoints = Object.values(observation.etcd);
  const isSilence = endpoints.length > 0 && endpoints.every((one) => one.state === "silent" && isUnreached(one));
  if (fitMembers(spec, facts).length === 0)
    return [
      isSilence ? refuse("E_UNREACHABLE", undefined, nobodyAnswers) : refuse("E_NO_QUORUM", undefined, nobodyFit),
    ];
  if (facts.alarms.includes("UNKNOWN")) {
    const unlisted = "a member reports an alarm, and no member lists the alarms; one of them may be CORRUPT";
    return [{ ...refuse("E_CORRUPT", undefined, unlisted, generally(again)), passing: true }];
  }
  const suspect = facts.alarms.filter((alarm) => alarm.startsWith("CORRUPT "));
  if (suspect.length === 0) return [];
  const message = `an alarm reports that data differs (${suspect.join(", ")}); nothing is discarded before that is resolved`;
  return [{ ...refuse("E_CORRUPT", undefined, message), ...usualAdvice(spec, "E_CORRUPT") }];
};

/** A proxy or a balancer may have passed the read to the one member that is cut off. */
function mayHaveQuorum({ etcd, unseen = {}, listed }: ListedObservation): boolean {
  if (listed?.isHidden === true || servingIn(etcd).some(({ status }) => status.leaderId !== "0")) return true;
  const voters = Object.entries(listed?.entries ?? {}).filter(([, { isLearner }]) => !isLearner);
  const open = voters.filter(([name]) => unseen[name] !== undefined && unseen[name].isRefused !== true);
  return open.length >= quorumOf(voters.length);
}

/** For work that goes through Raft, and so needs only a quorum. */
export const downMemberHazards: HazardCheck<Connection> = ({ spec, facts }) => {
  if (!canAgree(facts) || fitMembers(spec, facts).length === 0) return [];
  return Object.entries(facts.members).flatMap(([name, { serving, reachable, membership }]): Problem[] => {
    // A host that is down has its own problem.
    if (serving !== "no" || reachable === "no" || membership !== "desired") return [];
    const message = `${name} is not responding; it gets this change from the others when it returns`;
    return [
      {
        code: "E_NOT_SERVING",
        member: name,
        message,
        severity: "warn",
        ...adviceFor(spec, byHand`see ${quorate("status")}`),
      },
    ];
  });
};

/** While a member pauses, the others must serve without it; its version must be safe to defragment. */
export const pauseHazards: HazardCheck<Connection> = ({ spec, request, facts }) => {
  const paused =
    request.goal === "writable"
      ? isFull(facts)
      : Object.keys(facts.members).some((name) => isWorthIt(request, facts, name));
  if (!paused) return [];
  const members = Object.entries(facts.members).filter(([, member]) => isVoter(member));
  const unsafe = members.flatMap(([name, { version }]): Problem[] => {
    if (request.upkeep?.force === true) return [];
    const accepted = specBehind(spec)?.etcd.accept;
    return hazardsOf({ trigger: "defragment", running: [version] })
      .filter(({ severity, id }) => severity === "refuse" && accepted?.includes(id) !== true)
      .map(({ text, source, next }) => {
        // Only a cluster file can accept a hazard.
        const remedy = accepted === undefined ? "upgrade to the newest patch release first" : next;
        return refuse(
          "E_DEFRAGMENT_UNSAFE",
          name,
          `${name} runs ${version}: ${text} (${source})`,
          `${remedy}; or give --force`,
        );
      });
  });
  const unseen = members.find(([, member]) => member.unseen === true)?.[0];
  if (unseen !== undefined && request.goal === "writable") {
    const message = `${unseen} was not seen, so it cannot be defragmented; if it stays full, the alarm returns`;
    return [...unsafe, refuse("E_DEFRAGMENT", unseen, message, nameEachMember)];
  }
  const closed = request.goal === "writable" ? stayingFull(spec, facts) : undefined;
  if (closed !== undefined) {
    const others = specBehind(spec) === undefined ? "" : ", not in the cluster file, or its host cannot be reached";
    const message = `${closed} is full and cannot be defragmented: it is a learner${others}`;
    return [
      ...unsafe,
      refuse(
        "E_DEFRAGMENT",
        closed,
        message,
        adviceFor(
          spec,
          withFile(repeating`run ${quorate("up")}, and then the same command again`),
          withoutFile(byHand`see ${quorate("status")}`),
          withoutFile(again),
        ),
      ),
    ];
  }
  if (isDowntime(request, facts)) {
    const late = spec.members.find((one) => isOpen(facts, one) && facts.members[one.name]?.caughtUp !== "yes")?.name;
    if (late === undefined) return unsafe;
    const message = `${late} is not known to have caught up with the others, so it cannot be defragmented yet`;
    return [...unsafe, { ...refuse("E_NOT_CAUGHT_UP", late, message), passing: true }];
  }
  if (unseen !== undefined) {
    const message = `${unseen} was not seen; a member that pauses needs all the others`;
    return [...unsafe, refuse("E_NO_SPARE", unseen, message, `${nameEachMember}; or give --accept-downtime`)];
  }
  const unhealthy = members.find(([name]) => !isFit(facts, name));
  if (unhealthy !== undefined) {
    const message = `${unhealthy[0]} does not serve or lags behind; a member that pauses needs all the others`;
    const otherwise = quorum(facts).spare < 1 ? [joined("; ", byHand`or give --accept-downtime`)] : [];
    const advice = generally(byHand`bring it back`, again, ...otherwise);
    return [...unsafe, refuse("E_NO_SPARE", unhealthy[0], message, advice)];
  }
  if (quorum(facts).spare >= 1) return unsafe;
  const message = "no voter can be spared while it pauses";
  return [...unsafe, refuse("E_NO_SPARE", undefined, message, "add members first, or give --accept-downtime")];
};

/** A full member that cannot be defragmented: it would raise NOSPACE again with the next write. Stopped ones do not. */
const stayingFull = (spec: Connection, facts: Facts): string | undefined =>
  Object.keys(facts.members).find(
    (name) =>
      facts.members[name]?.belowQuota === "no" &&
      !spec.members.some((member) => member.name === name && isOpen(facts, member)),
  );

/** A member is rebuilt only while the others are known to have all data, and have a quorum without it. */
export const rebuildHazards: HazardCheck = (context) => {
  const { rebuild, doubt, cleared } = context.request.upkeep ?? noUpkeep;
  const now = context.facts.members[rebuild];
  if (now === undefined) return [];
  const others = Object.entries(context.facts.members).filter(([name]) => name !== rebuild);
  const learner = others.find(([, member]) => member.learner);
  if (learner !== undefined)
    return [refuse("E_LEARNER_WAITS", learner[0], `${learner[0]} is a learner; etcd allows one at a time`)];
  const placeless = placelessHazards(context).filter(({ member }) => member === rebuild);
  if (placeless.length > 0) return placeless;
  if (now.reachable !== "yes") {
    const host = context.observation.hosts[rebuild];
    const message = `the host of ${rebuild} cannot be reached, so it cannot be rebuilt there`;
    return [
      refuse("E_HOST_UNREACHABLE", rebuild, message, host?.reach === "unreachable" ? host.error.advice : undefined),
    ];
  }
  const unasked = canRemove(context.facts, rebuild) ? [] : unaskedHazards(context);
  if (unasked.length > 0) return unasked;
  if (now.listed === "unknown") {
    const advice = adviceFor(context.spec, byHand`run ${quorate("recover")}`);
    return [
      refuse(
        "E_NO_QUORUM",
        rebuild,
        `no member gives the member list, so there is none to rebuild ${rebuild} from`,
        advice,
      ),
    ];
  }
  if (isReturning(now) && !isBad(now)) return othersAgree(context, rebuild);
  if (!isBad(now)) return cleared.includes(rebuild) ? [] : [refuse("E_HASH_SPLIT", rebuild, unsettled(rebuild))];
  if (now.data === "absent" && now.process !== "up" && !isGivenUp(context.request, rebuild))
    return [isDiskMounted(context, memberNamed(context.spec, rebuild), now)];
  return [...othersAgree(context, rebuild), ...(doubt === "" ? [] : [refuse("E_HASH_SPLIT", undefined, doubt)])];
};

const unsettled = (name: string): string =>
  `it is unknown whether ${name} has the data of the majority, so it is neither rebuilt nor considered correct`;

/** An earlier run has begun to rebuild the member. */
const isReturning = ({ listed, learner }: MemberFacts): boolean =>
  learner || listed === "absent" || listed === "unstarted";

function othersAgree({ spec, facts: before, request }: HazardContext, rebuild: string): Problem[] {
  const facts = (request.upkeep?.removedFirst ?? []).reduce(without, before);
  const others = without(facts, rebuild);
  const canSpare = canRemove(facts, rebuild);
  if (canSpare && fitMembers(spec, facts).some((name) => name !== rebuild)) return [];
  const message = canSpare
    ? `without ${rebuild}, ${nobodyFit}`
    : `without ${rebuild} there is no quorum to rebuild it from: ${formatQuorum(reliableQuorum(others))}`;
  return [refuse("E_NO_SPARE", rebuild, message)];
}
