/** Opens the ways from the members' hosts to peer ports. Most commands dial none, so the adapter loads at first use. */
import type { Through } from "../adapters/etcd/cluster.ts";
import type { PeerHost, PeerRoutes } from "../adapters/host/ssh/peer-routes.ts";

export interface OpenedPeerRoutes {
  readonly through: Through;
  close(): Promise<void>;
}

/**
 * @param fromHere how this machine reaches a port
 * @returns undefined where no host is reached with ssh
 */
export function openPeerRoutes(members: readonly PeerHost[], fromHere?: Through): OpenedPeerRoutes | undefined {
  if (!members.some(({ host }) => host.kind === "ssh" && host.isOff !== true)) return undefined;
  let routes: Promise<PeerRoutes> | undefined;
  let isClosed = false;
  const load = async (): Promise<PeerRoutes> =>
    new (await import("../adapters/host/ssh/peer-routes.ts")).PeerRoutes(members, fromHere);
  return {
    through: async (port) => (isClosed ? fromHere?.(port) : (await (routes ??= load())).through(port)),
    async close() {
      isClosed = true;
      (await routes)?.close();
    },
  };
}
