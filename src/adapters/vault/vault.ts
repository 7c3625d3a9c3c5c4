/**
 * A place that keeps named objects. Its content is not trusted: what is read is checked against signed digests. Objects
 * are created, and never replaced. A signed document has its own name and the digests of its parts, and is written
 * last.
 */

export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

export interface VaultObject {
  readonly name: string;
  /** Bytes. */
  readonly size: number;
  /** Milliseconds since the epoch, by the vault's clock. */
  readonly modifiedAt: number;
  /** The storage class, such as GLACIER, if the store must be asked to restore the object before it can be read. */
  readonly offlineIn?: string;
}

/**
 * A name is a relative path of letters, digits and `_.-`, in which no part begins with a dot or a dash. A folder is
 * such a name with a slash at its end. Calls reject with QuorateError E_VAULT, also when they make no progress for too
 * long. Nothing is connected or created before the first call.
 */
export interface Vault {
  readonly url: string;
  /** How many calls it serves well at once. */
  readonly concurrency?: number;
  /**
   * Store an object, unless the name is taken. The name appears only when the object is whole and durable.
   * @throws the content's own errors unchanged
   */
  create(name: string, content: Chunks, signal?: AbortSignal): Promise<"created" | "exists">;
  /** Reading an object that does not exist fails. */
  read(name: string, signal?: AbortSignal): AsyncIterable<Uint8Array>;
  /**
   * The contents of up to 250 small objects of a listing, by name, with few requests. It may leave out any of them, or
   * fail, when one cannot be read or no longer has its listed size. `read` then says which, and why.
   */
  readAll?(objects: readonly VaultObject[], signal?: AbortSignal): Promise<Map<string, Buffer>>;
  /** Every object below a folder, sorted by name. Files whose names no object can have are left out. */
  list(folder: string, signal?: AbortSignal): Promise<VaultObject[]>;
  /**
   * What `list` returns, in pages of a bounded size and in any order. An object that is created or removed meanwhile
   * may be left out.
   */
  scan?(folder: string, signal?: AbortSignal): AsyncIterable<readonly VaultObject[]>;
  /** Whether the store would refuse to remove this object now. */
  isLocked(name: string, signal?: AbortSignal): Promise<boolean>;
  /** Removing an object that does not exist succeeds. */
  remove(name: string, signal?: AbortSignal): Promise<void>;
  /** Remove up to 1,000 objects with few requests, in any order. After a failure, any of them may be gone. */
  removeAll?(names: readonly string[], signal?: AbortSignal): Promise<void>;
  /** Remove the unfinished uploads below a folder that are at least this old. */
  sweep(folder: string, ageMs: number, signal?: AbortSignal): Promise<void>;
  close(): Promise<void>;
}

/** What each kind of vault implements; `guarded` makes a vault of it. Long calls report each step to `progress`. */
export interface VaultAdapter
  extends Required<Omit<Vault, "list" | "readAll" | "removeAll" | "sweep">>, Pick<Vault, "readAll"> {
  removeAll(names: readonly string[], signal: AbortSignal, progress: () => void): Promise<void>;
  sweep(folder: string, ageMs: number, signal: AbortSignal, progress: () => void): Promise<void>;
}

export const isObjectName = (name: string): boolean => /^\w[\w.-]*(\/\w[\w.-]*)*$/.test(name);

/** A bucket with the objects of other tools. Any key is a name, and `list` takes any prefix. */
export type Bucket = Pick<Vault, "read" | "list" | "close">;

export type ReadableVault = Pick<Vault, "url" | "read">;
