import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { thisArch } from "../../src/adapters/release/arch.ts";
import { cachedVersions } from "../../src/adapters/release/cache.ts";
import { fetchRelease } from "../../src/adapters/release/fetch.ts";
import { openRelease } from "../../src/adapters/release/open-release.ts";
import type { ReleaseFolder } from "../../src/adapters/release/release.ts";
import type { Place } from "../../src/adapters/release/sources/source.ts";
import { errorLines } from "../../src/render/error-text.ts";
import { plain } from "../../src/render/style.ts";
import { failure } from "./support/failure.ts";
import { brokenSource, fakeSource } from "./support/fake-source.ts";
import { freshFolder, putBinaries } from "./support/folders.ts";

const arch = thisArch();
const silent = (): void => undefined;
const fetchIt = (root: string, places: readonly Place[], version = "3.5.30"): Promise<ReleaseFolder> =>
  fetchRelease(root, places, version, arch, silent);

describe("fetching a release", () => {
  test("uses the first source that has it, and the cache afterwards", async () => {
    const root = await freshFolder();
    const [official, distribution] = [fakeSource("official", []), fakeSource("distribution", ["3.5.30"])];
    const places = ["cache", official, distribution] as const;
    const first = await fetchIt(root, places);
    expect(first).toMatchObject({
      version: "3.5.30",
      arch,
      source: "distribution: a test",
      path: join(root, "releases", `3.5.30-${arch}`),
    });
    expect(first.binaries.map(({ name }) => name)).toEqual(["etcd", "etcdctl", "etcdutl"]);
    expect(await fetchIt(root, places)).toEqual(first);
    expect(distribution.calls).toEqual(["obtain 3.5.30"]);
    expect(JSON.parse(await readFile(join(first.path, "manifest.json"), "utf8"))).toMatchObject({
      version: "3.5.30",
      source: "distribution: a test",
    });
  });

  test("warns when only the official site's checksum confirms it, also for a cached copy", async () => {
    const root = await freshFolder();
    const official = fakeSource("official", ["3.5.30", "3.6.14"]);
    for (const places of [[official], ["cache"]] as const) {
      const messages: string[] = [];
      await fetchRelease(root, places, "3.6.14", "amd64", silent, (message) => messages.push(message));
      expect(messages).toEqual([]);
      await fetchRelease(root, places, "3.5.30", "amd64", silent, (message) => messages.push(message));
      expect(messages).toEqual([expect.stringContaining("etcd 3.5.30 (amd64) is verified only with the checksum")]);
    }
  });

  test("by concurrent callers stores one complete release", async () => {
    const root = await freshFolder();
    const source = fakeSource("official", ["3.5.30"]);
    const all = await Promise.all([1, 2, 3].map(() => fetchIt(root, ["cache", source])));
    expect(new Set(all.map(({ path }) => path)).size).toBe(1);
    expect(await fetchIt(root, ["cache"])).toEqual(all[0]);
    expect(await readdir(join(root, "releases"))).toEqual([`3.5.30-${arch}`]);
  });

  test("replaces a cached copy that has changed, and reports it", async () => {
    const root = await freshFolder();
    const source = fakeSource("official", ["3.5.30"]);
    const { path } = await fetchIt(root, ["cache", source]);
    await writeFile(join(path, "etcd"), "rot");
    const messages: string[] = [];
    const again = await fetchRelease(root, ["cache", source], "3.5.30", arch, (_done, _total, what) =>
      messages.push(what),
    );
    expect(messages[0]).toContain("has changed since it was put into the cache; it is fetched again");
    expect(await readFile(join(again.path, "etcd"))).not.toEqual(Buffer.from("rot"));
  });

  test("does not return a supplied release when only public sources are requested", async () => {
    const root = await freshFolder();
    const given = fakeSource("given", ["3.5.30"], { identity: "ab".repeat(32) });
    const official = fakeSource("official", ["3.5.30"]);
    const own = await fetchIt(root, [given, "cache"]);
    expect(own.source).toBe("given: a test");
    await fetchIt(root, [given, "cache"]);
    expect(given.calls).toEqual(["obtain 3.5.30"]);
    expect((await fetchIt(root, ["cache", official])).source).toBe("official: a test");
  });

  test("leaves nothing in the cache when a source returns another version", async () => {
    const root = await freshFolder();
    const wrongSource = {
      ...fakeSource("official", ["3.5.30"]),
      obtain: async ({ into }: { into: string }) => {
        await putBinaries(into, "3.4.23");
        return "a test";
      },
    };
    const error = await failure(() => fetchIt(root, [wrongSource]));
    expect(error.code).toBe("E_RELEASE_BINARY");
    expect(await readdir(join(root, "releases"))).toEqual([]);
  });
});

describe("a failed fetch", () => {
  test("names every source and its error", async () => {
    const root = await freshFolder();
    const error = await failure(() =>
      fetchIt(root, [
        "cache",
        brokenSource("official", "E_RELEASE_UNREACHABLE", "the site cannot be reached"),
        fakeSource("distribution", ["3.4.23"]),
      ]),
    );
    expect(error.code).toBe("E_RELEASE_NOT_FOUND");
    expect(error.details.found?.split("\n")).toEqual([
      `cache: the cache ${root} holds no etcd 3.5.30 for ${arch}`,
      "official: the site cannot be reached",
      "distribution: distribution has no 3.5.30",
    ]);
    expect(error.next).toContain(`etcd-v3.5.30-linux-${arch}.tar.gz`);
  });

  test("is printed with each reason once, on a line of its own", async () => {
    const places = [brokenSource("official", "E_RELEASE_UNREACHABLE", "no route"), fakeSource("distribution", [])];
    const error = await failure(async () => fetchIt(await freshFolder(), places));
    expect(errorLines(error, { style: plain, width: 80 }).slice(1, 5)).toEqual([
      `  saw      no source has etcd 3.5.30 for ${arch}`,
      `  expected etcd 3.5.30 for ${arch}`,
      "  found    official: no route",
      "           distribution: distribution has no 3.5.30",
    ]);
  });

  test("from a single source has the error of that source", async () => {
    const error = await failure(async () =>
      fetchIt(await freshFolder(), [brokenSource("build", "E_RELEASE_UNREACHABLE", "go is not installed")]),
    );
    expect(error).toMatchObject({ code: "E_RELEASE_UNREACHABLE", message: "go is not installed" });
  });

  test("reports that there is no source", async () => {
    expect((await failure(async () => fetchIt(await freshFolder(), []))).message).toContain("no source is named");
  });

  test.each([
    ["official", "E_RELEASE_DIGEST"],
    ["given", "E_RELEASE_DIGEST"],
    ["given", "E_RELEASE_GIVEN"],
    ["given", "E_RELEASE_ARCHIVE"],
    ["given", "E_RELEASE_BINARY"],
  ] as const)("in source %s with %s is not retried with another source", async (name, code) => {
    const other = fakeSource("distribution", ["3.5.30"]);
    const error = await failure(async () => fetchIt(await freshFolder(), [brokenSource(name, code, "no"), other]));
    expect(error.code).toBe(code);
    expect(other.calls).toEqual([]);
  });

  test.each([
    ["official", "E_RELEASE_ARCHIVE"],
    ["official", "E_RELEASE_BINARY"],
    ["given", "E_RELEASE_ARCH"],
  ] as const)("in source %s with %s is retried with the next source", async (name, code) => {
    const other = fakeSource("distribution", ["3.5.30"]);
    const found = await fetchIt(await freshFolder(), [brokenSource(name, code, "no"), other]);
    expect(found.source).toBe("distribution: a test");
  });

  test.each([
    ["latest", "E_RELEASE_VERSION"],
    ["3.5", "E_RELEASE_VERSION"],
    ["v3.5.30 ", "E_RELEASE_VERSION"],
    ["3.5.1", "E_RELEASE_REFUSED"],
    ["3.3.27", "E_RELEASE_REFUSED"],
    ["3.8.0-alpha.0", "E_RELEASE_REFUSED"],
  ])("for version %j queries no source", async (version, code) => {
    const source = fakeSource("official", [version]);
    expect((await failure(async () => fetchIt(await freshFolder(), [source], version))).code).toBe(code);
    expect(source.calls).toEqual([]);
  });

  test("for an unknown architecture queries no source", async () => {
    const source = fakeSource("official", ["3.5.30"]);
    const error = await failure(async () => fetchRelease(await freshFolder(), [source], "3.5.30", "vax", silent));
    expect([error.code, source.calls]).toEqual(["E_RELEASE_ARCH", []]);
  });

  test("reports that the cache cannot be written", async () => {
    const file = join(await freshFolder(), "file");
    await writeFile(file, "");
    const sources = [fakeSource("official", ["3.5.30"]), fakeSource("build", ["3.5.30"])] as const;
    const error = await failure(() => fetchIt(file, sources));
    expect(error).toMatchObject({ code: "E_RELEASE_CACHE", details: { where: file } });
    expect(error.message).toContain("there is a file where a directory is expected");
    expect(sources.flatMap(({ calls }) => calls)).toEqual([]);
  });
});

test("openRelease prefers a supplied folder, and concurrent callers share one fetch", async () => {
  const given = await putBinaries(await freshFolder(), "3.5.30");
  const spec = { sources: ["given", "cache"] as const, given, mirror: "http://127.0.0.1:1", suites: [] };
  const root = await freshFolder();
  const release = openRelease(spec, { QUORATE_CACHE: root, PATH: process.env["PATH"] });
  expect(await release.newest(arch)).toMatchObject({ version: "3.5.30", source: "given" });
  const [one, two] = await Promise.all([release.fetch("3.5.30", arch), release.fetch("3.5.30", arch)]);
  expect(one).toBe(two);
  expect(one.source).toBe(`given: ${given}`);
  expect(await cachedVersions(root, arch)).toEqual([]);
});
