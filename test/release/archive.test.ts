import { readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { randomBytes } from "node:crypto";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { topFolder, unpackPackage, unpackTarball } from "../../src/adapters/release/archive.ts";
import { failure } from "./support/failure.ts";
import { freshFolder, putProgram } from "./support/folders.ts";
import { releaseTarball, tar, tarball, type Entry } from "./support/tarball.ts";
import { tinyBinary } from "./support/tiny-elf.ts";

const top = "etcd-v3.5.30-linux-amd64";
const etcd: Entry = { path: `${top}/etcd`, body: tinyBinary("etcd", "3.5.30", "amd64") };

/** Writes an archive, and creates a folder to unpack it into. */
async function writeArchive(archive: Buffer): Promise<{ file: string; into: string }> {
  const into = await freshFolder();
  const file = join(await freshFolder(), "archive.tar.gz");
  await writeFile(file, archive);
  return { file, into };
}

describe("a release archive", () => {
  test("is unpacked to its executable binaries only", async () => {
    const { file, into } = await writeArchive(releaseTarball("3.5.30", "amd64"));
    expect(await unpackTarball(file, into)).toEqual(["etcd", "etcdctl", "etcdutl"]);
    expect((await readdir(into)).sort()).toEqual(["etcd", "etcdctl", "etcdutl"]);
    expect(await readFile(join(into, "etcdctl"))).toEqual(tinyBinary("etcdctl", "3.5.30", "amd64"));
    expect((await stat(join(into, "etcd"))).mode & 0o777).toBe(0o755);
    expect(await topFolder(file)).toBe(top);
  });

  test("can contain binaries of many blocks", async () => {
    const body = randomBytes(3_000_001);
    const { file, into } = await writeArchive(
      tarball([
        { ...etcd, body },
        { path: `${top}/etcdctl`, body: Buffer.from("x") },
      ]),
    );
    await unpackTarball(file, into);
    expect((await readFile(join(into, "etcd"))).equals(body)).toBe(true);
  });

  test.each<[string, Buffer, RegExp]>([
    ["a truncated archive", releaseTarball("3.5.30", "amd64").subarray(0, 300), /cut short/],
    ["a file that is not an archive", Buffer.from("<html>404</html>"), /cannot be used/],
    ["compressed random data", gzipSync(randomBytes(2000)), /cannot be used/],
    [
      "etcd as a symbolic link",
      tarball([{ path: `${top}/etcd`, type: "SymbolicLink", linkpath: "/bin/sh" }]),
      /etcd in it is a SymbolicLink/,
    ],
    [
      "etcd as a hard link",
      tarball([{ path: `${top}/etcd`, type: "Link", linkpath: "/etc/passwd" }]),
      /etcd in it is a Link/,
    ],
    [
      "a path outside the folder",
      tarball([{ path: "../../home/etcd", body: Buffer.from("x") }, etcd]),
      /points outside/,
    ],
    ["an absolute path", tarball([{ path: "/usr/local/bin/etcd", body: Buffer.from("x") }, etcd]), /points outside/],
    ["a duplicate binary", tarball([etcd, etcd]), /holds etcd twice/],
    ["a damaged header", damaged(tar([etcd])), /cannot be used/],
  ])("is refused: %s", async (_what, archive, words) => {
    const { file, into } = await writeArchive(archive);
    const error = await failure(() => unpackTarball(file, into));
    expect(error.code).toBe("E_RELEASE_ARCHIVE");
    expect(error.message).toMatch(words);
  });

  test("is refused while unpacking when it exceeds the size limit", async () => {
    const { file, into } = await writeArchive(tarball([{ ...etcd, body: Buffer.alloc(20_000_000) }]));
    const error = await failure(() => unpackTarball(file, into, { bytes: 1_000_000, entries: 100 }));
    expect(error.message).toContain("unpacks to more than 1000000 bytes");
    const written = await stat(join(into, "etcd")).catch(() => ({ size: 0 }));
    expect(written.size).toBeLessThan(2_000_000);
  });

  test("is refused while unpacking when it has too many entries", async () => {
    const many = Array.from({ length: 50 }, (_, index) => ({ path: `${top}/Documentation/${index}.md` }));
    const { file, into } = await writeArchive(tarball(many));
    const error = await failure(() => unpackTarball(file, into, { bytes: 1 << 20, entries: 20 }));
    expect(error.message).toContain("more than 20 entries");
  });

  test("has no top folder when the file is not an archive", async () => {
    const { file } = await writeArchive(Buffer.from("no"));
    expect(await topFolder(file)).toBeUndefined();
  });
});

describe("a Debian package", () => {
  test("is unpacked with dpkg-deb, from usr/bin only", async () => {
    const inside = tar([
      { path: "./usr/bin/", type: "Directory" },
      { path: "./usr/bin/etcd", body: Buffer.from("server") },
      { path: "./usr/share/etcd", body: Buffer.from("not this") },
      { path: "./usr/share/doc/link", type: "SymbolicLink", linkpath: "elsewhere" },
    ]);
    const { file, into } = await writeArchive(inside);
    const path = await programs('[ "$1" = --fsys-tarfile ] && exec cat "$2"');
    expect(await unpackPackage(file, into, { PATH: path })).toEqual(["etcd"]);
    expect(await readFile(join(into, "etcd"), "utf8")).toBe("server");
  });

  test("is refused with dpkg-deb's message when dpkg-deb cannot read it", async () => {
    const { file, into } = await writeArchive(Buffer.from("x"));
    const path = await programs("echo 'dpkg-deb: error: not a Debian format archive' >&2; exit 2");
    const error = await failure(() => unpackPackage(file, into, { PATH: path }));
    expect(error.message).toContain("dpkg-deb failed (exit 2): dpkg-deb: error: not a Debian format archive");
  });

  test("is refused when dpkg-deb is not installed", async () => {
    const { file, into } = await writeArchive(Buffer.from("x"));
    const error = await failure(async () => unpackPackage(file, into, { PATH: await freshFolder() }));
    expect(error.message).toContain("dpkg-deb is not installed");
  });
});

async function programs(dpkgDeb: string): Promise<string> {
  const folder = await freshFolder();
  await putProgram(folder, "dpkg-deb", dpkgDeb);
  return `${folder}:/usr/bin:/bin`;
}

function damaged(archive: Buffer): Buffer {
  archive.write("etcx", 100);
  return gzipSync(archive);
}
