/**
 * Provides etcd's binaries. For every source, the digest is checked before unpacking, the version is verified, and the
 * result is one folder in the cache.
 */
export interface Release {
  /**
   * The default version: `choose` in policy.ts picks it from the first source that offers an acceptable one for this
   * arch. May use the network.
   */
  newest(
    arch: string,
    preference?: VersionPreference,
  ): Promise<{
    version: string;
    source: string;
    /** Known problems of this version, one sentence each. */
    warnings: readonly string[];
    /** Says that quorate has no digest of its own for the archive, which is no fault of the version. */
    unpinned?: string | undefined;
  }>;
  /** Every version that any source offers, for planning an upgrade path. May use the network. */
  offers(arch: string): Promise<{
    versions: readonly string[];
    /** Sources that could not be asked, each with the reason. */
    unasked: readonly string[];
  }>;
  /**
   * Fetches the binaries into the cache, from the first source that has them.
   * @param warn called at most once, when quorate has no digest of its own for them
   * @throws QuorateError E_RELEASE_*
   */
  fetch(
    version: string,
    arch: string,
    progress?: (done: number, total: number | undefined, what: string) => void,
    warn?: (message: string) => void,
  ): Promise<ReleaseFolder>;
  /** Reads one binary of a fetched release. */
  read(folder: ReleaseFolder, name: string): Promise<Uint8Array>;
}

export interface VersionPreference {
  /** A later source wins if only it has a version whose roles hold. Supplied files are never passed over. */
  readonly prefersSoundRoles?: boolean | undefined;
}

/** A program of etcd that is on a member's host already. */
export interface OwnProgram {
  readonly name: "etcd" | "etcdctl" | "etcdutl";
  /** On that host. */
  readonly path: string;
  readonly sha256: string;
}

export interface ReleaseFolder {
  readonly version: string;
  readonly arch: string;
  /** Absolute local folder. */
  readonly path: string;
  /** Where the binaries are from, as text. */
  readonly source: string;
  readonly binaries: readonly {
    readonly name: "etcd" | "etcdctl" | "etcdutl";
    readonly sha256: string;
    /** Bytes. */
    readonly size: number;
  }[];
}
