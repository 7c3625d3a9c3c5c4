/** The keys of the two TLS sections in etcd's configuration file. The flags for peers have `peer-` before them. */
export const tlsKeys: readonly string[] = [
  ...["cert-file", "key-file", "client-cert-file", "client-key-file", "trusted-ca-file"],
  ...["client-cert-auth", "auto-tls", "skip-client-san-verification"],
];
