/**
 * A peer is connected while bytes arrive from it. A host that vanishes closes no connection, and etcd calls it active
 * until TCP gives up, which takes minutes.
 */
import type { MemberMetrics, PeerLink } from "../../adapters/etcd/cluster.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { healthDeadline } from "./health.ts";
import { reporterOf } from "./member-metrics.ts";

type Values = MemberMetrics["values"];

/** Two readings of the metrics of one process. */
export interface Traffic {
  readonly before: Values;
  readonly after: Values;
  readonly intervalMs: number;
}

const received = "etcd_network_peer_received_bytes_total";
/** Every peer answers the leader's heartbeats. Each stream also has its own every 1.7 s, which names no sender. */
const heartbeatsMs = 3_000;
/** A member without a leader asks for votes within two election timeouts, and installers set one to at most 5 s. */
const votesMs = 11_000;
const pauseMs = 200;

const leads = (values: Values): boolean => values.get("etcd_server_is_leader") === 1;
const campaigns = (values: Values): boolean =>
  values.get("etcd_server_has_leader") === 0 && values.get("etcd_server_is_learner") !== 1;
const hasGrown = ({ before, after }: Traffic, series: string): boolean => before.get(series) !== after.get(series);
const isHeard = (id: string, all: readonly Traffic[]): boolean =>
  all.some((traffic) => hasGrown(traffic, `${received}{From="${id}"}`));

/** Followers send each other nothing, so a follower's counters cannot show that a peer is missing. */
function wouldHaveHeard(traffic: Traffic): boolean {
  const { before, after, intervalMs } = traffic;
  const counters = [...after.keys()].filter((series) => series.startsWith(received));
  if (counters.length === 0 || intervalMs < heartbeatsMs) return false;
  if (leads(before) && leads(after)) return true;
  if (!campaigns(before) || !campaigns(after)) return false;
  return intervalMs >= votesMs || !counters.some((series) => hasGrown(traffic, series));
}

/** Whether these readings are too close together to miss any peer. */
export const isTooShort = (all: readonly Traffic[]): boolean =>
  all.length > 0 && all.every(({ intervalMs }) => intervalMs < heartbeatsMs);

/** @returns those of the IDs from which nothing has arrived, although something was due */
export const unheardIn = (all: readonly Traffic[], ids: readonly string[]): string[] =>
  all.some(wouldHaveHeard) ? ids.filter((id) => !isHeard(id, all)) : [];

/**
 * Reads the members' metrics until each of these peers was heard, or is overdue. Never rejects because of a member.
 * @param urls the client URLs of members that answer
 * @returns the IDs that are overdue; none where the metrics cannot tell
 */
export async function findUnheard(
  { cluster, clock }: Pick<ConnectionWorld, "cluster" | "clock">,
  urls: readonly string[],
  ids: readonly string[],
): Promise<string[]> {
  if (ids.length === 0) return [];
  const read = (): Promise<(MemberMetrics | undefined)[]> =>
    Promise.all(urls.map(async (url) => cluster.member(url).metrics?.(healthDeadline)));
  const first = await read();
  const start = clock.elapsed();
  let traffic = trafficBetween(first, first, 0);
  while (traffic.some(mayTellLater) && !ids.every((id) => isHeard(id, traffic) || !isActive(id, traffic))) {
    await clock.sleep(pauseMs);
    const intervalMs = clock.elapsed() - start;
    traffic = trafficBetween(first, await read(), intervalMs);
    if (traffic.some(wouldHaveHeard)) break;
  }
  return unheardIn(traffic, ids);
}

const mayTellLater = (traffic: Traffic): boolean => wouldHaveHeard({ ...traffic, intervalMs: votesMs });

const isActive = (id: string, all: readonly Traffic[]): boolean =>
  all.some(({ after }) => activePeersIn(after).includes(id));

/** The IDs of the peers that etcd itself calls connected. */
export const activePeersIn = (values: Iterable<readonly [string, number]>): string[] =>
  [...values].flatMap(([series, value]) =>
    value >= 1 ? (/^etcd_network_active_peers\{.*Remote="(\w+)"/.exec(series)?.[1] ?? []) : [],
  );

/** Behind a balancer, another member may have given the second reading. */
function trafficBetween(
  first: readonly (MemberMetrics | undefined)[],
  second: readonly (MemberMetrics | undefined)[],
  intervalMs: number,
): Traffic[] {
  return first.flatMap((before, index) => {
    const after = second[index];
    if (before === undefined || after === undefined || reporterOf(before) !== reporterOf(after)) return [];
    return { before: before.values, after: after.values, intervalMs };
  });
}

/** The connections of the members at these URLs, of which those to unheard peers are not active. */
export async function heardLinks(
  world: Pick<ConnectionWorld, "cluster" | "clock">,
  urls: readonly string[],
  deadlineMs: number,
): Promise<(readonly PeerLink[] | undefined)[]> {
  const reports = await Promise.all(urls.map((url) => world.cluster.peerLinks(url, deadlineMs)));
  const links = reports.flatMap((report) => report ?? []);
  const unasked = links.filter(({ to, active }) => active && !links.some(({ from }) => from === to));
  const unheard = await findUnheard(
    world,
    urls,
    unasked.map(({ to }) => to),
  );
  return reports.map((report) =>
    report?.map((link) => (unheard.includes(link.to) ? { ...link, active: false } : link)),
  );
}
