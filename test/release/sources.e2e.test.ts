/** The sources of binaries with the real etcd and the real tar. */
import { execFileSync } from "node:child_process";
import { cp, mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { etcdFolder, testedVersions } from "../support/etcd-binaries.ts";
import { failure } from "./support/failure.ts";
import { freshFolder } from "./support/folders.ts";
import { arch, open, versions } from "./support/real-release.ts";
import { openSite } from "./support/site.ts";

/** A release archive of the real binaries, made by the system's tar. */
async function realTarball(version: string): Promise<Buffer> {
  const top = `etcd-v${version}-linux-${arch}`;
  const folder = await freshFolder();
  await mkdir(join(folder, top, "Documentation"), { recursive: true });
  for (const name of ["etcd", "etcdctl"])
    await cp(join(etcdFolder(version), name), join(folder, top, name), { dereference: true });
  execFileSync("tar", ["-C", folder, "-czf", join(folder, "a.tar.gz"), top]);
  return readFile(join(folder, "a.tar.gz"));
}

describe.each(testedVersions)("etcd %s", (version) => {
  test("is taken from a supplied folder and runs", async () => {
    const release = await open({ given: etcdFolder(version) });
    expect(await release.newest(arch)).toMatchObject({ version, source: "given" });
    const folder = await release.fetch(version, arch);
    expect(versions(folder).every((line) => line.toLowerCase().endsWith(`version: ${version}`))).toBe(true);
  });

  test("is taken from an archive on a site laid out like the official one", async () => {
    const site = await openSite();
    onTestFinished(() => site.close());
    site.publish(version, `etcd-v${version}-linux-${arch}.tar.gz`, await realTarball(version));
    const release = await open({ mirror: site.base });
    const progress: number[] = [];
    const folder = await release.fetch(
      version,
      arch,
      (done, total) => total !== undefined && progress.push(done / total),
    );
    expect(versions(folder)).toEqual([`etcd Version: ${version}`, `etcdctl version: ${version}`]);
    expect(progress.at(-1)).toBe(1);
  });
});

test("refuses a supplied folder of binaries for another architecture", async () => {
  const other = arch === "amd64" ? "arm64" : "amd64";
  const release = await open({ sources: ["given"], given: etcdFolder("3.5.30") });
  const error = await failure(() => release.fetch("3.5.30", other));
  expect(error.code).toBe("E_RELEASE_ARCH");
});
