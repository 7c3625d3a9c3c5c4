/** The keys at one revision: of a backup, of an export, or of a running cluster. */
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import type { Bytes } from "../../adapters/etcd/keys/bytes.ts";

/** A snapshot file or a backup, as a command names it. */
export type KeyOrigin =
  | {
      readonly file: string;
      readonly skipHashCheck?: boolean | undefined;
      /** It is encrypted, and this machine has no key. */
      readonly needsIdentity?: boolean | undefined;
    }
  | { readonly backup: string };

export interface KeySet {
  /** Where the keys are from, in words: "backup NAME". */
  readonly source: string;
  /** For advice that reads them again, if they are from one file or backup. */
  readonly origin?: KeyOrigin;
  /** In place of `origin` and `revision`, where the keys are from several sources. undefined: no command reads it. */
  locate?(kv: KeyValue): Promise<{ readonly origin: KeyOrigin; readonly revision: bigint } | undefined>;
  readonly revision: bigint;
  /** Only keys with this prefix were exported. */
  readonly scope?: Uint8Array;
  /** It has keys outside of its scope too, since it was joined from several exports. */
  readonly exceedsScope?: boolean;
  /** It says nothing about keys that it does not have, and may have none. */
  readonly isPartial?: boolean;
  /** Why it may lack keys or have outdated values, as a sentence. A write of its keys is then a partial success. */
  readonly doubt?: string | undefined;
  /**
   * The keys with this prefix, in the order of their bytes.
   * @param only gets a key with one character per byte. Those that it refuses need not be read, but may be listed
   */
  list(prefix: Bytes, only?: (key: string) => boolean): AsyncGenerator<KeyValue, void>;
  get(key: Bytes): Promise<KeyValue | undefined>;
  /** The seconds that a lease was granted for. */
  ttlOf(lease: bigint): Promise<bigint>;
}

/** Seconds for a lease that ended before its TTL could be read. */
export const endedLeaseTtl = 60n;

/** As etcdctl prints it, without leading zeros. */
export const leaseText = (lease: bigint): string => BigInt.asUintN(64, lease).toString(16);
