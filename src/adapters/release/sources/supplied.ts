/**
 * Files that the user supplies, for machines without a network: a folder of binaries, a folder of archives or packages
 * with their original names, a folder of folders of binaries, one release archive, or one Debian server package with its
 * client package beside it.
 */
import { createHash } from "node:crypto";
import { copyFile, readFile, readdir, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { QuorateError } from "../../../base/errors/errors.ts";
import { lenientText } from "../../../base/files/user-text.ts";
import { architecture, architectures, archOfExecutable, runsHere } from "../arch.ts";
import { unpackPackage, unpackTarball, topFolder } from "../archive.ts";
import { requirePinned } from "../catalogue.ts";
import { digestOf, parseChecksums, requireDigest } from "../digest.ts";
import { isDiskTrouble } from "../disk.ts";
import type { Order, Source } from "./source.ts";
import { binaryNames, headerOf, versionOf } from "../binaries.ts";
import { upstreamVersion } from "../apt.ts";

/**
 * @param path absolute path of the folder, archive or package. If it has only other versions or architectures, the next
 *   source is tried. If it cannot be used, the search ends, since the user named it on purpose.
 */
export function suppliedSource(path: string): Source {
  return {
    name: "given",
    async offers(arch) {
      const all = await reading(path, () => holdings(path));
      return all.filter((holding) => holding.arch === arch).map((holding) => holding.version);
    },
    identity: (version, arch) => reading(path, () => identityOf(path, version, arch)),
    obtain: (order) => reading(path, () => obtain(path, order)),
  };
}

async function identityOf(path: string, version: string, arch: string): Promise<string | undefined> {
  const holding = (await holdings(path)).find((one) => one.version === version && one.arch === arch);
  if (holding === undefined) return undefined;
  const digests = await Promise.all(holding.files.map(async (file) => (await digestOf(file)).sha256));
  return createHash("sha256").update(digests.join("\n")).digest("hex");
}

/** Reports errors in reading the supplied files as such, so that they are not taken for errors of the cache. */
async function reading<T>(path: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const at = isDiskTrouble(error) ? error.path : undefined;
    if (at === undefined || !at.startsWith(path)) throw error;
    throw new QuorateError("E_RELEASE_GIVEN", `${at} cannot be read by this user`, { where: path, cause: error });
  }
}

async function obtain(path: string, order: Order): Promise<string> {
  const { version, arch, into, progress } = order;
  const all = await holdings(path);
  const holding = all.find((one) => one.version === version && one.arch === arch);
  if (holding === undefined) throw lacking(path, all, version, arch);
  progress(0, undefined, `reading ${path}`);
  for (const file of holding.files) {
    const name = basename(file);
    if (holding.kind === "binaries") await copyFile(file, join(into, name));
    else {
      const { sha256 } = await digestOf(file);
      requirePinned(name, sha256);
      const sums = await readFile(join(dirname(file), "SHA256SUMS")).then(
        (bytes) => parseChecksums(lenientText(bytes)),
        () => undefined,
      );
      const beside = sums?.get(name);
      if (beside !== undefined) requireDigest(name, sha256, beside, "SHA256SUMS beside it");
      await (holding.kind === "tarball" ? unpackTarball(file, into) : unpackPackage(file, into));
    }
  }
  return `given: ${path}`;
}

function lacking(path: string, all: readonly Holding[], version: string, arch: string): QuorateError {
  const held = all.map((holding) => `${holding.version} for ${holding.arch}`).join(", ");
  const code = all.some((holding) => holding.version === version) ? "E_RELEASE_ARCH" : "E_RELEASE_UNREACHABLE";
  return new QuorateError(code, `${path} has etcd ${held}, but ${version} for ${arch} is required`, {
    where: path,
    expected: `${version} for ${architecture(arch).name}`,
    found: held,
    next: `set \`release.from\` to a directory that also has etcd ${version} for ${arch}, as an archive or in a subdirectory`,
  });
}

/** One release found in the supplied files. */
interface Holding {
  readonly kind: "binaries" | "tarball" | "packages";
  readonly version: string;
  readonly arch: string;
  readonly files: readonly string[];
}

/**
 * The releases in a folder or file, by file names and, for binaries, by running them.
 * @throws QuorateError E_RELEASE_GIVEN when nothing can be used, E_RELEASE_ARCH when etcd is no known executable
 */
async function holdings(path: string): Promise<readonly Holding[]> {
  const found = await stat(path).catch(() => undefined);
  if (found === undefined) throw new QuorateError("E_RELEASE_GIVEN", `there is nothing at ${path}`, { where: path });
  if (path.endsWith(".zip")) {
    const next = "give the .tar.gz for Linux; the .zip archives are for other systems";
    throw new QuorateError("E_RELEASE_GIVEN", `${path} is not an archive for Linux`, { where: path, next });
  }
  const all = found.isDirectory() ? await inFolder(path) : await ofFile(path, await readdir(dirname(path)));
  if (all.length > 0) return all;
  const expected = "etcd and etcdctl, etcd-v3.5.30-linux-amd64.tar.gz, or etcd-server_*.deb with etcd-client_*.deb";
  throw new QuorateError("E_RELEASE_GIVEN", `${path} contains no etcd in a form that quorate can use`, {
    where: path,
    expected,
  });
}

async function inFolder(folder: string): Promise<readonly Holding[]> {
  const header = await headerOf(join(folder, "etcd"));
  if (header !== undefined) return binariesIn(folder, header);
  const names = await readdir(folder);
  const packed = (await Promise.all(names.map((name) => ofFile(join(folder, name), names)))).flat();
  // An archive's digest is verified, so it is preferred to the folder that somebody has unpacked beside it.
  if (packed.length > 0) return packed;
  return (await Promise.all(names.map((name) => inSubfolder(join(folder, name))))).flat();
}

async function inSubfolder(folder: string): Promise<readonly Holding[]> {
  const program = join(folder, "etcd");
  const found = await stat(program).catch(() => undefined);
  const header = found?.isFile() === true ? await headerOf(program) : undefined;
  return header === undefined ? [] : binariesIn(folder, header);
}

async function binariesIn(folder: string, header: Uint8Array): Promise<readonly Holding[]> {
  const built = archOfExecutable(header);
  if (!("arch" in built))
    throw new QuorateError("E_RELEASE_GIVEN", `${join(folder, "etcd")} is ${built.instead}`, { where: folder });
  const present = new Set(await readdir(folder));
  const files = binaryNames.filter((name) => present.has(name)).map((name) => join(folder, name));
  const named = /^etcd-v(\d+\.\d+\.\d+)-linux-\w+$/.exec(basename(folder))?.[1];
  const version = runsHere(built.arch) ? await versionOf(join(folder, "etcd")) : named;
  if (version !== undefined) return [{ kind: "binaries", version, arch: built.arch, files }];
  const message = `the version of the ${built.arch} binaries in ${folder} cannot be determined on this machine`;
  throw new QuorateError("E_RELEASE_GIVEN", message, {
    where: folder,
    next: `name the directory like its archive, for example etcd-v3.5.30-linux-${built.arch}, or give the archive`,
  });
}

/** @param beside names in the same folder, where a server package needs its client package. */
async function ofFile(file: string, beside: readonly string[]): Promise<readonly Holding[]> {
  const name = basename(file);
  if (/\.(tar\.gz|tgz)$/.test(name)) return tarball(file, name);
  const server = /^etcd-server_([^_]+)_([a-z0-9]+)\.deb$/.exec(name);
  const version = server?.[1] === undefined ? undefined : upstreamVersion(decodeURIComponent(server[1]));
  if (server?.[1] === undefined || server[2] === undefined || version === undefined) return [];
  const client = name.replace("etcd-server_", "etcd-client_");
  if (!beside.includes(client)) {
    throw new QuorateError("E_RELEASE_GIVEN", `${name} holds no etcdctl, and ${client} is not beside it`, {
      where: file,
    });
  }
  const arch = architectures.find((known) => known.debian === server[2])?.name ?? server[2];
  const files = [file, join(dirname(file), client)];
  return [{ kind: "packages", version, arch, files }];
}

/** Reads version and architecture from the archive's name or, if it was renamed, from the folder at its top. */
async function tarball(file: string, name: string): Promise<readonly Holding[]> {
  const titled = /^etcd-v(\d+\.\d+\.\d+)-linux-([a-z0-9]+)$/;
  const found = titled.exec(name.replace(/\.(tar\.gz|tgz)$/, "")) ?? titled.exec((await topFolder(file)) ?? "");
  if (found?.[1] === undefined || found[2] === undefined) return [];
  return [{ kind: "tarball", version: found[1], arch: found[2], files: [file] }];
}
