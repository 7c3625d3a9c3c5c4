/** Releases whose binaries are short texts. */
import type { QuorateError } from "../../src/base/errors/errors.ts";
import { sha256Of } from "../../src/base/files/digest.ts";
import type { Release, ReleaseFolder } from "../../src/adapters/release/release.ts";

const contentOf = ({ version, arch }: Pick<ReleaseFolder, "version" | "arch">, name: string): string =>
  `${name} ${version} ${arch}\n`;

export class FakeRelease implements Release {
  newestVersion = "3.5.30";
  warnings: readonly string[] = [];
  /** The error with which fetching fails. */
  fault: QuorateError | undefined;
  fetched = 0;

  async newest(): Promise<{ version: string; source: string; warnings: readonly string[] }> {
    if (this.fault !== undefined) throw this.fault;
    return { version: this.newestVersion, source: "the cache", warnings: this.warnings };
  }

  /** Further available versions, for upgrade paths. */
  others: readonly string[] = [];

  /** Sources that do not answer, each with the reason. */
  unasked: readonly string[] = [];

  async offers(): ReturnType<Release["offers"]> {
    return { versions: [...this.others, this.newestVersion], unasked: this.unasked };
  }

  /** The warning of `fetch`. */
  doubt: string | undefined;

  async fetch(
    version: string,
    arch: string,
    _progress?: unknown,
    warn?: (message: string) => void,
  ): Promise<ReleaseFolder> {
    if (this.doubt !== undefined) warn?.(this.doubt);
    if (this.fault !== undefined) throw this.fault;
    this.fetched += 1;
    const binaries = (["etcd", "etcdctl", "etcdutl"] as const).map((name) => {
      const content = contentOf({ version, arch }, name);
      return { name, sha256: sha256Of(content), size: content.length };
    });
    return { version, arch, path: `/cache/${version}-${arch}`, source: "the cache", binaries };
  }

  async read(folder: ReleaseFolder, name: string): Promise<Uint8Array> {
    return new TextEncoder().encode(contentOf(folder, name));
  }
}
