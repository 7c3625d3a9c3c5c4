import { namesText, onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { isIpHost } from "../../../../cluster-file/any-address.ts";
import { isQualifiedFormOf } from "../../../../cluster-file/flags/listed-peer-url.ts";
import { mayBeOfDefaultRoute } from "../../../members/bootstrapped.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { lastingLinks, linkLine } from "../peers/failed-links.ts";
import { listenAsListed, listenersOf, mayHaveMappedPorts, unheardPart } from "../peers/listeners.ts";
import { hasLeader, runs } from "../peers/member-state.ts";
import { lackOfQuorum, outageOf, restartOf } from "../peers/outage.ts";
import { namesOf, placeOf, rosterOf, type Peer } from "../peers/roster.ts";
import { withNewMemberList } from "./new-member-list.ts";

const ownUrls = ({ seen }: Peer): string[] => seen.settings?.["initial-advertise-peer-urls"]?.split(",") ?? [];

/**
 * The URLs for the member list. A pod or container gets another address when it is replaced, so one that only
 * advertises that of its default route is listed under the name that it tells its clients.
 */
function urlsToList({ members }: ClusterEvidence, peer: Peer): string[] {
  const { seen } = peer;
  const hostOf = ({ settings }: MemberEvidence): string | undefined =>
    placeOf(settings?.["advertise-client-urls"]?.split(",")[0])?.host;
  const host = hostOf(seen);
  const isInContainer = (seen.origin?.pod ?? seen.origin?.container) !== undefined;
  if (!isInContainer || host === undefined || isIpHost(host) || host === "localhost") return ownUrls(peer);
  const isShared = members.some((other) => other.name !== seen.name && hostOf(other) === host);
  if (isShared || seen.hasAllSettings === true) return ownUrls(peer);
  return ownUrls(peer).map((own) => (mayBeOfDefaultRoute(own) ? `http://${host}:${placeOf(own)?.port}` : own));
}

function hasMoved(peer: Peer): boolean {
  const { url } = peer;
  if (url === undefined || ownUrls(peer).length === 0) return false;
  return !ownUrls(peer).some((own) => own === url || isQualifiedFormOf(url, own) || mayBeDefault(own, peer));
}

/** A listed name usually leads to the address of the default route too. */
function mayBeDefault(own: string, { url, seen }: Peer): boolean {
  const to = placeOf(own);
  const listed = placeOf(url);
  const listener = placeOf(seen.settings?.["listen-peer-urls"]?.split(",")[0]);
  if (to === undefined || listed === undefined || listener?.host !== "0.0.0.0") return false;
  const isOfRoute = mayBeOfDefaultRoute(own) && to.port === listed.port;
  return seen.hasAllSettings !== true && isOfRoute && !isIpHost(listed.host);
}

/** etcd reads initial-advertise-peer-urls only at its first start. The two may also differ harmlessly, as name and address. */
export const listedUrlDiffers: Judge = {
  id: "listed-url-differs",
  texts: ["prober detected unhealthy status", "--initial-advertise-peer-urls"],
  cause: "a member has a new peer URL in its flags, and its peers still dial the old one of the member list",
  remedy: "`etcdctl member update`; without a quorum, a restore with the new URLs",
  judge(evidence) {
    const hasReallyMoved = (peer: Peer): boolean => hasMoved(peer) && !isOnlyAdvertised(evidence, peer);
    const links = lastingLinks(evidence, "refused", "undelivered", "unresolved").filter(({ to }) => hasReallyMoved(to));
    const isDialledInVain = (peer: Peer): boolean =>
      links.some(({ to }) => to.name === peer.name) || hasLeftListedPort(evidence, peer);
    const moved = rosterOf(evidence).filter((peer) => hasReallyMoved(peer) && isDialledInVain(peer));
    const members = namesOf(moved);
    if (moved.length === 0) return ofOnlyMember(evidence);
    const consequences = ["peer-port-refused", "peer-unreachable", "peer-name-unresolved", "peer-down", "quorum-lost"];
    const [has, ones] = moved.length === 1 ? ["has a new peer URL", "one"] : ["have new peer URLs", "ones"];
    return [
      {
        ...outageOf(evidence, members, links),
        members,
        certainty: "likely",
        what: `${namesText(members)} ${has}, and the member list still has the old ${ones}`,
        evidence: [
          ...moved.map((peer) => `${peer.name} advertises ${ownUrls(peer).join()}, not ${peer.url}`),
          ...links.slice(0, 1).map(linkLine),
        ],
        ...mending(evidence, moved),
        explains: [...lackOfQuorum, ...consequences.map((id) => ({ id }))],
      },
    ];
  },
};

/** Nothing listens at its new port, so the member list must not get that one. */
function isOnlyAdvertised(evidence: ClusterEvidence, peer: Peer): boolean {
  const isUnheard = (own: string): boolean =>
    placeOf(own)?.port !== placeOf(peer.url)?.port && unheardPart(own, listenersOf(peer.seen, "peer")) === "port";
  return ownUrls(peer).every(isUnheard) && !mayHaveMappedPorts(evidence, peer.name);
}

/** Its settings alone show that the others' dials fail, also where their logs were not read. */
function hasLeftListedPort(evidence: ClusterEvidence, { name, url, seen }: Peer): boolean {
  if (runs(seen) !== true || hasLeader(seen) === true || rosterOf(evidence).length < 2) return false;
  return unheardPart(url, listenersOf(seen, "peer")) === "port" && !mayHaveMappedPorts(evidence, name);
}

/** A name may lead to the other's address, and "localhost" is etcd's default for a flag that was removed. */
function isElsewhere(own: string, listed: string | undefined): boolean {
  const to = placeOf(own);
  const from = placeOf(listed);
  if (to === undefined || from === undefined || to.host === "localhost") return false;
  return to.port !== from.port || (to.host !== from.host && isIpHost(to.host) && isIpHost(from.host));
}

/** No peer dials it, so nothing fails until one joins. With a cluster file, `up` corrects the list. */
function ofOnlyMember(evidence: ClusterEvidence): Found[] {
  const [only] = rosterOf(evidence);
  if (only === undefined || evidence.listed?.length !== 1 || evidence.access.kind === "cluster-file") return [];
  const { name, url, seen } = only;
  const peerUrls = ownUrls(only);
  if (seen.api?.state !== "serving" || !hasMoved(only) || !peerUrls.every((own) => isElsewhere(own, url))) return [];
  return [
    {
      members: [name],
      symptom: `no member can join ${name}`,
      impact: "risk",
      certainty: "likely",
      what: `${name} has a new peer URL, and the member list still has the old one`,
      evidence: [`${name} advertises ${peerUrls.join()}, not ${url}`],
      remedies: [{ kind: "set-peer-urls", member: name, peerUrls: urlsToList(evidence, only), isAlone: true }],
    },
  ];
}

function mending(evidence: ClusterEvidence, moved: readonly Peer[]): Pick<Found, "remedies" | "loses"> {
  if (evidence.members.some((member) => hasLeader(member) === true))
    return {
      remedies: [
        ...certificatesFor(evidence, moved),
        ...moved.map((peer): Remedy => ({
          kind: "set-peer-urls",
          member: peer.name,
          peerUrls: urlsToList(evidence, peer),
        })),
      ],
    };
  const back = [...moved.map((peer) => listenAsListed(evidence, peer)), ...restartOf(evidence, namesOf(moved))];
  return {
    remedies: [
      ...back.map((remedy) => onlyIf("the old addresses can be used again", remedy)),
      ...certificatesFor(evidence, moved).map((remedy) => onlyIf(`they are gone and ${remedy.if}`, remedy)),
      ...withNewMemberList(evidence, newCluster(evidence)).map((remedy) => onlyIf("they are gone", remedy)),
    ],
    loses: "if the old addresses are gone, the writes that the restored member lacks; the old data stays",
  };
}

/** With a cluster file, quorate issues the certificates itself. */
function certificatesFor({ access }: ClusterEvidence, moved: readonly Peer[]): Remedy[] {
  const secured = moved.filter(
    (peer) => ownUrls(peer)[0]?.startsWith("https:") && peer.seen.settings?.["peer-auto-tls"] !== "true",
  );
  return (access.kind === "cluster-file" ? [] : secured).map((peer) => {
    const address = placeOf(ownUrls(peer)[0])?.host;
    return onlyIf(`the certificates of ${peer.name} lack ${address}`, {
      kind: "add-certificate-address",
      member: peer.name,
      address,
    });
  });
}

function newCluster(evidence: ClusterEvidence): string {
  const voters = rosterOf(evidence).filter(({ isLearner }) => !isLearner);
  return voters
    .flatMap((peer) => (hasMoved(peer) ? urlsToList(evidence, peer) : [peer.url]).map((url) => `${peer.name}=${url}`))
    .join();
}
