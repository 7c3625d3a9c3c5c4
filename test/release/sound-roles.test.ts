/** Which source's version a new cluster gets, where the roles of some versions do not hold. */
import { expect, test } from "vitest";
import { newestRelease } from "../../src/adapters/release/fetch.ts";
import type { Source } from "../../src/adapters/release/sources/source.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { weakRolesOf } from "../../src/base/versions/weak-roles.ts";

const source = (name: Source["name"], versions?: readonly string[]): Source => ({
  name,
  offers: async () => versions ?? Promise.reject(new QuorateError("E_RELEASE_UNREACHABLE", "no network")),
  obtain: () => Promise.reject(new Error("nothing is fetched")),
});

const chosen = (sources: readonly Source[], prefersSoundRoles = true) =>
  newestRelease("/nonexistent", sources, "amd64", { prefersSoundRoles });

const debian = source("distribution", ["3.4.23", "3.5.30"]);
const build = source("build", ["3.5.30", "3.5.37", "3.6.16"]);

test("a build wins over a package whose roles do not hold, and a sound patch over a newer minor version", async () => {
  expect(await chosen([source("official"), debian, build])).toMatchObject({ version: "3.5.37", source: "build" });
});

test("without that preference, the first source wins", async () => {
  expect(await chosen([debian, build], false)).toMatchObject({ version: "3.5.30", source: "distribution" });
});

test("supplied files win", async () => {
  expect(await chosen([source("given", ["3.5.30"]), build])).toMatchObject({ version: "3.5.30", source: "given" });
});

test("where no source has a sound version, the first one's is taken, and that is said", async () => {
  expect(await chosen([debian, source("build")])).toMatchObject({
    version: "3.5.30",
    warnings: expect.arrayContaining(["no source has a version of etcd whose roles hold"]),
  });
});

test.each([
  [["3.4.45"], "3.5.37"],
  [["3.5.36"], "3.5.37"],
  [["3.5.30", "3.6.5"], "3.6.18"],
  [["3.5.37", "3.6.18", "3.7.3"], undefined],
  [["3.7.0"], "3.7.1"],
])("members with %j are advised %s", (versions, sound) => {
  expect(weakRolesOf(versions)?.sound).toBe(sound);
});
