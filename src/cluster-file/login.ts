/** How a client proves who it is to etcd, and which servers it trusts. The fields have the meaning of etcdctl's flags. */

/** The files are absolute paths of PEM files. They are used for https:// endpoints only. */
export interface Login {
  /** `--cacert`. Absent: the system's CAs are trusted. */
  readonly ca?: string | undefined;
  /** `--cert` and `--key`: both or neither. */
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
  /** `--insecure-skip-tls-verify`: any certificate of a server is accepted. */
  readonly insecureSkipTlsVerify?: boolean | undefined;
  /** The name that the certificates of the servers must have, in place of their host: the domain of SRV records. */
  readonly serverName?: string | undefined;
  /** `--user` and `--password`. They work without TLS too, and win over the name in a client certificate. */
  readonly user?: UserLogin | undefined;
}

export interface UserLogin {
  readonly name: string;
  readonly password: Password;
  /** `--auth-jwt-token`: the password is a token, which is sent as it is. */
  readonly isToken?: boolean | undefined;
}

/** A `Secret`, so that printing a login does not show it. */
export interface Password {
  reveal(): string;
}
