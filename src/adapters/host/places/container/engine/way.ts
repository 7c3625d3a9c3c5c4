/** How a port of a container is reached: at an address of the engine's machine, or through a relay. Pure. */
import { isLoopback } from "../../../../../cluster-file/address.ts";
import { hasHostNetwork, publishedPorts, type Inspected } from "./inspected.ts";
import type { EngineMachine } from "./machine.ts";

/** A port inside of a container. */
export interface Listener {
  readonly port: number;
  /** Where etcd listens on it; undefined: on every address. */
  readonly host?: string | undefined;
}

export interface Way {
  /** Who dials: the engine's machine or, where that takes only TCP, this one; or a helper in the container's network. */
  readonly from: "machine" | "relay";
  readonly host: string;
  readonly port: number;
}

/** A published port comes first, since it needs no helper anywhere. */
export function wayTo(inspected: Inspected, { port, host }: Listener, machine: EngineMachine): Way {
  const inside = host === undefined || host === "localhost" ? "127.0.0.1" : host;
  const relay: Way = { from: "relay", host: inside, port };
  if (machine.reach === "tcp") {
    const outer = hasHostNetwork(inspected)
      ? { host: host ?? machine.host, port }
      : publishedPorts(inspected, machine.host)[port];
    return outer === undefined || isLoopback(outer.host) ? relay : { from: "machine", ...outer };
  }
  if (hasHostNetwork(inspected)) return { from: "machine", host: inside, port };
  const published = publishedPorts(inspected)[port];
  if (published !== undefined) return { from: "machine", ...published };
  const routed = routedAddresses(inspected, machine.addresses);
  const address = host === undefined || isLoopback(host) ? routed[0] : routed.find((one) => one === host);
  return address === undefined ? relay : { from: "machine", host: address, port };
}

/**
 * Those in a network whose gateway is the machine itself. Any other address of a container, as in an overlay or in the
 * virtual machine of Docker Desktop, leads nowhere from there, or to a stranger.
 */
function routedAddresses({ NetworkSettings }: Inspected, ofMachine: readonly string[]): string[] {
  // A rootless engine has its bridges in a namespace, and root's engine may have the same addresses outside of it.
  if (/^\/(?:var\/)?run\/user\//.test(NetworkSettings?.SandboxKey ?? "")) return [];
  return Object.values(NetworkSettings?.Networks ?? {}).flatMap(({ IPAddress, Gateway = "" }) =>
    IPAddress && ofMachine.includes(Gateway) ? [IPAddress] : [],
  );
}
