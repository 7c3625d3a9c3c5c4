/** A client under `clients` in the cluster file, on one of its hosts. */
import { invariant } from "../../base/errors/errors.ts";
import type { HostSpec, Spec } from "../spec.ts";
import type { TlsFiles } from "./every-kind.ts";

export const listedKinds = ["kubeadm", "kube-apiserver", "flannel"] as const;

export type ListedKind = (typeof listedKinds)[number];

export interface ListedClient {
  /** Such as "kubeadm on cp1". No member can have such a name. */
  readonly name: string;
  readonly kind: ListedKind;
  readonly host: HostSpec;
  /** Its systemd unit. kubeadm's API server is a static pod, and has none. */
  readonly unit: string | undefined;
  /** Its user in etcd. */
  readonly user: string;
  /** The file accepts that its key has full access while authentication is off. */
  readonly acceptsFullAccess?: true;
  readonly paths: ClientPaths;
}

/** The export on the client's host. */
export interface ClientPaths extends TlsFiles {
  readonly directory: string;
  readonly settings: string;
  /** This directory has the last version of each file that quorate has replaced. */
  readonly previous: string;
}

export const isApiServer = ({ kind }: ListedClient): boolean => kind !== "flannel";

export const programOf = ({ kind }: Pick<ListedClient, "kind">): string =>
  kind === "flannel" ? "flanneld" : "kube-apiserver";

/** The names of the listed clients' units, without `.service`; undefined when no client is listed. */
export const clientUnitsOf = ({ clients }: Spec): string[] | undefined =>
  clients && [...new Set(clients.flatMap(({ unit }) => unit ?? []))];

export function clientNamed({ clients }: Spec, name: string): ListedClient {
  const client = clients?.find((one) => one.name === name);
  invariant(client !== undefined, `no client is called ${name}`);
  return client;
}
