/** Matches the words of `--gone` with etcd's member list. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import type { MemberAddresses } from "../../cluster-file/machines.ts";
import { peerAddressesOf, replacedName } from "../../cluster-file/replaced-member.ts";

/** A member that was found on its host, in its pod or in its container. */
export type FoundAddress = Pick<MemberAddresses, "name" | "peerUrl">;

export type GoneMatch =
  | { readonly kind: "listed"; readonly word: string; readonly entry: ListedMember }
  /** The name is that of a member that was found, which may be the successor. */
  | { readonly kind: "found"; readonly word: string; readonly entry: ListedMember }
  | { readonly kind: "ambiguous"; readonly word: string; readonly entries: readonly ListedMember[] }
  | { readonly kind: "unlisted"; readonly word: string };

/** A member that the operator has called gone, and that the member list still has. */
export interface GoneMember {
  /** Its name in the facts. */
  readonly name: string;
  readonly id: string;
  readonly peerPortAnswers: boolean;
  /** No bytes arrive from it, whatever etcd says of its connections. */
  readonly isUnheard?: boolean;
}

export interface Removal {
  readonly matches: readonly GoneMatch[];
  readonly members: readonly GoneMember[];
}

/** @param word an ID in hex, a name, either with @HOST or @HOST:PORT of the peer URL, or that HOST:PORT alone */
export function matchGone(word: string, list: readonly ListedMember[], found: readonly FoundAddress[]): GoneMatch {
  const withId = list.find(({ id }) => id === word.toLowerCase().replace(/^(0x)?0*/, ""));
  if (withId !== undefined) return { kind: "listed", word, entry: withId };
  const named = list.filter((entry) => namesOf(entry).includes(word));
  const entries = named.filter(({ peerUrls }) => !found.some(({ peerUrl }) => peerUrls.includes(peerUrl)));
  if (entries.length > 1) return { kind: "ambiguous", word, entries };
  if (entries[0] !== undefined) return { kind: "listed", word, entry: entries[0] };
  return named[0] === undefined ? { kind: "unlisted", word } : { kind: "found", word, entry: named[0] };
}

function namesOf({ id, name, peerUrls }: ListedMember): string[] {
  const base = name === "" ? id : name;
  const urls = peerUrls.filter((url) => URL.canParse(url)).map((url) => new URL(url));
  const hosts = urls.flatMap(({ host, hostname }) => [host, hostname, hostname.replace(/^\[|\]$/g, "")]);
  return [base, ...peerAddressesOf(peerUrls), ...hosts.map((host) => replacedName(base, host))];
}
