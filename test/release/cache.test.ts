import { appendFile, chmod, mkdir, readdir, rm, utimes, writeFile } from "node:fs/promises";
import { randomUUID } from "node:crypto";
import { basename, join } from "node:path";
import { describe, expect, test } from "vitest";
import { thisArch } from "../../src/adapters/release/arch.ts";
import { provenBinaries } from "../../src/adapters/release/binaries.ts";
import { cachedVersions, findCached, keep, keyOf, newFolder } from "../../src/adapters/release/cache.ts";
import { cacheRoot } from "../../src/base/files/cache-root.ts";
import type { ReleaseFolder } from "../../src/adapters/release/release.ts";
import { failure } from "./support/failure.ts";
import { freshFolder, putBinaries } from "./support/folders.ts";

const arch = thisArch();

async function keepRelease(root: string, version: string, identity?: string): Promise<ReleaseFolder> {
  const folder = await putBinaries(await newFolder(root, keyOf(version, `${arch}-${randomUUID()}`)), version);
  const binaries = await provenBinaries(folder, version, arch);
  return keep(root, folder, keyOf(version, arch, identity), {
    version,
    arch,
    source: "a test",
    binaries,
  });
}

describe("the location of the cache", () => {
  test.each([
    [{ QUORATE_CACHE: "/q", XDG_CACHE_HOME: "/x", HOME: "/h" }, "/q"],
    [{ XDG_CACHE_HOME: "/x", HOME: "/h" }, "/x/quorate"],
    [{ QUORATE_CACHE: "", XDG_CACHE_HOME: "relative", HOME: "/h" }, "/h/.cache/quorate"],
    [{ HOME: "/h" }, "/h/.cache/quorate"],
  ])("%j: %s", (environment, root) => expect(cacheRoot(environment)).toBe(root));
});

describe("a cached release", () => {
  test("is found again, and no other files remain", async () => {
    const root = await freshFolder();
    const kept = await keepRelease(root, "3.5.30");
    expect(await findCached(root, `3.5.30-${arch}`)).toEqual(kept);
    expect(await cachedVersions(root, arch)).toEqual(["3.5.30"]);
    expect(await cachedVersions(root, "other")).toEqual([]);
    expect(await readdir(join(root, "releases"))).toEqual([`3.5.30-${arch}`]);
  });

  test("is not found when it was never stored", async () => {
    expect(await findCached(await freshFolder(), `3.5.30-${arch}`)).toBeUndefined();
    expect(await cachedVersions("/nonexistent", arch)).toEqual([]);
  });

  test("is stored separately from public ones when a user supplied it", async () => {
    const root = await freshFolder();
    const kept = await keepRelease(root, "3.5.30", "ab".repeat(32));
    expect(kept.path).toMatch(/3\.5\.30-\w+-given-abababababababab$/);
    expect(await findCached(root, `3.5.30-${arch}`)).toBeUndefined();
    expect(await cachedVersions(root, arch)).toEqual([]);
  });

  test("can be stored by concurrent callers", async () => {
    const root = await freshFolder();
    const kept = await Promise.all([1, 2, 3, 4].map(() => keepRelease(root, "3.5.30")));
    for (const one of kept) expect(await findCached(root, `3.5.30-${arch}`)).toEqual(one);
  });

  test("is replaced by another build of the same version", async () => {
    const root = await freshFolder();
    await keepRelease(root, "3.5.30");
    const folder = await putBinaries(await newFolder(root, "another"), "3.5.30");
    await appendFile(join(folder, "etcd"), "another build");
    const binaries = await provenBinaries(folder, "3.5.30", arch);
    const manifest = { version: "3.5.30", arch, source: "another", binaries };
    const kept = await keep(root, folder, keyOf("3.5.30", arch), manifest);
    expect(kept.source).toBe("another");
    expect(await findCached(root, `3.5.30-${arch}`)).toEqual(kept);
  });

  test("is refused with both digests when a binary has changed", async () => {
    const root = await freshFolder();
    const { path, binaries } = await keepRelease(root, "3.5.30");
    await writeFile(join(path, "etcdctl"), "changed");
    const error = await failure(() => findCached(root, `3.5.30-${arch}`));
    expect(error.code).toBe("E_RELEASE_DIGEST");
    expect(error.details.expected).toContain(binaries[1]?.sha256);
    expect(error.details.found).toMatch(/SHA-256 [0-9a-f]{64}/);
  });

  test("is refused when a binary is missing", async () => {
    const root = await freshFolder();
    const { path } = await keepRelease(root, "3.5.30");
    await rm(join(path, "etcd"));
    expect((await failure(() => findCached(root, `3.5.30-${arch}`))).code).toBe("E_RELEASE_DIGEST");
  });

  test.each(["", "{", "[]", '{"version":"3.5.30","arch":"x","source":"s","binaries":[{"name":"sh"}]}'])(
    "is refused when its manifest is %j",
    async (text) => {
      const root = await freshFolder();
      const { path } = await keepRelease(root, "3.5.30");
      await writeFile(join(path, "manifest.json"), text);
      expect((await failure(() => findCached(root, `3.5.30-${arch}`))).message).toContain(
        "manifest.json cannot be read",
      );
    },
  );

  test("is refused when every user can write to its folder", async () => {
    const root = await freshFolder();
    const { path } = await keepRelease(root, "3.5.30");
    await chmod(path, 0o777);
    expect((await failure(() => findCached(root, `3.5.30-${arch}`))).message).toContain("everyone may write to it");
  });
});

describe("the cache folder", () => {
  test("is cleared of the temporary folders of killed runs after a day", async () => {
    const root = await freshFolder();
    const [old, recent] = [".3.5.30-amd64.0123456789ab", ".3.5.30-arm64.ba9876543210"];
    for (const name of [old, recent, "3.4.23-amd64"]) await mkdir(join(root, "releases", name), { recursive: true });
    await utimes(join(root, "releases", old), new Date(), new Date(Date.now() - 25 * 3_600_000));
    const fresh = basename(await newFolder(root, "3.5.30-amd64"));
    const left = await readdir(join(root, "releases"));
    expect(left.toSorted()).toEqual([fresh, recent, "3.4.23-amd64"].toSorted());
  });

  test("is reported when it is a file", async () => {
    const root = join(await freshFolder(), "file");
    await writeFile(root, "");
    const error = await failure(() => newFolder(root, "3.5.30-amd64"));
    expect(error.code).toBe("E_RELEASE_CACHE");
    expect(error.details.where).toBe(root);
  });
});
