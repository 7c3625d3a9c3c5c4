/**
 * A port that should lead into a container may be another etcd's: the engine may be on a machine that nothing names,
 * or that etcd may have taken the port of the host's network. It must not be judged, backed up or changed instead.
 */
import { ifEtcdFails, type ListedMember, type Through } from "../adapters/etcd/cluster.ts";
import { openCluster, type ClusterOptions } from "../adapters/etcd/grpc-cluster.ts";
import { addressIn } from "../cluster-file/any-address.ts";
import type { WorkloadMember } from "../cluster-file/workload.ts";

/** Milliseconds. Whoever takes longer is taken for the member, which is then found not responding. */
const deadline = 1_000;

/** Asks each member of an engine who it is. @returns the same ways, except those at which another etcd has answered */
export async function withoutStrangers(
  members: readonly WorkloadMember[],
  options: ClusterOptions & { readonly through: Through },
): Promise<Through> {
  const strangers = new Set<WorkloadMember>();
  async function check(member: WorkloadMember): Promise<void> {
    const entry = await whoAnswers(member.client.urls[0], options);
    if (entry === undefined) return;
    if (isOther(entry, member)) strangers.add(member);
    else strangers.delete(member);
  }
  await Promise.all(members.filter(({ place }) => place.kind === "engine").map(check));
  return async (address, isLasting) => {
    const isAt = (url: string): boolean => addressIn(url).host === address.host && addressIn(url).port === address.port;
    const member = [...strangers].find(({ client }) => client.urls.some(isAt));
    // The other etcd may have been stopped meanwhile.
    if (member !== undefined) await check(member);
    const route = await options.through(address, isLasting);
    if (member === undefined || !strangers.has(member)) return route;
    throw new Error(
      `the etcd that answers at ${route} is not ${member.name}, but another one outside of its container`,
    );
  };
}

/** @returns its own entry in its member list; undefined when it does not tell */
export async function whoAnswers(clientUrl: string, options: ClusterOptions): Promise<ListedMember | undefined> {
  const cluster = openCluster(options);
  try {
    const api = cluster.member(clientUrl);
    const [{ memberId }, { members }] = await Promise.all([api.status(deadline), api.memberList(deadline)]);
    return members.find(({ id }) => id === memberId);
  } catch (error) {
    return ifEtcdFails(undefined)(error);
  } finally {
    await cluster.close();
  }
}

/**
 * A member writes its name and its client URLs into the list at each start. Its settings may have been edited since,
 * so one difference is not enough, except with the name that every etcd has by default.
 */
export function isOther(
  entry: Pick<ListedMember, "name" | "clientUrls" | "peerUrls">,
  { settings, hasAllSettings }: Pick<WorkloadMember, "settings" | "hasAllSettings">,
): boolean {
  const isApart = (listed: readonly string[], written: string | undefined): boolean =>
    written !== undefined && !written.split(",").some((url) => listed.includes(url.trim()));
  const name = settings["name"] ?? (hasAllSettings ? "default" : undefined);
  if (entry.name === "" || entry.clientUrls.length === 0 || name === undefined) return false;
  const hasOtherUrls =
    isApart(entry.clientUrls, settings["advertise-client-urls"]) &&
    (name === "default" || isApart(entry.peerUrls, settings["initial-advertise-peer-urls"]));
  if (entry.name === name) return hasOtherUrls;
  const peerUrls = settings["initial-advertise-peer-urls"];
  return peerUrls === undefined || isApart(entry.peerUrls, peerUrls);
}
