/** The binaries of a release, and the check that a folder has them for one version and architecture. */
import { open, readFile, rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { ifThere } from "../../base/files/if-there.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { archOfExecutable, runsHere, thisArch, type System } from "./arch.ts";
import { digestOf } from "./digest.ts";
import type { ReleaseFolder } from "./release.ts";
import { runTool } from "./tool.ts";

export const binaryNames = ["etcd", "etcdctl", "etcdutl"] as const;
export type BinaryName = (typeof binaryNames)[number];

export type Binary = ReleaseFolder["binaries"][number];

/**
 * Verifies the binaries in a folder and returns their digests. The ELF header has the architecture, and each binary
 * prints its version. A binary for another architecture or system cannot run here, so it must at least contain the
 * version as text. One for macOS has no ELF header, and is fetched only where it can run.
 * @throws QuorateError E_RELEASE_ARCHIVE (one is missing), E_RELEASE_ARCH or E_RELEASE_BINARY.
 */
export async function provenBinaries(
  folder: string,
  version: string,
  arch: string,
  system: System = "linux",
): Promise<readonly Binary[]> {
  const binaries: Binary[] = [];
  for (const name of binaryNames) {
    const header = await headerOf(join(folder, name));
    if (header === undefined) continue;
    if (system === "linux") requireArch(name, header, arch);
    binaries.push({ name, ...(await digestOf(join(folder, name))) });
  }
  for (const name of ["etcd", "etcdctl"] as const) {
    if (binaries.some((binary) => binary.name === name)) continue;
    throw new QuorateError("E_RELEASE_ARCHIVE", `the release has no ${name}`, { expected: "etcd and etcdctl" });
  }
  for (const { name } of binaries) await requireVersion(join(folder, name), version, runsHere(arch, system));
  return binaries;
}

/**
 * Runs a binary that is built for this machine, and returns the version that it prints.
 * @throws QuorateError E_RELEASE_BINARY when it does not run.
 */
export async function versionOf(file: string): Promise<string> {
  const name = basename(file);
  const result = await runTool(file, [name === "etcd" ? "--version" : "version"], {
    // On arm64, etcd 3.4 does not even print its version without this.
    environment: { ETCD_UNSUPPORTED_ARCH: thisArch() },
    timeoutMs: 30_000,
  });
  const version = /^(?:etcd|etcdctl|etcdutl) version: (\S+)$/im.exec(result.stdout)?.[1];
  if (result.code === 0 && version !== undefined) return version;
  const noexec = "it may not be run from this directory (is the file system mounted noexec?)";
  const missing = "it needs a C library that this machine does not have";
  const said = result.stderr.trim().split("\n")[0] ?? "";
  const why = { EACCES: noexec, ENOENT: missing, timeout: "it did not end within 30 s" }[result.trouble ?? ""];
  const message = `${name} does not run here: ${why ?? (said || (result.trouble ?? "it prints no version"))}`;
  throw new QuorateError("E_RELEASE_BINARY", message, {
    where: file,
    expected: "the binary to print its version",
    found: why ?? `exit ${result.code ?? result.trouble}`,
  });
}

async function requireVersion(file: string, version: string, canRun: boolean): Promise<void> {
  const known = canRun ? await versionOf(file) : undefined;
  if (known === version) return;
  if (known === undefined && (await readFile(file)).includes(version)) return;
  const message = `the ${basename(file)} in it is ${known ?? "of another version"}, not ${version}`;
  throw new QuorateError("E_RELEASE_BINARY", message, {
    expected: version,
    found: known ?? `no mention of ${version} in the binary`,
  });
}

/** @throws QuorateError E_RELEASE_ARCH */
export function requireArch(name: string, header: Uint8Array, arch: string): void {
  const found = archOfExecutable(header);
  if ("arch" in found && found.arch === arch) return;
  const instead = "arch" in found ? `for ${found.arch}` : found.instead;
  throw new QuorateError("E_RELEASE_ARCH", `${name} is ${instead}, but ${arch} is required`, {
    expected: arch,
    found: instead,
  });
}

/** The first bytes of a file; undefined when there is no such file. */
export async function headerOf(file: string): Promise<Uint8Array | undefined> {
  const handle = await ifThere(open(file));
  if (handle === undefined) return undefined;
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(64), 0, 64, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await handle.close();
  }
}

/** Removes a temporary folder, if it still exists. */
export async function discard(folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true });
}
