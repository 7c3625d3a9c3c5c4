/** What a verdict is decided from. Types only. */
import type { EtcdError } from "../../../adapters/etcd/cluster.js";
import type { Connection } from "../../../cluster-file/connection.js";
import type { Evidence } from "../causes/cause.js";
import type { Observation } from "../observation.js";

export interface Answers extends Evidence<Connection> {
  readonly observation: Observation;
  /** The result of a linearizable read by member; none is sent to a learner, or to a member without a leader. */
  readonly reads: Readonly<Record<string, Read | undefined>>;
}

export type Read = { readonly tookMilliseconds: number } | EtcdError;
