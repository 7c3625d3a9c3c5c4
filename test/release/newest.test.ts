import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { newestRelease, offeredVersions } from "../../src/adapters/release/fetch.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { failure } from "./support/failure.ts";
import { brokenSource, fakeSource } from "./support/fake-source.ts";
import { freshFolder } from "./support/folders.ts";

describe("the newest release", () => {
  test("comes from the first source that offers an acceptable one", async () => {
    const [official, distribution] = [
      fakeSource("official", ["3.5.33", "3.6.14"]),
      fakeSource("distribution", ["3.7.1"]),
    ];
    expect(await newestRelease(await freshFolder(), ["cache", official, distribution], "amd64")).toEqual({
      version: "3.6.14",
      source: "official",
      warnings: [],
    });
    expect(distribution.calls).toEqual([]);
  });

  test("has a warning, and no known risk, when only the official site's checksum confirms it", async () => {
    const official = fakeSource("official", ["3.6.14", "3.6.99"]);
    const file = "name: c\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\n";
    const fake = new FakeWorld(parseSpec(file, { file: "/srv/cluster.yaml" }));
    fake.operator.release.newest = async () => newestRelease(await freshFolder(), [official], "amd64");
    const message = expect.stringContaining("quorate's own catalogue has no digest for it");
    expect((await attempt(fake)).plan).toMatchObject({
      version: "3.6.99",
      problems: [{ code: "E_RELEASE_UNPINNED", severity: "warn", message }],
    });
  });

  test("comes from the next source when one fails or offers only refused versions", async () => {
    const places = [
      brokenSource("official", "E_RELEASE_UNREACHABLE", "closed"),
      fakeSource("distribution", ["3.3.25"]),
      fakeSource("build", ["3.5.30"]),
    ];
    const found = await newestRelease(await freshFolder(), places, "amd64");
    expect(found).toMatchObject({
      version: "3.5.30",
      source: "build",
      warnings: [expect.stringContaining("below 3.5.33")],
    });
  });

  test("comes from the cache only when no other source has one", async () => {
    const root = await freshFolder();
    await mkdir(join(root, "releases", "3.5.30-amd64"), { recursive: true });
    const closed = brokenSource("official", "E_RELEASE_UNREACHABLE", "closed");
    expect(await newestRelease(root, ["cache", closed], "amd64")).toMatchObject({
      version: "3.5.30",
      source: "cache",
    });
    expect((await newestRelease(root, ["cache", fakeSource("official", ["3.6.14"])], "amd64")).version).toBe("3.6.14");
  });

  test("is not found when every source fails, and the error names each reason", async () => {
    const places = [
      "cache",
      brokenSource("official", "E_RELEASE_UNREACHABLE", "closed"),
      fakeSource("distribution", ["3.5.1"]),
    ] as const;
    const error = await failure(async () => newestRelease(await freshFolder(), places, "amd64"));
    expect(error.code).toBe("E_RELEASE_NOT_FOUND");
    expect(error.details.found?.split("\n")).toEqual([
      "official: closed",
      "distribution: only 3.5.1, none of which is acceptable",
      "cache: nothing",
    ]);
  });

  test("is unknown for a source that cannot be queried, which is listed with its error", async () => {
    const places = [
      brokenSource("official", "E_RELEASE_UNREACHABLE", "closed"),
      fakeSource("distribution", ["3.5.30", "3.4.23"]),
    ];
    expect(await offeredVersions(await freshFolder(), places, "amd64")).toEqual({
      versions: ["3.4.23", "3.5.30"],
      unasked: ["official: closed"],
    });
  });

  test("is not searched in other sources when the supplied one cannot be used", async () => {
    const other = fakeSource("official", ["3.6.14"]);
    const places = [brokenSource("given", "E_RELEASE_GIVEN", "there is nothing at /x"), other];
    expect((await failure(async () => newestRelease(await freshFolder(), places, "amd64"))).code).toBe(
      "E_RELEASE_GIVEN",
    );
    expect(other.calls).toEqual([]);
  });
});
