/** Opens the ways to the metrics of members on machines whose client ports have only gRPC. */
import type { MetricsRoute } from "../adapters/etcd/grpc-cluster.ts";
import { openTunnel, type Port, type Tunnel } from "../adapters/host/ssh/tunnel.ts";
import { addressIn, isAnyAddress } from "../cluster-file/any-address.ts";
import type { MachineMember, Machines } from "../cluster-file/machines.ts";
import { metricsListenersOf, underHostOf } from "../cluster-file/metrics-urls.ts";

export interface MetricsRoutes {
  readonly routesOf: (clientUrl: string) => MetricsRoute[];
  close(): void;
}

/** A tunnel opens at its first use. A member that was not found may have the ports of the first, or the usual ones. */
export function openMetricsRoutes({ members }: Machines): MetricsRoutes {
  const tunnels = new Map<string, Tunnel>();
  async function dialFrom({ name, place: { machine } }: MachineMember, to: Port): Promise<string> {
    const address = `${to.host.includes(":") ? `[${to.host}]` : to.host}:${to.port}`;
    if (machine.kind === "local") return address;
    const key = `${name} ${address}`;
    const tunnel = tunnels.get(key) ?? openTunnel(machine.host, machine, [to]);
    tunnels.set(key, tunnel);
    return tunnel.pathTo(to);
  }
  function routesOf(clientUrl: string): MetricsRoute[] {
    const own = members.find((member) => member.clientUrl === clientUrl);
    const from = own ?? members[0];
    // On the first member's own host, its ports have its own metrics.
    if (own === undefined && addressIn(from.clientUrl).host === addressIn(clientUrl).host) return [];
    const routes = metricsListenersOf(from.place.definition?.settings).map((listener): MetricsRoute => {
      const url = underHostOf(clientUrl, listener);
      const isBound = own !== undefined && !isAnyAddress(addressIn(listener).host);
      return { url, through: () => dialFrom(from, addressIn(isBound ? listener : url)) };
    });
    return own === undefined ? [...routes, { url: clientUrl }] : routes;
  }
  return { routesOf, close: () => tunnels.forEach((tunnel) => tunnel.close()) };
}
