/** Where sshd forwards nothing, a member that was found over SSH is dialled at its host's own address. */
import { lookup } from "node:dns/promises";
import { networkInterfaces } from "node:os";
import { ifEtcdFails, type Through } from "../adapters/etcd/cluster.ts";
import { openCluster, type ClusterOptions } from "../adapters/etcd/grpc-cluster.ts";
import { isProhibited, prohibitionError, untilCounted } from "../adapters/host/ssh/prohibition.ts";
import type { Port, Tunnel } from "../adapters/host/ssh/tunnel.ts";
import { QuorateError } from "../base/errors/errors.ts";
import { isLoopback } from "../cluster-file/address.ts";
import { addressIn, isAnyAddress } from "../cluster-file/any-address.ts";
import type { MachineMember, Machines } from "../cluster-file/machines.ts";
import { isOther, whoAnswers } from "./strangers.ts";

type Routed = ClusterOptions & { readonly through: Through };

/** Gives the IP address to dial. @throws QuorateError E_CANNOT_ASK */
type DirectRoute = () => Promise<string>;

/** A prohibition takes one round trip. */
const deadlineMs = 1_000;

/** @returns the same options, with other routes for the members whose tunnels are prohibited */
export async function withDirectRoutes(
  { members }: Machines,
  options: Routed,
  tunnelOf: (member: MachineMember) => Tunnel | undefined,
): Promise<Routed> {
  const choices = await Promise.all(members.map((member) => choiceFor(member, tunnelOf(member), options)));
  // A member that was not found is dialled in the same way as the first one.
  const directRouteOf = async (member = members[0]): Promise<DirectRoute | undefined> =>
    choices[members.indexOf(member)]?.();
  const through: Through = async (port, isLasting) => {
    const member = members.find(({ clientUrl, peerUrl }) => isAt(clientUrl, port) || isAt(peerUrl, port));
    const route = await directRouteOf(member);
    if (route === undefined) return options.through(port, isLasting);
    if (member !== undefined && isAt(member.clientUrl, port)) return route();
    const [address] = await outerAddressesOf(port.host);
    return address ?? options.through(port, isLasting);
  };
  const metricsRoutesOf: Routed["metricsRoutesOf"] = (clientUrl) =>
    (options.metricsRoutesOf?.(clientUrl) ?? []).map(({ url, through: usual = through }) => ({
      url,
      async through(port) {
        const route = await directRouteOf(members.find((one) => one.clientUrl === clientUrl));
        return route === undefined ? usual(port) : through(addressIn(clientUrl));
      },
    }));
  return { ...options, through, metricsRoutesOf };
}

/** @returns what gives the member's direct route, from the first prohibition on; a slow host may report that late */
async function choiceFor(
  member: MachineMember,
  tunnel: Tunnel | undefined,
  options: Routed,
): Promise<() => Promise<DirectRoute | undefined>> {
  if (tunnel === undefined || (await answers(member, options))) return async () => undefined;
  const { host, port } = addressIn(member.clientUrl);
  // With `PermitOpen`, the prohibition may have been that of another port.
  const choose = async (): Promise<DirectRoute | undefined> =>
    (await isProhibited(tunnel, { host: member.loopback ?? host, port }))
      ? checkedRoute(member, await ownAddressOf(member), options)
      : undefined;
  let chosen: { readonly route: DirectRoute | undefined } | undefined;
  await untilCounted();
  return async () => {
    if (tunnel.prohibitions() === 0) return undefined;
    chosen ??= { route: await choose() };
    return chosen.route;
  };
}

const isAt = (url: string, { host, port }: Port): boolean =>
  addressIn(url).host === host && addressIn(url).port === port;

async function answers({ clientUrl }: MachineMember, options: Routed): Promise<boolean> {
  const cluster = openCluster({ ...options, userLogin: undefined });
  try {
    return (await cluster.member(clientUrl).status(deadlineMs).catch(ifEtcdFails(undefined))) !== undefined;
  } finally {
    await cluster.close();
  }
}

/** From this machine, the address may lead to another etcd. So the ID that answers must be listed as this member. */
function checkedRoute(member: MachineMember, address: string | undefined, options: Routed): DirectRoute {
  const { name, clientUrl, place } = member;
  const expected = { settings: { ...place.definition?.settings, name }, hasAllSettings: true };
  let isConfirmed = false;
  return async () => {
    if (address === undefined)
      throw prohibitionError(name, addressIn(clientUrl), "let etcd listen for clients at the address that --ssh names");
    if (isConfirmed) return address;
    const entry = await whoAnswers(clientUrl, { ...options, through: async () => address });
    if (entry !== undefined && isOther(entry, expected))
      throw new QuorateError(
        "E_CANNOT_ASK",
        `sshd on ${name} forwards nothing, and another etcd answers at ${address}`,
        {
          next: "set `DisableForwarding no` and `AllowTcpForwarding local` there",
        },
      );
    isConfirmed = entry !== undefined;
    return address;
  };
}

/** @returns an address of its host on which it listens for clients, and which is not one of this machine too */
async function ownAddressOf(member: MachineMember): Promise<string | undefined> {
  const { clientUrl, addresses = [], place } = member;
  const { host, port } = addressIn(clientUrl);
  const urls = place.definition?.settings["listen-client-urls"]?.split(",").filter((url) => URL.canParse(url)) ?? [];
  const bound = urls.map(addressIn).flatMap((one) => (one.port === port ? [one.host] : []));
  const listening = bound.some(isAnyAddress) ? [host, place.machine.kind === "ssh" ? place.machine.host : host] : bound;
  const names = listening.length === 0 ? [member.loopback ?? host] : listening;
  const candidates = (await Promise.all(names.map(outerAddressesOf))).flat();
  const ours = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address));
  return candidates.find((one) => addresses.includes(one) && (member.isOnThisMachine === true || !ours.includes(one)));
}

async function outerAddressesOf(host: string): Promise<string[]> {
  const found = await lookup(host, { all: true }).catch(() => []);
  return found.map(({ address }) => address).filter((address) => !isLoopback(address) && !isAnyAddress(address));
}
