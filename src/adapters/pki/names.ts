/** The common names in a cluster's certificates. This file imports only types, because the planner uses it too. */
import type { Spec } from "../../cluster-file/spec.ts";

/**
 * The CN that all peer certificates of a cluster share and no client certificate has; etcd checks it with
 * `--peer-cert-allowed-cn`. The cluster file can set another CN, for a cluster that quorate did not create.
 */
export const peerNameOf = ({
  name,
  tls,
}: {
  readonly name: string;
  readonly tls: { readonly peerName?: string | undefined } | undefined;
}): string => tls?.peerName ?? `${name}-peer`;

/**
 * The only CN that the peer ports accept; undefined when they accept any. Supplied certificates may have any CN, so
 * with them it is checked only where the cluster file asks for that.
 */
export function allowedPeerName(spec: Spec): string | undefined {
  const { tls } = spec;
  if (tls === undefined || tls.anyPeer === true) return undefined;
  const isExplicit = tls.ownPeers === true || tls.peerName !== undefined;
  return tls.supplied === undefined || isExplicit ? peerNameOf(spec) : undefined;
}

/** Whether the peer ports demand a name that quorate's own certificates may lack. */
export function mayRefuseProbe(spec: Spec): boolean {
  const { tls, etcd } = spec;
  const hasOwnProbe = tls?.suppliedClient === undefined || tls.peerCa !== undefined;
  return "peer-cert-allowed-hostname" in etcd.settings || (allowedPeerName(spec) !== undefined && !hasOwnProbe);
}

/** The CN of a cluster's own CA. Each new CA gets another CN, so that certificates chain up to the right one. */
export const caCommonName = (clusterName: string, index = 1): string =>
  index === 1 ? `${clusterName} etcd CA` : `${clusterName} CA ${index}`;

/** The CN of quorate's own client certificate. With authentication enabled, etcd uses it as the user name. */
export const rootCommonName = "root";
