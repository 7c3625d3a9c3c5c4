import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { asFailure } from "../backup/failure.ts";
import { KeptBytes } from "../../base/files/kept-bytes.ts";

const mostBytes = 2 ** 30;
/** What the objects of one change take beside its key and value. */
const bytesPerChange = 500;

/** Histories are kept in memory, so all that one search reads shares a limit. */
export class ValueBudget {
  readonly #kept = new KeptBytes();
  #bytes = 0;

  /** @returns a copy, which does not keep a page or a segment in memory @throws QuorateError E_HISTORY_SIZE */
  keep(kv: KeyValue): KeyValue {
    this.spend(kv.key.length + kv.value.length + bytesPerChange);
    return { ...kv, key: this.#kept.copy(kv.key), value: this.#kept.copy(kv.value) };
  }

  /** @throws QuorateError E_HISTORY_SIZE */
  spend(bytes: number): void {
    this.#bytes += bytes;
    if (this.#bytes > mostBytes) throw new QuorateError("E_HISTORY_SIZE", "the history of these keys is above 1 GiB");
  }
}

/** For `catch`: a source that fails is left out and named, unless the search as a whole cannot go on. */
export function asUnread(error: unknown): QuorateError {
  const failure = asFailure(error);
  if (failure.code === "E_HISTORY_SIZE") throw failure;
  return failure;
}
