/** The clusters of the machine on which quorate runs. Nothing is changed, and no other machine is dialled. */
import { connect } from "node:net";
import { hostname } from "node:os";
import type { Host } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { isLoopback } from "../../../cluster-file/address.ts";
import type { ConnectionRequest } from "../../../cluster-file/connection-to.ts";
import { inspectFile } from "../../../cluster-file/file-context.ts";
import { metricsListenersOf } from "../../../cluster-file/metrics-urls.ts";
import type { Url } from "../../../cluster-file/resolve/endpoint.ts";
import { urlsFromOwnHost } from "../../../engine/observe/settings/routes.ts";
import { advertisedUrls, urlsIn, urlText } from "../../../engine/observe/settings/urls.ts";
import { settingsOf } from "../../../engine/observe/settings/values.ts";
import { openBareHost } from "../../../world/open-hosts.ts";
import { valueOf, type DiscoveredMember } from "../discovery/discovered-member.ts";
import type { FoundMember } from "../discovery/find-member.ts";
import { clientCredentialsOf, onItsHost } from "../discovery/member-certificates.ts";
import { peersAmong } from "../discovery/peers.ts";
import type { Target } from "../discovery/target.ts";
import { hostWithDeadline } from "../machines/deadline.ts";
import { placementOf } from "../machines/on-machine.ts";
import { recordedMembers, recordsOf } from "../machines/records.ts";
import { findAllHere, findHere, type FoundHere } from "./find-here.ts";
import { findPreset, rancherData } from "./presets.ts";

export const thisMachine = (): Target => ({
  host: hostname(),
  user: undefined,
  port: undefined,
  machine: hostname(),
});

export async function onThisMachine<T>(work: (host: Host, target: Target) => Promise<T>): Promise<T> {
  const host = hostWithDeadline(openBareHost("this machine", { kind: "local" }));
  try {
    return await work(host, thisMachine());
  } finally {
    await host.close();
  }
}

/** Those in units, static pods and plain processes. Other systems than Linux have none that can be read. */
export const membersHere = async (): Promise<FoundHere[]> =>
  process.platform === "linux" ? onThisMachine((host, target) => findAllHere(host, target, rancherData())) : [];

/** @param id as in `FoundHere` @throws QuorateError E_USAGE, E_ADOPT_NONE, E_ADOPT_SEVERAL */
export function memberHere(id: string): Promise<FoundHere> {
  if (/^\w[\w.:@-]*$/.test(id))
    return onThisMachine((host, target) => findHere(host, target, id.replace(/\.service$/, "")));
  throw new QuorateError("E_USAGE", "--here names no etcd of this machine", {
    expected: "a unit, a process ID, kubeadm, k3s or rke2",
    found: JSON.stringify(id.slice(0, 200)),
  });
}

/** @throws QuorateError E_DISCOVERY */
export async function requestFor(found: FoundHere, env: NodeJS.ProcessEnv): Promise<OwnEndpoints> {
  if (found.runner === "k3s" || found.runner === "rke2") {
    const { endpoints, cacert: ca, cert, key, listenMetricsUrls } = findPreset(found.runner);
    return { endpoints, ca, cert, key, metricsUrls: listenMetricsUrls?.split(",") };
  }
  const request = endpointsOf(found, (path) => inspectFile(path).kind === "file", await recordedUrls(found, env));
  if (request.endpoints.length > 0) return request;
  throw new QuorateError("E_DISCOVERY", "the etcd of this machine listens on no TCP port for clients", {
    next: "add one to its --listen-client-urls; Unix sockets are not supported",
  });
}

/** The client URLs of the other members at the beginning of its last repair. */
async function recordedUrls(found: FoundHere, env: NodeJS.ProcessEnv): Promise<string[]> {
  const placement = placementOf(found, { kind: "local" });
  if (placement.kind !== "placed") return [];
  const recorded = await recordedMembers(recordsOf(placement.member, env));
  return recorded.flatMap(({ name, clientUrls = [] }) => (name === placement.member.name ? [] : clientUrls));
}

const usualPort = 2379;
const dialMs = 1_000;

/** @returns etcdctl's default, if anything listens there */
export function usualEndpoint(): Promise<Pick<ConnectionRequest, "endpoints"> | undefined> {
  return new Promise((resolve) => {
    const socket = connect({ host: "127.0.0.1", port: usualPort, timeout: dialMs });
    function end(isOpen: boolean): void {
      socket.destroy();
      resolve(isOpen ? { endpoints: [`127.0.0.1:${usualPort}`] } : undefined);
    }
    socket.once("connect", () => end(true));
    socket.once("timeout", () => end(false));
    socket.once("error", () => end(false));
  });
}

export type OwnEndpoints = Pick<
  ConnectionRequest,
  "ca" | "cert" | "key" | "endpoints" | "insecureSkipTlsVerify" | "metricsUrls"
>;

/**
 * Where a member of this machine is asked, and with which of its own files.
 * @param canRead whether this user can read a file
 * @param recorded the client URLs of the other members, where a repair has recorded them
 */
export function endpointsOf(
  found: FoundMember,
  canRead: (path: string) => boolean,
  recorded: readonly string[] = [],
): OwnEndpoints {
  const { member } = found;
  const { isSelfMade = false, ...login } = clientCredentialsOf(member);
  const isReadable = Object.values(login).every((path) => path === undefined || canRead(path));
  const bound = urlsFromOwnHost(onItsHost(found), "client");
  // A mistake in its listener keeps a member down, and doctor must still get to its host.
  const urls = bound.length === 0 && member.process === undefined ? meantUrls(member) : bound;
  const own = urls.find(({ scheme }) => isReadable || scheme === "http") ?? urls[0];
  if (own === undefined) return { endpoints: [] };
  const ofRecords = urlsIn(recorded.join(",")).filter(({ scheme }) => scheme === own.scheme);
  const others = isListening(found, own) ? [] : [...ofRecords, ...othersOf(member, own)];
  const endpoints = [...new Set([own, ...others].map(urlText))];
  const listeners = metricsListenersOf(settingsOf(member.flags));
  const metricsUrls =
    listeners.length === 0 ? undefined : listeners.map((url) => url.replace("//localhost:", "//127.0.0.1:"));
  if (own.scheme !== "https") return { endpoints, metricsUrls };
  // A connection that stays on this machine needs no proof of who answers.
  const staysHere = login.ca === undefined && endpoints.length === 1 && isLoopback(own.host);
  return { endpoints, metricsUrls, ...login, ...((staysHere || isSelfMade) && { insecureSkipTlsVerify: true }) };
}

const meantUrls = ({ flags }: DiscoveredMember): Url[] =>
  advertisedUrls(flags, "client").filter(({ scheme }) => scheme === "http" || scheme === "https");

const isListening = ({ member, observed }: FoundMember, { port }: Url): boolean =>
  member.process !== undefined &&
  (member.container?.ownNetwork !== undefined || observed.listeners.some((one) => one.port === port));

/** A member that is down cannot name the others. Those of its first start usually have the same client port. */
function othersOf(member: DiscoveredMember, own: Url): Url[] {
  const name = valueOf(member.flags, "name");
  const peers = peersAmong([member]);
  const ownAddress = peers.find((peer) => peer.name === name)?.address;
  const addresses = new Set(peers.map(({ address }) => address).filter((address) => address !== ownAddress));
  addresses.delete(own.host);
  const [{ scheme, port } = own] = advertisedUrls(member.flags, "client");
  return scheme === own.scheme ? [...addresses].map((host) => ({ scheme, host, port })) : [];
}
