/** The common names in a cluster's certificates. This file imports nothing, because the planner uses it too. */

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

/** The CN of a cluster's own CA. Each new CA gets another CN, so that certificates chain up to the right one. */
export const caCommonName = (clusterName: string, index = 1): string =>
  index === 1 ? `${clusterName} etcd CA` : `${clusterName} CA ${index}`;

/** The CN of quorate's own client certificate. With authentication enabled, etcd uses it as the user name. */
export const rootCommonName = "root";
