/** The subject, usages and names of each kind of certificate, derived from the cluster file alone. */
import { isIP } from "node:net";
import { isAnyAddress, isLoopback } from "../../cluster-file/address.ts";
import type { Endpoint, MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { peerNameOf, rootCommonName } from "./names.ts";
import type { Usage } from "../../base/tls/certificate.ts";

export interface Profile {
  readonly commonName: string;
  /** O of a client certificate, instead of the cluster file's. */
  readonly organizations?: readonly string[] | undefined;
  /** OU of a client certificate, instead of the cluster file's. */
  readonly unit?: string | undefined;
  /** The title of a personal certificate. */
  readonly title?: string | undefined;
  readonly usages: readonly Usage[];
  /** Its key may sign the shared records. */
  readonly isOperator?: boolean | undefined;
  /** Subject alternative names: IP addresses and host names. */
  readonly names: readonly string[];
}

const loopback = ["localhost", "127.0.0.1", "::1"] as const;

/**
 * The certificate that clients see. It has clientAuth because etcd's own HTTP gateway connects to the server with it,
 * and loopback names for health checks on the host itself.
 */
export function serverProfile(spec: Spec, member: MemberSpec): Profile {
  return {
    commonName: member.name,
    usages: ["serverAuth", "clientAuth"],
    names: distinct([member.client.address, ...boundAddresses(member.client), ...loopback, ...(spec.tls?.sans ?? [])]),
  };
}

/**
 * The certificate for connections between peers. etcd compares its names with the address that a peer connects from.
 * That can be any address of the host, so the client address and `tls.sans` are included.
 * @param further names in place of `tls.sans`
 */
export function peerProfile(spec: Spec, member: MemberSpec, further = spec.tls?.sans ?? []): Profile {
  const own = [member.peer.address, ...boundAddresses(member.peer), member.client.address, ...further];
  return {
    commonName: peerNameOf(spec),
    usages: ["serverAuth", "clientAuth"],
    names: distinct(isLoopback(member.peer.address) ? [...own, ...loopback] : own),
  };
}

/** The profiles of a member's server and peer certificates. @param adopted names of its earlier peer certificate */
export const memberProfiles = (
  spec: Spec,
  member: MemberSpec,
  adopted: readonly string[] = [],
): readonly [server: Profile, peer: Profile] => [
  serverProfile(spec, member),
  peerProfile(spec, member, [...(spec.tls?.sans ?? []), ...adopted]),
];

/** quorate's own client identity. */
export const rootProfile: Profile = { commonName: rootCommonName, usages: ["clientAuth"], isOperator: true, names: [] };

/** For checking whether a peer port responds. Without names, the certificate is accepted from any address. */
export const probeProfile = (spec: Spec): Profile => ({
  commonName: peerNameOf(spec),
  usages: ["clientAuth"],
  names: [],
});

/** The addresses that others dial. A member's certificates must cover at least these. */
export const dialled = (member: MemberSpec): { server: readonly string[]; peer: readonly string[] } => ({
  server: [member.client.address],
  peer: [member.peer.address],
});

/** The addresses that an endpoint listens on, without wildcard and loopback addresses. */
function boundAddresses(endpoint: Endpoint): string[] {
  return endpoint.listen
    .map((url) => new URL(url).hostname.replace(/^\[|\]$/g, ""))
    .filter((address) => !isAnyAddress(address) && !isLoopback(address));
}

const distinct = (names: readonly string[]): string[] => [...new Set(names.map(canonical))];

/** Each address in one spelling, `fd00::7` for `fd00:0::7`: the X.509 library misreads some of the others. */
const canonical = (name: string): string =>
  isIP(name) === 6 ? new URL(`http://[${name}]`).hostname.slice(1, -1) : name.toLowerCase();
