/** What was observed of the clients that the cluster file lists. Types only. */
import type { ClientProcess, EndpointAnswer, HostAddresses, UnitRequirement } from "../../../adapters/host/host.ts";
import type { ClientLeaf } from "../../../adapters/pki/client-issuer.ts";
import type { ClientRecord } from "../../../adapters/records/ledger.ts";
import type { ClientDefinition } from "./client-settings.ts";
import type { EtcdFlags } from "./etcd-flags.ts";
import type { ListedKind } from "../../../cluster-file/clients/listed-client.ts";

export interface ClientsObservation {
  /** By the client's name. */
  readonly hosts: Readonly<Record<string, SeenClient | UnseenClient>>;
  readonly records: Readonly<Record<string, ClientRecord>>;
  /** Every client URL that a member is known to have, or to have had. */
  readonly memberUrls: readonly string[];
  /** `etcd.external` in kubeadm's ConfigMap, or why it is unknown; undefined while no API server could be asked. */
  readonly external: EtcdFlags | { readonly why: string } | undefined;
  /** Whether etcd has flannel's network at the prefix of the cluster file. Only read for a change; absent when unknown. */
  readonly hasNamedNetwork?: boolean | undefined;
  /** The prefixes in use, besides the file's, at which etcd has flannel's network. Only read with authentication. */
  readonly flannelPrefixes?: readonly string[] | undefined;
  /** flannel has never had a key of this cluster, and one would have full access, which the file does not accept. */
  readonly wouldOpenAllKeys?: true | undefined;
}

export interface UnseenClient {
  readonly state: "unknown";
  readonly why: string;
}

export interface SeenClient
  extends ClientDefinition, Pick<ClientProcess, "state" | "hasFailed" | "start" | "readiness"> {
  readonly kind: ListedKind;
  /** Set when sudo records what quorate sends to its host. */
  readonly logsInput?: true;
  readonly pid: number | undefined;
  /** It is started and has not failed, and its process is young or still to come. */
  readonly isStarting: boolean;
  /** Its process has loaded other settings or files than its next start would. */
  readonly isStale: boolean;
  /** Its manifest, if it is a static pod. */
  readonly manifest: string | undefined;
  readonly hasStackedEtcd: boolean;
  /** The running units that depend on its unit. */
  readonly dependents: readonly string[];
  readonly requirements: readonly UnitRequirement[];
  /** Its process has ended, and systemd is about to restart it together with the dependents. */
  readonly awaitsRestart: boolean;
  /** The account that must own its key. */
  readonly account: string;
  /** quorate's files on the host. */
  readonly delivered: SeenTls & { readonly settings: string | undefined; readonly flags: EtcdFlags | undefined };
  /** The files that its process reads, or that its next start would. */
  readonly used: SeenTls;
  /** What its host gets at each of its endpoints that could be asked. */
  readonly replies: Readonly<Record<string, EndpointAnswer>>;
  /** The member ID at each of its endpoints that is no member's URL, and that has told it. */
  readonly answers: Readonly<Record<string, string>>;
  readonly addresses: HostAddresses | undefined;
}

/** A part is undefined when its file is missing or has no certificate. */
export interface SeenTls {
  /** By fingerprint. */
  readonly cas: readonly string[] | undefined;
  readonly certificate: (ClientLeaf & { readonly pem: string }) | undefined;
  readonly keyOwner: string | undefined;
}
