/** Converts what members report to the input for advice. Pure. */
import type { MemberListing } from "../../../adapters/etcd/cluster.ts";
import type { Reachable } from "../../../adapters/host/host.ts";
import type { EndpointObservation, ServingEndpoint } from "../../observe/observation.ts";
import type { SeenMembers } from "../../observe/identify-members.ts";
import { freshest, readListing } from "../../observe/member-list.ts";
import type { AdvisedCluster, AdvisedFile, AdvisedMember } from "./input.ts";

const dayMs = 86_400_000;

/** @param expiries by member: when the first certificate that it needs ends, in milliseconds since the epoch */
export function advisedMembers(
  { connection, observation }: SeenMembers,
  expiries: ReadonlyMap<string, number>,
): Pick<AdvisedCluster, "now" | "members" | "listed"> {
  const { known, entries } = readListing(connection, observation);
  const members = connection.members.flatMap(({ name }): AdvisedMember[] => {
    const entry = entries.get(name);
    // One that was never started has its own advice, from the member list.
    if (entry?.clientUrls.length === 0) return [];
    const expiry = expiries.get(name);
    const daysLeft = expiry === undefined ? undefined : Math.floor((expiry - observation.at) / dayMs);
    return [
      {
        name,
        ...apiPart(observation.etcd[name]),
        unseen: observation.unseen?.[name],
        memberId: entry?.id,
        isEndpoint: !known || entry === undefined,
        trust: { state: "ok", reasons: [], daysLeft },
        files: [],
      },
    ];
  });
  return { now: observation.at, members, listed: advisedListing(freshest(observation)) };
}

export function apiPart(
  endpoint: EndpointObservation | undefined,
): Pick<AdvisedMember, "api" | "silence" | "status" | "alarms"> {
  if (endpoint?.state === "serving") return { api: "serving", status: endpoint.status, alarms: alarmsOf(endpoint) };
  if (endpoint?.state === "silent") return { api: "silent", silence: endpoint.why, alarms: [] };
  return { api: "unknown", alarms: [], ...(endpoint?.state === "denied" && { silence: endpoint.why }) };
}

/** Alarms of this member, and those that name no member. */
export const alarmsOf = ({ status, alarms }: ServingEndpoint): string[] =>
  alarms === "unknown"
    ? ["UNKNOWN"]
    : alarms.filter(({ memberId }) => memberId === status.memberId || memberId === "0").map(({ kind }) => kind);

/** Modes of files that only etcd should read. Links are left out, since they have no mode of their own. */
export function advisedFiles(
  data: string | undefined,
  keys: readonly string[],
  stats: Reachable["stats"],
): AdvisedFile[] {
  const asked = [
    ...(data === undefined ? [] : [{ what: "data directory" as const, path: data }]),
    ...keys.map((path) => ({ what: "private key" as const, path })),
  ];
  return asked.flatMap(({ what, path }) => {
    const stat = stats[path];
    return stat === undefined || stat.kind === "link" ? [] : [{ what, path, mode: stat.mode }];
  });
}

export const advisedListing = (listing: MemberListing | undefined): AdvisedCluster["listed"] =>
  listing?.members.map(({ id, name, isLearner, clientUrls }) => ({
    ...{ id, name, isLearner },
    started: clientUrls.length > 0,
  }));
