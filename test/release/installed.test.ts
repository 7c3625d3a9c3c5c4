/** The etcd on PATH, where no other source has its version. */
import { expect, test } from "vitest";
import { thisArch } from "../../src/adapters/release/arch.ts";
import { fetchRelease } from "../../src/adapters/release/fetch.ts";
import { installedSource } from "../../src/adapters/release/sources/installed.ts";
import { usualRelease } from "../../src/cluster-file/resolve/resolve.ts";
import { releaseForTrials } from "../../src/world/open-scratch-etcd.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { freshFolder, putBinaries } from "./support/folders.ts";

async function fetchWithPath(version: string): ReturnType<typeof fetchRelease> {
  const folders = [await putBinaries(await freshFolder(), "3.6.16"), await putBinaries(await freshFolder(), "3.5.30")];
  const places = ["cache", installedSource({ PATH: folders.join(":") })] as const;
  return fetchRelease(await freshFolder(), places, version, thisArch(), () => undefined);
}

test("gives the release of exactly its version", async () => {
  const { version, source, binaries } = await fetchWithPath("3.5.30");
  expect([version, source]).toEqual(["3.5.30", expect.stringMatching(/^PATH: /)]);
  expect(binaries.map(({ name }) => name)).toEqual(["etcd", "etcdctl", "etcdutl"]);
});

test("gives no other patch", async () => {
  await expect(fetchWithPath("3.5.21")).rejects.toMatchObject({ code: "E_RELEASE_NOT_FOUND" });
});

test("counts for a test restore, unless the cluster file chooses the sources", () => {
  const spec = { ...sampleSpec(), release: usualRelease };
  const release = { ...spec.release, sources: ["cache"] as const };
  expect([releaseForTrials(spec), releaseForTrials({ ...spec, release })]).toEqual([undefined, release]);
});
