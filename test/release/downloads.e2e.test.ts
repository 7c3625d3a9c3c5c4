/**
 * The sources of binaries that reach this machine's own package archives: apt, and on request Go's modules.
 * @module-tag downloads
 */
import { execFileSync } from "node:child_process";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { reach } from "../../src/adapters/release/download.ts";
import { failure } from "./support/failure.ts";
import { arch, open, versions } from "./support/real-release.ts";

/** The archives of this machine's apt. */
function aptSites(): string[] {
  try {
    return execFileSync("apt-get", ["indextargets", "--format", "$(SITE)"], { encoding: "utf8" }).split("\n");
  } catch {
    return [];
  }
}

describe("the distribution", () => {
  test.each([
    ["the default suites", []],
    ["a configured suite", ["sid"]],
  ])("provides etcd from %s, or reports an unreachable archive", async (_what, suites) => {
    const release = await open({ sources: ["distribution"], suites });
    const archive = aptSites().find((site) => /^http.*\/debian$/.test(site));
    const reachable =
      archive !== undefined &&
      (await reach(archive).then(
        () => true,
        () => false,
      ));
    if (!reachable) {
      expect((await failure(() => release.fetch("3.5.94", arch))).code).toBe("E_RELEASE_UNREACHABLE");
      return;
    }
    const { version, source } = await release.newest(arch);
    expect(source).toBe("distribution");
    const folder = await release.fetch(version, arch);
    expect(versions(folder).slice(0, 2)).toEqual([`etcd Version: ${version}`, `etcdctl version: ${version}`]);
    expect(folder.source).toMatch(/^distribution: etcd-/);
    expect((await stat(join(folder.path, "etcd"))).mode & 0o777).toBe(0o755);
  });
});

if (process.env["QUORATE_TEST_GO_BUILD"] === "1") {
  test(
    "a build with the installed Go provides the newest etcd of the module proxy",
    { timeout: 40 * 60_000 },
    async () => {
      const release = await open({ sources: ["build"] });
      const { version } = await release.newest(arch);
      const folder = await release.fetch(version, arch);
      expect(versions(folder)).toEqual([
        `etcd Version: ${version}`,
        `etcdctl version: ${version}`,
        `etcdutl version: ${version}`,
      ]);
    },
  );
}
