import type { Disturbance, PeerAddress, PeerTraffic } from "../../../adapters/host/host.ts";
import { addressIn, isAnyAddress } from "../../../cluster-file/any-address.ts";
import { electionMsIn, isCut, isLoss, roleFor, type Fault } from "../../../cluster-file/drill.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { isVoter } from "../../observe/quorum.ts";
import { lastingSeconds } from "../../steps/fault.ts";
import type { PlanRequest, ProposedStage, Rule } from "../request.ts";
import { keptOnDisk } from "./move-foreign-data.ts";
import { leads } from "./reliable-members.ts";

/** The followers, from the one after the leader in the cluster file on, so that drills reach every member. */
function followersOf({ spec: { members } }: PlanRequest, now: Facts): MemberSpec[] {
  const at = members.findIndex(({ name }) => leads(now, name));
  return at < 0 ? [] : [...members.slice(at + 1), ...members.slice(0, at)];
}

/** The member that gets the fault; undefined when no member of the cluster file has the role for it. */
export function victimOf(request: PlanRequest, now: Facts): MemberSpec | undefined {
  const followers = followersOf(request, now);
  const leaders = request.spec.members.filter(({ name }) => leads(now, name));
  return (roleFor(request.fault) === "leader" ? leaders : followers).find(
    ({ name }) => request.only?.includes(name) !== false,
  );
}

/** One fault, once. The hazards of the goal ensure that all members are healthy voters. */
export const inflictFault: Rule = (request, now) => {
  const victim = victimOf(request, now);
  if (now.found?.drilled !== undefined || victim === undefined) return undefined;
  const { fault, spec } = request;
  if (fault === "transfer-leadership") return transfer(request, now, victim);
  const { name: member, unit } = victim;
  const role = roleFor(fault);
  if (isLoss(fault)) {
    const steps = [{ kind: "schedule-return", member, role, unit, moves: movesOf(request, now, victim) }] as const;
    return { title: `after a tested backup and a rehearsal, set a timer to bring ${member} back`, steps };
  }
  if (fault === "freeze-leader") {
    const steps = [{ kind: "freeze-member", member, role, seconds: secondsOf(fault, spec) }] as const;
    return { title: `freeze the leader ${member} under load`, steps };
  }
  if (isCut(fault)) {
    const traffic = trafficOf(request, now, victim);
    const seconds = secondsOf(fault, spec);
    const steps = [{ kind: "isolate-member", member, role, seconds, traffic }] as const;
    return { title: `isolate the ${role} ${member} under load`, steps };
  }
  const { config, version } = factsAbout(now, victim);
  const isPod = spec.workload?.members.some(({ place }) => place.kind === "pod") === true && { isPod: true as const };
  const steps = [{ kind: "kill-member", member, unit, config, version, role, ...isPod }] as const;
  return { title: `kill the ${role} ${member} under load`, steps };
};

/** The second stage of a loss. Healing's own job follows it. */
export const loseMember: Rule = (request, now) => {
  const victim = request.spec.members.find(({ name }) => name === now.found?.drilled);
  if (!isLoss(request.fault) || victim === undefined || factsAbout(now, victim).process === "stopped") return undefined;
  const { name: member, unit } = victim;
  // A failure gives no time to close the clients' watches either.
  const stop = { kind: "stop-member", member, unit, graceSeconds: 1 } as const;
  if (request.fault === "lose-host")
    return {
      title: `stop ${member} under load; self-healing then replaces it permanently with a spare`,
      steps: [stop],
    };
  const move = { kind: "move-aside", member, moves: movesOf(request, now, victim) } as const;
  return {
    title: `move the data of ${member} aside under load; self-healing then rebuilds ${member}`,
    steps: [stop, move],
  };
};

function transfer(request: PlanRequest, now: Facts, { name: member }: MemberSpec): ProposedStage | undefined {
  const [heir] = followersOf(request, now);
  if (heir === undefined) return undefined;
  const toPeerUrl = factsAbout(now, heir).listedPeerUrl;
  const steps = [{ kind: "move-leader", member, to: heir.name, toPeerUrl, drill: true }] as const;
  return { title: `transfer leadership from ${member} under load`, steps };
}

const movesOf = ({ fault, suffix }: PlanRequest, now: Facts, victim: MemberSpec): ReturnType<typeof keptOnDisk> =>
  fault === "lose-data" ? keptOnDisk(victim, now, `aside-${suffix}`) : [];

/** A freeze or a cut lasts for some election timeouts, and at least as many seconds. */
function secondsOf(fault: Fault | undefined, { etcd }: Spec): number {
  // A leader that still sends takes up to two timeouts to step down, and only then does the election begin.
  const timeouts = fault === "isolate-leader" ? 7 : 5;
  return Math.ceil(timeouts * Math.max(1, electionMsIn(etcd.settings) / 1_000));
}

/** The steps of the fault will declare this. It is known before a member is chosen, and for a plan that is refused. */
export function disturbanceOf(fault: Fault, spec: Spec): Disturbance | undefined {
  if (fault === "transfer-leadership") return undefined;
  if (isLoss(fault)) return { kind: "stop" };
  if (fault === "kill-leader" || fault === "kill-follower") return { kind: "kill" };
  return { kind: isCut(fault) ? "cut" : "freeze", seconds: lastingSeconds(secondsOf(fault, spec)) };
}

/** Members dial each other by etcd's member list. */
function trafficOf({ spec, oneWay }: PlanRequest, now: Facts, { name, peer }: MemberSpec): PeerTraffic {
  const others = Object.entries(now.members).filter(([other, facts]) => other !== name && isVoter(facts));
  const urls = others.map(
    ([other, { listedPeerUrl }]) => listedPeerUrl || spec.members.find((one) => one.name === other)?.peer.url,
  );
  const port = spec.workload?.members.find((one) => one.name === name)?.peer.port ?? peer.port;
  const accepted = peer.listen.length === 0 ? [{ address: undefined, port }] : peer.listen.map(peerAddressIn);
  return {
    dialled: urls.flatMap((url) => (url === undefined ? [] : peerAddressIn(url))),
    accepted: oneWay === true ? [] : accepted,
    port,
  };
}

function peerAddressIn(url: string): PeerAddress {
  const { host, port } = addressIn(url);
  return { address: isAnyAddress(host) ? undefined : host, port };
}
