/** Opens the ways to the ports of members that were found on machines, and their login. */
import type { Through } from "../adapters/etcd/cluster.ts";
import { openTunnel, type Port, type Tunnel } from "../adapters/host/ssh/tunnel.ts";
import { within } from "../base/time/within.ts";
import type { Connection } from "../cluster-file/connection.ts";
import { addressIn } from "../cluster-file/any-address.ts";
import type { Machines, MemberAddresses } from "../cluster-file/machines.ts";
import type { HostSpec } from "../cluster-file/spec.ts";
import { withDirectRoutes } from "./direct-routes.ts";
import { openFoundLogin, type FoundLogin } from "./found-trust.ts";
import { openMetricsRoutes } from "./open-metrics.ts";
import { openPeerRoutes } from "./open-peer-routes.ts";

export interface OpenedMachines extends FoundLogin {
  close(): Promise<void>;
}

/** Milliseconds to wait for the tunnels. Requests have shorter deadlines, which these would use up. */
const openingMs = 15_000;

/**
 * A member is dialled from its own machine, so no other etcd answers for it, and a firewall does not matter. The others
 * are dialled from the first machine, as that member does.
 */
export async function openMachines(machines: Machines, { login, others = [] }: Connection): Promise<OpenedMachines> {
  const { options: ofLogin, authority } = await openFoundLogin(machines, login);
  const [{ place: first }] = machines.members;
  const metrics = openMetricsRoutes(machines);
  const options = { ...ofLogin, metricsRoutesOf: metrics.routesOf };
  if (first.machine.kind === "local") return { options, authority, close: async () => metrics.close() };
  const tunnels = new Map<string, Tunnel>();
  const loopbacks = new Map(machines.members.map((one) => [keyOf(addressIn(one.clientUrl)), one.loopback]));
  const onItsHost = (port: Port): Port => ({ host: loopbacks.get(keyOf(port)) ?? port.host, port: port.port });
  function open(machine: HostSpec, ports: readonly Port[]): Tunnel | undefined {
    if (machine.kind === "local") return undefined;
    const tunnel = openTunnel(machine.host, machine, ports.map(onItsHost));
    for (const port of ports) tunnels.set(keyOf(port), tunnel);
    return tunnel;
  }
  const opened = [
    ...(others.length === 0 ? [] : [open(first.machine, others.flatMap(portsOf))]),
    ...machines.members.map((member) => open(member.place.machine, portsOf(member))),
  ].filter((tunnel) => tunnel !== undefined);
  await within(openingMs, Promise.allSettled(opened.map((tunnel) => tunnel.begin())), []);
  const through: Through = async (port) =>
    (tunnels.get(keyOf(port)) ?? open(first.machine, [port]))?.pathTo(onItsHost(port));
  const tunnelOf = ({ clientUrl }: MemberAddresses): Tunnel | undefined => tunnels.get(keyOf(addressIn(clientUrl)));
  const routed = await withDirectRoutes(machines, { ...options, through }, tunnelOf);
  const peers = openPeerRoutes(
    machines.members.map(({ place, peerUrl }) => ({ host: place.machine, peer: addressIn(peerUrl) })),
    routed.through,
  );
  async function close(): Promise<void> {
    await peers?.close();
    new Set([metrics, ...opened, ...tunnels.values()]).forEach((one) => one.close());
  }
  return { options: { ...routed, peerThrough: peers?.through }, authority, close };
}

const portsOf = ({ clientUrl, peerUrl }: MemberAddresses): Port[] => [clientUrl, peerUrl].map(addressIn);

const keyOf = ({ host, port }: Port): string => `${host} ${port}`;
