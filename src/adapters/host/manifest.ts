/**
 * The `manifest` of a release folder: one line `SHA256 SIZE MTIME NAME` per binary, written on the host after the
 * binaries were verified. While sizes and times match it, the binaries are not hashed again.
 */
import { sha256Of } from "../../base/files/digest.ts";

export interface ManifestEntry {
  readonly sha256: string;
  readonly size: string;
  /** As `stat -c %.Y` prints it. */
  readonly mtime: string;
  readonly name: string;
}

/** Identifies a release on any host, from the names and digests of its binaries only. 64 hex digits. */
export function manifestDigest(binaries: readonly { readonly name: string; readonly sha256: string }[]): string {
  const lines = binaries.map(({ name, sha256 }) => `${sha256} ${name}\n`).sort();
  return sha256Of(lines.join(""));
}

/** undefined when the text is not a manifest. */
export function parseManifest(text: string): ManifestEntry[] | undefined {
  const entries: ManifestEntry[] = [];
  for (const line of text.split("\n")) {
    if (line === "") continue;
    const match = /^([0-9a-f]{64}) (\d{1,15}) ([0-9.]{1,32}) ([^/\s]{1,100})$/.exec(line);
    if (match === null) return undefined;
    const [, sha256 = "", size = "", mtime = "", name = ""] = match;
    entries.push({ sha256, size, mtime, name });
  }
  return entries.length === 0 ? undefined : entries;
}

/**
 * @param manifest content of the manifest
 * @param files lines `SIZE MTIME OCTAL-MODE NAME` of what is in the folder now
 * @returns the release's digest, or "damaged" when a binary is missing, changed or cannot be executed
 */
export function judgeRelease(manifest: string, files: string): string {
  const entries = parseManifest(manifest);
  if (entries === undefined) return "damaged";
  const now = new Map(files.split("\n").map((line) => [line.split(" ").slice(3).join(" "), line]));
  for (const { size, mtime, name } of entries) {
    const [sizeNow, mtimeNow, mode = "0"] = (now.get(name) ?? "").split(" ");
    if (sizeNow !== size || mtimeNow !== mtime || (Number.parseInt(mode, 8) & 0o111) === 0) return "damaged";
  }
  return manifestDigest(entries);
}
