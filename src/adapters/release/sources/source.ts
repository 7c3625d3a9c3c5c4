/** A source of etcd binaries. Sources only fetch files; fetch.ts verifies and caches them. */
import type { ReleaseSource } from "../../../cluster-file/release-spec.ts";
import type { System } from "../arch.ts";

/** Bytes so far, total bytes if known, and a description of what is being done. */
export type Progress = (done: number, total: number | undefined, what: string) => void;

export interface Order {
  /** Exact version, for example 3.5.30. */
  readonly version: string;
  /** GOARCH. */
  readonly arch: string;
  /** An empty folder. The source puts the binaries directly into it. */
  readonly into: string;
  readonly progress: Progress;
}

export interface Source {
  readonly name: Exclude<ReleaseSource, "cache"> | "PATH";
  /** What its binaries are built for. Default: Linux. */
  readonly system?: System | undefined;
  /** Exact versions available for this arch, in any order. @throws QuorateError E_RELEASE_* when they are unknown. */
  offers(arch: string): Promise<readonly string[]>;
  /**
   * Puts etcd, etcdctl and, if the release has one, etcdutl into the folder. Checks every digest before unpacking.
   * @returns where the files are from, as text.
   * @throws QuorateError E_RELEASE_*; `endsSearch` in fetch.ts decides whether the next source is tried.
   */
  obtain(order: Order): Promise<string>;
  /**
   * Only for files that the user supplies: a digest of them, which keeps them apart from public releases in the cache.
   * undefined when they do not have this version for this arch.
   */
  identity?(version: string, arch: string): Promise<string | undefined>;
}

/** Where a release is searched. The cache is not a Source, because it downloads nothing. */
export type Place = Source | "cache";
