/**
 * A member is listed at its entry in `initial-cluster`. etcd also starts if it advertises another name of the same
 * address, which only the member itself may be able to resolve, or none at all.
 */
import { initialMembers } from "./initial-cluster.ts";

const isUrl = (url: string): boolean => /^https?:/.test(url) && URL.canParse(url);

/** @returns undefined unless `initial-cluster` has the member, with a valid URL */
export const initialPeerUrl = (name: string | undefined, initialCluster: string | undefined): string | undefined =>
  initialMembers(initialCluster)
    .find((member) => member.name === name)
    ?.peerUrls.find(isUrl)
    ?.replace(/\/$/, "");

/** Whether the first URL is the second with a longer name, as http://a.etcd:2380 is for http://a:2380. */
export function isQualifiedFormOf(long: string, short: string): boolean {
  if (!isUrl(long) || !isUrl(short)) return false;
  const full = new URL(long);
  const { protocol, hostname, port } = new URL(short);
  return full.protocol === protocol && full.port === port && full.hostname.startsWith(`${hostname}.`);
}
