/** The facts about a cluster of which only endpoints are known. Everything that only a host shows is unknown. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { alarmsOf, downgradeOf, endpointFacts, isSuspect } from "./facts-of.ts";
import type { Facts, MemberFacts, TriState } from "./facts.ts";
import { unknownHost } from "./host-facts.ts";
import { servingIn, type ListedObservation } from "./observation.ts";

export function listedFacts(connection: Connection, observation: ListedObservation): Facts {
  const { listing, entries = {}, reading = [] } = observation.listed ?? {};
  const members = Object.entries(entries);
  return {
    formed: listing?.clusterId ?? servingIn(observation.etcd)[0]?.status.clusterId ?? "no",
    alarms: alarmsOf(observation, members),
    downgrade: downgradeOf(observation),
    saved: [],
    ...(reading.length > 0 && { quorumProven: true }),
    members: Object.fromEntries(
      members.map(([name, entry]) => [name, memberFacts(connection, observation, name, entry)]),
    ),
  };
}

function memberFacts(
  connection: Connection,
  observation: ListedObservation,
  name: string,
  entry: ListedMember,
): MemberFacts {
  const answers = endpointFacts(connection, observation, [], name);
  const reads = observation.listed?.reading.includes(name) === true;
  return {
    membership: "desired",
    reachable: "unknown",
    ...unknownHost,
    ...answers,
    connected: answers.serving === "yes" ? connectedBy(answers.connected, reads) : answers.connected,
    learner: entry.isLearner,
    listed: entry.clientUrls.length === 0 ? "unstarted" : "started",
    listedPeerUrl: entry.peerUrls[0] ?? "",
    corrupt: isSuspect(observation, entry),
    ...(observation.unseen?.[name] !== undefined && { unseen: true }),
  };
}

/**
 * A linearizable read goes to the leader and back, so it stands in for metrics that cannot be read. It also fails on a
 * member that another run is defragmenting, whose status and metrics may still be answered.
 */
const connectedBy = (byMetrics: TriState, reads: boolean): TriState => (reads && byMetrics !== "no" ? "yes" : "no");
