/** Where etcd's binaries come from. */
export type ReleaseSource = "given" | "cache" | "official" | "distribution" | "build";

export interface ReleaseSpec {
  /** Sources in the order they are tried. */
  readonly sources: readonly ReleaseSource[];
  /** Absolute path of the supplied folder, archive or package. */
  readonly given: string | undefined;
  /** Base URL laid out like the official release site: BASE/v3.5.30/etcd-v3.5.30-linux-amd64.tar.gz. */
  readonly mirror: string;
  /** Distribution suites to search in addition to the machine's own. */
  readonly suites: readonly string[];
}
