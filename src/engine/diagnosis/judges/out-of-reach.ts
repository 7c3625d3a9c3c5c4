/** Members from whose address nothing comes back. That says nothing about etcd, which may serve its other clients. */
import { byHand, namesText } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { failureCodes } from "../../../adapters/etcd/cluster.ts";
import { isNoRoute } from "../../observe/observation.ts";
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import { firstWhy, judgeBySight, namesIn, silentMembers } from "./of-observed.ts";

export const hasAnyAnswer = ({ members }: ClusterEvidence): boolean =>
  members.some(
    ({ api }) => api?.state === "serving" || api?.state === "denied" || api?.code === failureCodes.loginStalled,
  );

/** A host that does not answer either, or that runs no etcd, has a finding of its own. */
function isUnexplained({ host, installation }: MemberEvidence): boolean {
  if (installation?.state === "unseen") return false;
  return host === undefined || (host.state === "reached" && !["absent", "paused"].includes(host.process.state));
}

const isConnected = ({ id = "" }: MemberEvidence, { members }: ClusterEvidence): boolean =>
  members.some(({ api }) => api?.state === "serving" && api.connectedTo?.includes(id) === true);

const checkTheWay = (isHostSeen: boolean): Remedy =>
  byHand`check the routes and firewalls on the way from this machine${isHostSeen ? "" : ", the addresses, and that the hosts are on"}`;

export const noRoute = judgeBySight({
  id: "no-route",
  texts: ["EHOSTUNREACH", "ENETUNREACH"],
  cause: "this machine has no route to the members, or a firewall rejects it; they may serve other clients",
  remedy: "correct the route or the firewall, or run quorate on a machine that reaches them",
  restoreIsUseless: true,
  sight(evidence) {
    // Beside members that answer, only their connections tell a missing route from a host that is off.
    const isBeside = hasAnyAnswer(evidence);
    const affected = silentMembers(evidence).filter(
      (member) => isNoRoute(member.api) && (isBeside ? isConnected(member, evidence) : isUnexplained(member)),
    );
    if (affected.length === 0) return [];
    const members = namesIn(affected);
    const isHostSeen = isBeside || affected.every(({ host }) => host !== undefined);
    const remedy = affected.some(({ origin }) => origin?.engine !== undefined)
      ? byHand`name an image with BusyBox that the engine has or can pull with --helper-image, or publish the client port`
      : checkTheWay(isHostSeen);
    return [
      {
        members,
        what: `this machine has no route to ${namesText(members)}`,
        evidence: firstWhy(affected),
        remedies: [remedy],
        ...(isBeside && { onlyQuorate: true }),
      },
    ];
  },
});

export const packetsDropped = judgeBySight({
  id: "packets-dropped",
  texts: ["i/o timeout"],
  cause: "no connection to a member is accepted or refused; they may serve other clients",
  remedy: "check the addresses and the firewalls, and that the hosts are on",
  restoreIsUseless: true,
  sight(evidence) {
    const affected = silentMembers(evidence).filter((one) => one.api.listener === "dropping" && isUnexplained(one));
    if (affected.length === 0 || hasAnyAnswer(evidence)) return [];
    const members = namesIn(affected);
    const isHostSeen = affected.every(({ host }) => host !== undefined);
    const reason = isHostSeen ? "packets are dropped on the way" : "packets are dropped, or the hosts are off";
    return [
      {
        members,
        what: `connections to ${namesText(members)} time out: ${reason}`,
        evidence: firstWhy(affected),
        remedies: [checkTheWay(isHostSeen)],
      },
    ];
  },
});
