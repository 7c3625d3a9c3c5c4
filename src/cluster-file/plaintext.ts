/** For a change to TLS: the listeners that are still plaintext in the operator's records. */
import type { MemberSpec, Spec } from "./spec.ts";

const isPlain = ({ client }: MemberSpec): boolean => client.url.startsWith("http://");

/** Maps each https:// URL in the cluster file to the http:// URL in the records. */
export function plainListeners({ tls, members }: Spec, knownMembers: readonly MemberSpec[]): Map<string, string> {
  const found = new Map<string, string>();
  if (tls === undefined) return found;
  for (const member of members) {
    const before = knownMembers.find(
      (one) => isPlain(one) && one.name === member.name && one.paths.data === member.paths.data,
    );
    if (before === undefined) continue;
    found.set(member.client.url, before.client.url).set(member.peer.url, before.peer.url);
  }
  return found;
}

/** Plaintext records to keep while a member may still need them. @param isDone whether the member has changed to TLS */
export const plainRecords = (
  { tls }: Spec,
  knownMembers: readonly MemberSpec[],
  isDone: (name: string) => boolean,
): readonly MemberSpec[] =>
  tls === undefined ? [] : knownMembers.filter((member) => isPlain(member) && !isDone(member.name));
