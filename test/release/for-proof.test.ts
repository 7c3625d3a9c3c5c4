/**
 * The etcd for a test restore on macOS.
 * @module-tag slow
 */
import { execFileSync } from "node:child_process";
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { thisArch } from "../../src/adapters/release/arch.ts";
import { cachedVersions } from "../../src/adapters/release/cache.ts";
import { etcdForProof } from "../../src/adapters/release/for-proof.ts";
import { usualRelease } from "../../src/cluster-file/resolve/resolve.ts";
import { testFolder } from "../backup/stores.ts";
import { openSite } from "./support/site.ts";

beforeEach(() => void vi.spyOn(process, "platform", "get").mockReturnValue("darwin"));
afterEach(() => void vi.restoreAllMocks());

/** @returns a folder with programs that print their versions */
function installed(version: string, tool = "etcdutl", ofTool = version): string {
  const folder = join(testFolder(), "bin");
  mkdirSync(folder);
  for (const [name, printed] of Object.entries({ etcd: version, [tool]: ofTool })) {
    writeFileSync(join(folder, name), `#!/bin/sh\necho "${name} version: ${printed}"\n`);
    chmodSync(join(folder, name), 0o755);
  }
  return folder;
}

async function mirror() {
  const site = await openSite();
  onTestFinished(() => site.close());
  return { site, spec: { ...usualRelease, mirror: site.base }, env: { QUORATE_CACHE: testFolder() } };
}

const zipName = `etcd-v3.5.21-darwin-${thisArch()}.zip`;

function zipOf(version: string, ...more: string[]): Buffer {
  const cwd = dirname(installed(version, "etcdctl"));
  const maker = join(import.meta.dirname, "../backup/make-zip.mjs");
  execFileSync(process.execPath, [maker, zipName, "bin/etcd", "bin/etcdctl", ...more], { cwd });
  return readFileSync(join(cwd, zipName));
}

test.each([
  ["the same version before an earlier folder", "3.5.21", "3.5.21"],
  ["another patch of the line", "3.5.9", "3.5.30"],
  ["any patch for a bare line", "3.4", "3.4.23"],
  ["any version for a file that names none", "unnamed", "3.6.4"],
  ["a later line for one that has ended", "3.1.6", "3.5.30"],
])("PATH gives %s", async (_, wanted, version) => {
  const folders = [installed("3.6.4"), installed("3.5.30"), installed("3.5.21"), installed("3.4.23", "etcdctl")];
  expect(await etcdForProof(undefined, wanted, { PATH: folders.join(":") })).toMatchObject({ version });
});

test("neither another line nor an etcd without its own tool is used", async () => {
  const folders = [installed("3.6.4"), installed("3.5.21", "etcdctl", "3.4.23")];
  const { spec, env } = await mirror();
  await expect(etcdForProof(spec, "3.5.21", { ...env, PATH: folders.join(":") })).rejects.toMatchObject({
    code: "E_RELEASE_NOT_FOUND",
    message: expect.stringContaining("no etcd 3.5 is on PATH"),
  });
});

test("the archive for macOS is fetched once, and is not offered to hosts", async () => {
  const { site, spec, env } = await mirror();
  site.publish("3.5.21", zipName, zipOf("3.5.21"));
  const { path } = await etcdForProof(spec, "3.5.21", env);
  expect(execFileSync(join(path, "etcd"), { encoding: "utf8" })).toBe("etcd version: 3.5.21\n");
  site.files.clear();
  expect(await etcdForProof(spec, "3.5.21", env)).toMatchObject({ path });
  expect(await cachedVersions(env.QUORATE_CACHE, thisArch())).toEqual([]);
});

test("an archive with another digest ends the search", async () => {
  const { site, spec, env } = await mirror();
  site.publish("3.5.21", zipName, zipOf("3.5.21"), "0".repeat(64));
  await expect(etcdForProof(spec, "3.5.21", env)).rejects.toMatchObject({ code: "E_RELEASE_DIGEST" });
});

test.each([
  ["is 3.5.20, not 3.5.21", () => zipOf("3.5.20")],
  ["holds etcd twice", () => zipOf("3.5.21", "bin/etcd")],
  ["invalid relative path", () => zipOf("3.5.21", "bin/../bin/etcd")],
  ["the archive cannot be used", () => zipOf("3.5.21").subarray(0, 100)],
])("a bad archive is refused: %s", async (reason, archive) => {
  const { site, spec, env } = await mirror();
  site.publish("3.5.21", zipName, archive());
  await expect(etcdForProof(spec, "3.5.21", env)).rejects.toThrow(reason);
});

test("the site is not asked when the cluster file leaves it out", async () => {
  const { site, spec, env } = await mirror();
  await expect(etcdForProof({ ...spec, sources: ["given"] }, "3.5.21", env)).rejects.toThrow("no etcd 3.5 is on PATH");
  expect(site.requests).toEqual([]);
});
