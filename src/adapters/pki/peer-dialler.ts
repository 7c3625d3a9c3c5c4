/** What quorate presents at a peer port, and whom it trusts there. Pure. */
import type { Spec } from "../../cluster-file/spec.ts";
import type { Authority, ClientIdentity } from "./authority.ts";
import { allowedPeerName } from "./names.ts";

export interface PeerDialler extends Pick<ClientIdentity, "ca" | "cert" | "key"> {
  /** The peer ports are meant to refuse this certificate. */
  readonly isStranger?: boolean;
}

/** A machine without the probe's key shows its client certificate, and still sees that of the listener. */
export function peerDialler(
  spec: Spec,
  client: ClientIdentity | undefined,
  authority: Pick<Authority, "trustedByPeers">,
): PeerDialler | undefined {
  if (client === undefined) return undefined;
  if (client.probe !== undefined) return { ca: client.ca, ...client.probe };
  const peerCa = authority.trustedByPeers?.();
  const isStranger = peerCa !== undefined || allowedPeerName(spec) !== undefined;
  return { ca: peerCa ?? client.ca, cert: client.cert, key: client.key, isStranger };
}
