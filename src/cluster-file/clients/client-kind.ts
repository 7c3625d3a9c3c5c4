/** What differs between the programs to which a cluster is handed. */
import type { Spec } from "../spec.ts";

export type ClientName = "kubeadm" | "kube-apiserver" | "flannel" | "patroni";

export interface ClientSettings {
  readonly spec: Spec;
  readonly endpoints: readonly string[];
  /** Paths on the client's hosts; undefined without TLS. */
  readonly tls: Readonly<Record<"ca" | "cert" | "key", string>> | undefined;
  /** Only for a client of the HTTP gateway under authentication. */
  readonly login: { readonly user: string; readonly password: string } | undefined;
  /** The name of Patroni's cluster. */
  readonly scope: string | undefined;
}

export interface ClientKind {
  /** The name of the file with the settings. */
  readonly file: string;
  /** Where the exported folder is on the client's hosts, by default. */
  readonly hostDir: string;
  /** Its user in etcd, by default. */
  readonly user: string;
  /** It uses the HTTP gateway, where only a password identifies a user. */
  readonly usesGateway: boolean;
  /** The prefix of the keys that it reads and writes; undefined when it needs the role root. */
  prefix(spec: Spec, scope: string | undefined): string | undefined;
  /** The text of `file`, in which `#` begins a comment. */
  text(settings: ClientSettings): string;
}
