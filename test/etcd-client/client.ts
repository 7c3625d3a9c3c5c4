/** A typed client for etcd's complete API at one endpoint. 64-bit numbers are bigint. Calls are not retried. */
import { authOf, type Auth } from "./auth.ts";
import { Caller, type UserCredentials } from "../../src/adapters/etcd/transport/caller.ts";
import { maintenanceOf, type Maintenance } from "./maintenance.ts";
import { membershipOf, type Membership } from "./membership.ts";
import type { KeyClient, Kv, Lease } from "../../src/adapters/etcd/keys/api.ts";
import { keyClient } from "../../src/adapters/etcd/keys/client.ts";
import { Connection, type ConnectionOptions } from "../../src/adapters/etcd/transport/connection.ts";

export { prefixEnd, type Bytes } from "../../src/adapters/etcd/keys/bytes.ts";
export { compare, op, type Comparison } from "../../src/adapters/etcd/keys/txn.ts";
export { CompactedError, type WatchBatch, type WatchOptions } from "../../src/adapters/etcd/keys/api.ts";
export { etcdErrorName, type EtcdErrorName } from "../../src/adapters/etcd/keys/error-names.ts";
export { AlarmType } from "../../src/adapters/etcd/proto/rpc.ts";
export type { Auth, Kv, Lease, Maintenance, Membership, UserCredentials };
export type { CallOptions } from "../../src/adapters/etcd/transport/call.ts";
export type { TlsMaterial } from "../../src/adapters/etcd/transport/dial.ts";

export interface ClientOptions extends ConnectionOptions {
  /** Authenticate with a password. By default, etcd takes the user from the CN of the client certificate. */
  readonly user?: UserCredentials;
  /** Default deadline of calls in milliseconds; 5000 by default. */
  readonly deadline?: number;
}

export interface EtcdClient extends KeyClient {
  readonly url: string;
  readonly cluster: Membership;
  readonly maintenance: Maintenance;
  readonly auth: Auth;
  /** Open calls fail. */
  close(): Promise<void>;
}

/** Connects at the first call. @throws TypeError when url is not an http or https URL. */
export function openClient(url: string, options: ClientOptions): EtcdClient {
  const deadline = options.deadline ?? 5000;
  const connection = new Connection(url, options);
  const caller = new Caller(connection, options.user, deadline);
  return {
    url,
    ...keyClient(caller),
    cluster: membershipOf(caller),
    maintenance: maintenanceOf(caller),
    auth: authOf(caller),
    close: () => connection.close(),
  };
}
