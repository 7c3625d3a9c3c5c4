/** All that is needed to talk to a cluster: endpoints and a login. */
import type { Spec } from "./spec.js";

/**
 * A `Spec` is one by its shape, so a changed copy of a spec never has stale endpoints. `connectionTo` makes one without
 * a cluster file.
 */
export interface Connection {
  /** The cluster's name in messages and backups. */
  readonly name: string;
  readonly members: readonly MemberEndpoint[];
  /** Members that are to leave the cluster, and may still serve. */
  readonly former?: readonly MemberEndpoint[];
  /** Absent: no client certificate, and the system's CAs. A spec has none: its login is in the operator's records. */
  readonly login?: Login | undefined;
}

/** Where one member is asked. */
export interface MemberEndpoint {
  /** Unique in its connection. Without a cluster file it is HOST:PORT, not the name that etcd has for the member. */
  readonly name: string;
  readonly client: { readonly url: string };
  /** Known only from a cluster file. */
  readonly peer?: { readonly url: string };
}

/** Absolute paths of PEM files, as for etcdctl. They are used for https:// endpoints only. */
export interface Login {
  /** Absent: the system's CAs are trusted. */
  readonly ca?: string | undefined;
  /** The client certificate and its key: both or neither. */
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

const isSpec = (connection: Connection): connection is Spec => "stateDir" in connection;

/** For work that can say more with a cluster file. @returns undefined when the connection is not from one */
export const specBehind = (connection: Connection): Spec | undefined => (isSpec(connection) ? connection : undefined);

/** Whether the members can be asked only with a client certificate from the operator's records. */
export const needsRecordedClient = (connection: Connection): boolean => specBehind(connection)?.tls !== undefined;
