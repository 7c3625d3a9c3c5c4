/** Faults of TLS that one side's log shows alone, as an excerpt does. */
import { byHand, namesText, onlyIf, restarting } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Reason } from "../../evidence/log/patterns/peer-failure.ts";
import type { Consequence, Found, Judge } from "../../finding.ts";
import {
  eventsOfLastRun,
  goesOn,
  isExcerptOf,
  isFollowedBy,
  lastEvent,
  linesIn,
  secondsIn,
  spanOf,
} from "../log-events.ts";
import { closerFault } from "../tls/closer-fault.ts";
import { mayBeOfQuorate } from "../tls/own-handshakes.ts";
import { isLinked, lastingLinks, linkLine } from "./failed-links.ts";
import { listenersOf, unheardPart } from "./listeners.ts";
import { isClusterDown, lackOfQuorum, outageOf } from "./outage.ts";
import { namesOf, placeOf, rosterOf } from "./roster.ts";

interface Rejections {
  readonly member: MemberEvidence;
  readonly events: readonly LogEvent[];
  readonly last: LogEvent;
  /** undefined: the line names no port, and nothing else tells. */
  readonly isPeer: boolean | undefined;
}

/** An operator who tries a certificate leaves a few such lines, and a program that cannot connect leaves many. */
const leastLines = 10;
const leastOfExcerpt = 3;

/** Where a member answers, its connections tell more than its log. */
function rejections(evidence: ClusterEvidence, reason: Reason): Rejections[] {
  const peerHosts = (member: MemberEvidence): (string | undefined)[] =>
    rosterOf(evidence).flatMap(({ seen, url }) => (seen === member ? [] : [placeOf(url)?.host]));
  const mayBeOfPeer = (member: MemberEvidence, { fields: { port, source = "" } }: LogEvent): boolean =>
    port === "unknown" && !source.startsWith("127.") && peerHosts(member).includes(source);
  const eventsOf = (member: MemberEvidence): LogEvent[] =>
    eventsOfLastRun(member, "rejected")
      .filter(({ fields }) => fields["reason"] === reason)
      .filter((event) => !mayBeOfQuorate(member, event) || mayBeOfPeer(member, event))
      // A client with the wrong scheme says nothing about the members.
      .filter(({ fields }) => reason !== "plaintext" || fields["port"] !== "client");
  // The log of one member must count no less because the others were asked too.
  const stopsAll =
    evidence.members.length > 1 &&
    evidence.members.every(({ api }) => api?.state === "silent") &&
    evidence.members.some((member) => linesIn(eventsOf(member)) >= leastLines);
  return evidence.members.flatMap((member) => {
    const events = eventsOf(member);
    const last = events.at(-1);
    if (last === undefined || (member.api !== undefined && !stopsAll) || !goesOn(evidence, member, events)) return [];
    // Only the peer port checks the address from which a certificate comes.
    const { port, source = "" } = last.fields;
    const isFromPeer = reason === "unnamed" || mayBeOfPeer(member, last);
    const isPeer = port === "unknown" ? isFromPeer || undefined : port === "peer";
    const mayBeStray = isPeer === false || (isPeer === undefined && reason === "plaintext");
    const isComplaint = isExcerptOf(member, events) && (!mayBeStray || linesIn(events) >= leastOfExcerpt);
    // With --ssh, quorate's own probe comes from the member's host, with the certificate of another member.
    const isFromItself = source === placeOf(member.settings?.["initial-advertise-peer-urls"])?.host;
    if ((reason !== "unnamed" || isFromItself) && linesIn(events) < leastLines && !isComplaint) return [];
    return { member, events, last, isPeer };
  });
}

const mostSources = 4;

/** The addresses that are rejected at the same port as the last one. */
function sourcesOf({ events, last }: Rejections): string[] {
  const alike = events.filter(({ fields }) => fields["port"] === last.fields["port"]);
  return [...new Set(alike.map(({ fields }) => fields["source"] ?? ""))].toSorted();
}

function sourcesText(sources: readonly string[]): string {
  if (sources.length <= mostSources) return namesText(sources);
  return namesText([...sources.slice(0, mostSources - 1), `${sources.length - mostSources + 1} more addresses`]);
}

function findingOf(evidence: ClusterEvidence, rejected: Rejections): Omit<Found, "what" | "remedies"> {
  const { member, events, last, isPeer } = rejected;
  const sources = sourcesOf(rejected);
  const role = isPeer === true ? "peer" : "client";
  const ofRole = sources.length > 1 ? `${role}s` : `a ${role}`;
  const who = isPeer === undefined ? "connections" : ofRole;
  const rejecting = `${member.name} keeps rejecting ${who} from ${sourcesText(sources)}`;
  const isDown = isPeer === true && isClusterDown(evidence);
  return {
    ...spanOf(events),
    members: [],
    symptom: isDown ? `the cluster is down, and ${rejecting}` : rejecting,
    impact: isDown ? "down" : "member",
    certainty: "likely",
    evidence: [`log of ${member.name} (${linesIn(events)}×): ${last.fields["error"]}`],
    restoreIsUseless: true,
    ...(isPeer === true && isFollowedBy(member, last, "peer-active") && { isPast: true }),
    explains: [{ id: "client-rejected" }, ...(isPeer === false ? [] : lackOfQuorum)],
  };
}

interface FailedHandshakes extends Omit<Found, "what" | "remedies"> {
  readonly isBetweenPeers?: boolean;
}

/** The dials to a peer fail for this reason, or else connections are rejected for it. */
export function eitherSide(evidence: ClusterEvidence, reason: Reason): FailedHandshakes[] {
  const links = lastingLinks(evidence, reason);
  if (links.length === 0) {
    const all = rejections(evidence, reason);
    // A member that rejects its peers also rejects its own gateway, which matters less.
    const first = all.find(({ isPeer }) => isPeer === true) ?? all[0];
    return first === undefined ? [] : [{ ...findingOf(evidence, first), isBetweenPeers: first.isPeer === true }];
  }
  const members = namesOf(links.map(({ to }) => to));
  const signs = links.slice(0, 1).map(linkLine);
  return [
    {
      ...outageOf(evidence, members, links),
      members,
      certainty: "likely",
      evidence: signs,
      explains: lackOfQuorum,
      isBetweenPeers: true,
    },
  ];
}

/** The side that dials without TLS logs only that its connections are closed, and the other side may log nothing. */
function listedWithOtherScheme(evidence: ClusterEvidence): FailedHandshakes[] | undefined {
  const links = lastingLinks(evidence, "closed").filter(
    ({ to }) => unheardPart(to.url, listenersOf(to.seen, "peer")) === "scheme",
  );
  const [first] = links;
  if (first === undefined) return undefined;
  const { name, url, seen } = first.to;
  const members = namesOf(links.map(({ to }) => to));
  const sign = `${name} listens at ${seen.settings?.["listen-peer-urls"]}, and the member list has ${url}`;
  return [
    {
      ...outageOf(evidence, members, links),
      members,
      certainty: "likely",
      evidence: [sign, linkLine(first)],
      explains: lackOfQuorum,
    },
  ];
}

export const schemeMismatch: Judge = {
  id: "scheme-mismatch",
  texts: ["first record does not look like a TLS handshake", "server gave HTTP response to HTTPS client"],
  cause: "one side speaks TLS and the other plain HTTP; a peer URL stays in the member list when the flags change",
  remedy: "use one scheme in the listeners, the member list and the clients",
  judge: (evidence) =>
    (listedWithOtherScheme(evidence) ?? eitherSide(evidence, "plaintext")).map(
      ({ isBetweenPeers: _isBetweenPeers, ...found }) => ({
        ...found,
        what: "one side speaks TLS, and the other plain HTTP",
        explains: [...(found.explains ?? []), { id: "certificate-refused" }],
        remedies: [
          onlyIf(
            "there is no quorum",
            restarting(
              [],
              byHand`set --listen-peer-urls and --initial-advertise-peer-urls back to the scheme (http or https) that the member list has, and restart the members`,
            ),
          ),
          byHand`use the scheme (http or https) at which the members listen in the clients' endpoints and in the member list; change the listed peer URLs with etcdctl member update, one member at a time`,
        ],
      }),
    ),
};

const faults: readonly (readonly [Reason, fault: string, remedy: string])[] = [
  [
    "expired",
    "its certificate or the CA has expired, or a clock is wrong",
    "compare the clocks; if they are right, renew the certificates, and those of etcd, which are often as old",
  ],
  ["not-yet-valid", "its certificate is not yet valid", "compare the clocks with the certificate's dates"],
  ["authority", "its certificate is of a CA that etcd does not trust", "use certificates of one CA on both sides"],
  [
    "unnamed",
    "its certificate lacks the address from which it dials",
    "add that address to its peer certificate, or to the DNS records of the names in it",
  ],
  ["no-certificate", "it presents no certificate", "give it a certificate of the CA that etcd trusts"],
  [
    "remote",
    "it refuses etcd's certificate, which has expired, is of another CA, or lacks the dialled name",
    "compare the dates, issuer and names of etcd's certificate with what that side expects",
  ],
];

/** Older versions of Go send "bad certificate" for every fault of one. */
const mayBeOfExpiry = ({ last: { fields } }: Rejections): boolean =>
  fields["reason"] === "expired" || /remote error: tls: (?:expired|bad) certificate/.test(fields["error"] ?? "");

/** What an expired certificate explains: nothing, once a handshake is rejected for another reason too. */
export const rejectedForExpiry = (evidence: ClusterEvidence): Consequence[] =>
  faults.flatMap(([reason]) => rejections(evidence, reason)).every(mayBeOfExpiry)
    ? [{ id: "handshakes-rejected" }]
    : [];

export const handshakesRejected: Judge = {
  id: "handshakes-rejected",
  texts: ["rejected connection", "remote error: tls: bad certificate", "does not match any of DNSNames"],
  cause: "a log is full of rejected handshakes, and the other side's log was not read",
  remedy: "correct the certificate that the error is about",
  judge(evidence) {
    // The one that dials knows whose certificate it is.
    if (lastingLinks(evidence, ...faults.map(([reason]) => reason)).length > 0) return [];
    const all = faults.flatMap(([reason, fault, remedy]) =>
      rejections(evidence, reason).map((rejected) => ({ rejected, fault, remedy })),
    );
    // An expiry has judges of its own, and must not hide another fault.
    const first = all.find(({ rejected }) => !mayBeOfExpiry(rejected)) ?? all[0];
    const isNamed = rejections(evidence, "unnamed").length > 0 && lastingLinks(evidence, "closed").length > 0;
    if (isNamed || first === undefined) return [];
    const { rejected } = first;
    const closer = closerFault(rejected.member, rejected.last);
    const { fault, remedy, test } = closer ?? { ...first, test: undefined };
    // What a line tells about one certificate need not hold for the others.
    const isOfOne = closer !== undefined && rejected.last.fields["reason"] === "unnamed";
    const sources = isOfOne ? [rejected.last.fields["source"] ?? ""] : sourcesOf(rejected);
    const side = sources.length > 1 ? "each of the other sides" : "the other side";
    const what = `${side}, at ${sourcesText(sources)}, cannot connect: ${fault}`;
    return [{ ...findingOf(evidence, rejected), what, test, remedies: [byHand`${remedy}`] }];
  },
};

export const peerHangsUp: Judge = {
  id: "peer-hangs-up",
  texts: ["could not connect: EOF", "connection reset by peer", "TLS handshake timeout"],
  cause: "a peer accepts connections, and then closes them or does not answer; its log was not read",
  remedy: "give doctor the log of that peer",
  judge(evidence) {
    const [member, ...others] = evidence.members;
    if (member === undefined || others.length > 0 || evidence.verdict !== undefined) return [];
    const dials = eventsOfLastRun(member, "dial-failed");
    const last = dials.at(-1);
    const { reason, error = "", peer: id } = last?.fields ?? {};
    const isClosed = reason === "closed";
    if (!isClosed && !/TLS handshake timeout|read tcp .*i\/o timeout/.test(error)) return [];
    const events = dials.filter(({ fields }) => fields["reason"] === reason && fields["peer"] === id);
    const asksForVotes = lastEvent(member, "vote-request", "election")?.kind === "vote-request";
    const roster = rosterOf(evidence);
    const from = roster.find(({ seen }) => seen === member);
    const to = roster.find((peer) => peer.id === id);
    if (from === undefined || to === undefined || isLinked(from, to) || !goesOn(evidence, member, events)) return [];
    if (secondsIn(events) < 3 && !isExcerptOf(member, dials) && !asksForVotes) return [];
    return [
      {
        ...spanOf(events),
        ...outageOf(evidence, [to.name], []),
        members: [to.name],
        certainty: "possible",
        what: isClosed
          ? `${to.name} closes each connection: it refuses this member's certificate or address, or one side lacks TLS`
          : `${to.name} accepts connections and does not answer: it hangs or is overloaded, or the network loses packets`,
        test: isClosed ? 'its log has "rejected connection" with the reason' : "see its log, its load, and the MTU",
        evidence: [`log of ${member.name}, dialling ${to.name} (${linesIn(events)}×): ${error}`],
        remedies: [byHand`give doctor the log of ${to.name} too`],
        explains: [{ id: "waits-for-quorum" }],
      },
    ];
  },
};
