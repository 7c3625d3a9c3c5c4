/**
 * Whether a member's peers would accept its connections. etcd compares the address that a connection comes from with
 * the names in the certificate that is shown (client/pkg/transport checkCertSAN), and the routes decide that address.
 */
import { isIpHost } from "../../cluster-file/any-address.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import type { Route } from "../../adapters/host/host.ts";
import type { World } from "../../world/world.ts";
import { parseCertificate } from "../../base/tls/parse.ts";

export interface Peer {
  readonly name: string;
  readonly address: string;
  readonly port: number;
}

export interface PeerRoute extends Route {
  readonly peer: Peer;
  /** Whether the certificate names the source address; undefined when that could not be found out. */
  readonly isNamed: boolean | undefined;
}

/** The peers that a member dials over a network. */
export const peersOf = ({ members }: Spec, { name }: MemberSpec): Peer[] =>
  members
    .filter((other) => other.name !== name && other.host.kind !== "local")
    .map((other) => ({ name: other.name, address: other.peer.address, port: other.peer.port }));

/** The addresses and host names of a certificate, spelt as `ip` does; none when the text is no certificate. */
export function namesIn(pem: string): string[] {
  try {
    const entries = (parseCertificate(pem).subjectAltName ?? "").matchAll(/(?:^|, )(?:DNS|IP Address):([^,]+)/g);
    return [...entries].map(([, name = ""]) =>
      /^[0-9a-f]*:[0-9a-f:]+$/i.test(name) ? new URL(`http://[${name}]`).hostname.slice(1, -1) : name,
    );
  } catch {
    return [];
  }
}

/** Settings with which etcd does not compare the source address, or dials from its peer address. */
const ignoresRoutes = ({ etcd }: Spec): boolean =>
  Object.entries(etcd.settings).some(([name, value]) =>
    /(skip-client-san-verification|set-?member-?localaddr)=true/i.test(`${name}=${value}`),
  );

/**
 * @param names those of the member's peer certificate; etcd accepts one without names from everywhere
 * @param connects open a TCP connection to each peer too, which leaves a line in the log of its etcd
 * @throws QuorateError E_HOST_*
 */
export async function observePeerRoutes(
  { spec, world }: { readonly spec: Spec; readonly world: World },
  member: string,
  peers: readonly Peer[],
  { names, connects }: { readonly names: readonly string[]; readonly connects: boolean },
): Promise<PeerRoute[]> {
  if (peers.length === 0) return [];
  let routes: readonly Route[] = [];
  const answer = (found: readonly Route[]): void => void (routes = found);
  await world.host(member).act([{ do: "probe-routes", targets: peers, connects, answer }]);
  const isAccepted = names.length === 0 || ignoresRoutes(spec);
  return Promise.all(
    peers.map(async (peer, index) => {
      const { source, connection } = routes[index] ?? {};
      return { peer, source, connection, isNamed: isAccepted || (await isNamedFor(world, peer, source, names)) };
    }),
  );
}

/** Host names are resolved where etcd does it: on the host that is dialled. */
async function isNamedFor(
  world: World,
  peer: Peer,
  address: string | undefined,
  names: readonly string[],
): Promise<boolean | undefined> {
  if (address === undefined) return undefined;
  if (names.includes(address)) return true;
  const hostNames = names.filter((name) => !isIpHost(name));
  if (hostNames.length === 0) return false;
  const plain = hostNames.filter((name) => !name.startsWith("*."));
  let resolved: readonly string[] | undefined;
  const answer = (words: readonly string[] | undefined): void => void (resolved = words);
  await world.host(peer.name).act([{ do: "resolve", names: plain, address, answer }]);
  const matches = (word: string, name: string): boolean =>
    name.startsWith("*.") ? word.endsWith(name.slice(1)) : word === name;
  return resolved?.some((word) => word === address || hostNames.some((name) => matches(word, name)));
}

/** How the member's peer certificate gets that name. */
export const howToName = ({ tls }: Spec, member: string, address: string): string =>
  tls?.supplied?.[member] === undefined
    ? `add ${address} to \`tls.sans\` in the cluster file`
    : `supply a certificate for ${member} that names ${address} too`;
