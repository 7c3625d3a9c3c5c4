/** The connections between members that fail, from their logs and from the dials of their hosts. */
import { isIpHost } from "../../../../cluster-file/any-address.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { DialEvidence } from "../../evidence/host-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Reason } from "../../evidence/log/patterns/peer-failure.ts";
import { eventsOfLastRun, isOngoing, lastRun, secondsIn } from "../log-events.ts";
import { increase, intervalMs } from "../metrics.ts";
import { runs } from "./member-state.ts";
import { placeOf, rosterOf, type Peer } from "./roster.ts";

export interface FailedLink {
  readonly from: Peer;
  readonly to: Peer;
  readonly reason: Reason | "other";
  readonly error: string;
  /** Absent for a dial of the host. */
  readonly event?: LogEvent | undefined;
  readonly isOver: boolean;
}

const reasonsOfDials: Partial<Record<DialEvidence["result"], Reason>> = {
  refused: "refused",
  timeout: "undelivered",
  "no-route": "undelivered",
  unresolved: "unresolved",
};

/** The last failure of each pair and reason. */
export function failedLinks(evidence: ClusterEvidence, ...reasons: readonly Reason[]): FailedLink[] {
  const roster = rosterOf(evidence);
  return roster.flatMap((from) =>
    roster
      .filter((to) => to !== from)
      .flatMap((to) =>
        reasons.flatMap((reason) => ofHost(from, to, reason) ?? ofLog(evidence, from, to, reason) ?? []),
      ),
  );
}

export const lastingLinks = (evidence: ClusterEvidence, ...reasons: readonly Reason[]): FailedLink[] =>
  failedLinks(evidence, ...reasons).filter(({ isOver }) => !isOver);

function dialOf({ seen: { host } }: Peer, to: Peer): DialEvidence | undefined {
  return host?.state === "reached" ? host.dials?.find((dial) => dial.to === to.name) : undefined;
}

/** A host dials the address in its peer's settings, while etcd dials the one in the member list. */
function reachesListedAddress(from: Peer, to: Peer): boolean {
  const dial = dialOf(from, to);
  if (dial?.result !== "connected" || !isOfListedPort(dial, to)) return false;
  const listed = placeOf(to.url)?.host ?? dial.address;
  return listed === dial.address || ![listed, dial.address].every(isIpHost);
}

const isOfListedPort = ({ port }: DialEvidence, { url }: Peer): boolean => Number(placeOf(url)?.port ?? port) === port;

function ofHost(from: Peer, to: Peer, reason: Reason): FailedLink | undefined {
  const dial = dialOf(from, to);
  if (dial === undefined || reasonsOfDials[dial.result] !== reason || !isOfListedPort(dial, to)) return undefined;
  return { from, to, reason, error: `${dial.address}:${dial.port}: ${dial.result}`, isOver: false };
}

function ofLog(evidence: ClusterEvidence, from: Peer, to: Peer, reason: Reason): FailedLink | undefined {
  const events = from.seen.log?.events.filter(({ fields }) => fields["peer"] === to.id) ?? [];
  const event = events.findLast(({ kind, fields }) => kind === "dial-failed" && fields["reason"] === reason);
  if (event === undefined) return undefined;
  const isAboutTcp = reason === "refused" || reason === "undelivered";
  const isOver =
    !isOngoing(evidence, from.seen, event) ||
    isLinked(from, to) ||
    (isAboutTcp && reachesListedAddress(from, to)) ||
    runs(from.seen) === false ||
    hasEndedWithStart(from, to, event) ||
    events.some((other) => isLater(other, event) || isLaterAnswer(other, event));
  return { from, to, reason, error: event.fields["error"] ?? "", event, isOver };
}

/** Dials fail in another way now. One fault can show in two ways by turns, so the event must be clearly older. */
const isLater = (other: LogEvent, { last = Infinity }: LogEvent): boolean =>
  other.kind === "dial-failed" && (other.first ?? 0) > last && (other.last ?? 0) > last + 10_000;

/** etcd's prober logs a failure that lasts at this interval. */
const probeMs = 5_000;

/** A peer of another cluster never counts as connected. The dials have stopped failing since it is heard. */
const isLaterAnswer = (other: LogEvent, { last = Infinity }: LogEvent): boolean =>
  other.kind === "cluster-id-mismatch" && ((other.first ?? 0) > last || (other.last ?? 0) > last + 2 * probeMs);

/** The dials failed only while the peer was down, and a container that is down has not even a name. */
function hasEndedWithStart(from: Peer, to: Peer, { last = Infinity }: LogEvent): boolean {
  const startedAt = eventsOfLastRun(to.seen, "start")[0]?.first ?? -Infinity;
  return runs(to.seen) === true && last < startedAt + probeMs && (from.seen.log?.to ?? 0) > last + 2 * probeMs;
}

/** The prober repeats its last error for some seconds, so the state of the connection decides. */
export function isLinked({ seen }: Peer, to: Peer): boolean {
  const { api, log } = seen;
  if (api?.state === "serving" && api.connectedTo !== undefined)
    return api.connectedTo.includes(to.id ?? "") && !(api.leaderId === undefined && hearsNothing(seen, to));
  const change = log?.events.findLast(
    ({ kind, fields }) => (kind === "peer-active" || kind === "peer-inactive") && fields["peer"] === to.id,
  );
  if (change?.kind !== "peer-active" || change.run !== lastRun(seen)) return false;
  // Streams whose packets are dropped are not closed, so only the dials that have begun to fail since then tell.
  const failed = eventsOfLastRun(seen, "dial-failed").filter(({ fields }) => fields["peer"] === to.id);
  return secondsIn(failed.filter(({ first = 0 }) => first > (change.last ?? Infinity) + 1000)) < 3;
}

/**
 * etcd calls a connection active for many seconds after its packets began to be dropped. But a leader sends heartbeats,
 * and a member without one asks for votes within two election timeouts.
 */
function hearsNothing({ metrics, settings }: MemberEvidence, { id = "", seen: { api } }: Peer): boolean {
  if (api?.state !== "serving" || api.isLearner) return false;
  const electionMs = Number(settings?.["election-timeout"] ?? 1000);
  const mustSend = api.leaderId === id || (api.leaderId === undefined && (intervalMs(metrics) ?? 0) > 2 * electionMs);
  return mustSend && increase(metrics, "etcd_network_peer_received_bytes_total", { From: id }) === 0;
}

export const linkLine = ({ from, to, error, event }: FailedLink): string =>
  `${event === undefined ? "host" : "log"} of ${from.name}, dialling ${to.name}: ${error}`;

/** The member that is at one end of every link, where only one is. */
export function oddOneOut(links: readonly FailedLink[]): Peer | undefined {
  const ends = links.slice(0, 1).flatMap(({ from, to }) => [from, to]);
  const common = ends.filter(({ name }) => links.every(({ from, to }) => from.name === name || to.name === name));
  return common.length === 1 ? common[0] : undefined;
}
