import type { KeyValue } from "../../../adapters/etcd/keys/api.js";

/** A key to write, and what the cluster has there. */
export interface PlannedKey {
  readonly kv: KeyValue;
  readonly before: KeyValue | undefined;
}
