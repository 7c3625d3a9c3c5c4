import { byHand, joined, onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { ongoingEvents } from "../log-events.ts";
import { installedOf } from "../of-observed.ts";
import { isLinked, lastingLinks, linkLine } from "../peers/failed-links.ts";
import { placeOf, rosterOf, type Peer } from "../peers/roster.ts";
import { aboutRefusals } from "./refusals.ts";
import { known, line } from "../../../../platforms/words.ts";

/** A peer dials several times a second. An operator who tries a member's certificate is rejected in the same words. */
const leastLines = 20;

export const sourceAddress: Judge = {
  id: "source-address",
  texts: ["rejected connection", "does not match any of DNSNames", "x509: certificate is valid for"],
  cause: "a peer dials from an address that its certificate does not have: NAT, or a second interface",
  remedy: "add that address to the certificate, or dial from the one that it has",
  restoreIsUseless: true,
  judge: (evidence) => rosterOf(evidence).flatMap((peer) => judgePeer(evidence, peer) ?? []),
};

function judgePeer(evidence: ClusterEvidence, peer: Peer): Found | undefined {
  const roster = rosterOf(evidence);
  // The other side closes the connection after the handshake, without a reason.
  const closed = lastingLinks(evidence, "closed").filter(({ from }) => from.name === peer.name);
  const found = roster
    .filter((by) => by.name !== peer.name && !(peer.seen.api?.state === "serving" && isLinked(peer, by)))
    .flatMap((by) => ongoingEvents(evidence, by.seen, ["rejected"]).map((event) => ({ by, event })))
    .findLast(({ by, event }) => {
      if (isFromHostOf(event, peer, roster)) return true;
      const owners = roster.filter((one) => one.name !== by.name && isAbout(event, one));
      if (!owners.some(({ name }) => name === peer.name)) return false;
      if (closed.some(({ to }) => to.name === by.name)) return true;
      return owners.length === 1 && peer.seen.log === undefined && event.count >= leastLines;
    });
  if (found === undefined) return undefined;
  const { source = "", error = "" } = found.event.fields;
  const dials = closed.filter(({ to }) => to.name === found.by.name);
  return {
    ...aboutRefusals(evidence, [peer.name], dials),
    certainty: dials.length > 0 ? "certain" : "likely",
    what: `${peer.name} dials its peers from ${source}, which its peer certificate does not name`,
    evidence: [`log of ${found.by.name}, rejecting ${source}: ${error}`, ...dials.map(linkLine)],
    remedies: remediesFor(peer, found.by, source),
  };
}

function remediesFor(peer: Peer, by: Peer, source: string): Remedy[] {
  const add: Remedy = { kind: "add-certificate-address", member: peer.name, address: source };
  const route = line("ip", "route", "get", known(hostOf(by), "PEER_ADDRESS"));
  const dial = byHand`make its host dial from ${hostOf(peer) ?? "its own address"} (${route} there shows the source)`;
  return [dial, peer.seen.service === undefined ? onlyIf("that is impossible", add) : joined(", or ", add)];
}

const hostOf = ({ url, seen }: Peer): string | undefined => placeOf(url ?? seen.service?.peerUrl)?.host;

const isAbout = ({ fields }: LogEvent, peer: Peer): boolean =>
  fields["reason"] === "unnamed" && (fields["names"] ?? "").split(" ").includes(hostOf(peer) ?? " ");

/** Only the host of this member has the address from which the connection came. */
function isFromHostOf({ fields }: LogEvent, peer: Peer, roster: readonly Peer[]): boolean {
  if (fields["reason"] !== "unnamed" || fields["port"] === "client") return false;
  const owners = roster.filter(({ seen }) => installedOf(seen)?.addresses.includes(fields["source"] ?? ""));
  return owners.length === 1 && owners[0]?.name === peer.name;
}
