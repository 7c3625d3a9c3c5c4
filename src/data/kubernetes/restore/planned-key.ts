import type { KeyValue } from "../../../adapters/etcd/keys/api.ts";

/** A key to write, and what the cluster has there. */
export interface PlannedKey {
  readonly kv: KeyValue;
  readonly before: KeyValue | undefined;
}
