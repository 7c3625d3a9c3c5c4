/** The check in the Containerfile, run by sh on the programs that an image of etcd may have. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { etcdOnPath } from "../../src/adapters/release/on-path.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";

const containerfile = readFileSync(new URL("../../Containerfile", import.meta.url), "utf8");
const [, check = "false"] = /^RUN (.*)$/m.exec(containerfile.replaceAll("\\\n", "")) ?? [];

test.each([
  ["3.4.23", "etcdctl", true],
  ["3.5.30", "etcdctl", true],
  ["3.6.16", "etcdctl", false],
  ["3.6.16", "etcdutl", true],
])("etcd %s with only %s: can restore is %s, for the build and for quorate", async (version, tool, canRestore) => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-image-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ["etcd", tool]) symlinkSync(join(etcdFolder(version), name), join(folder, name));
  const { status, stderr } = spawnSync("/bin/sh", ["-c", check], { env: { PATH: folder }, encoding: "utf8" });
  expect([status, stderr.includes("ETCD_IMAGE has no etcdutl")]).toEqual(canRestore ? [0, false] : [1, true]);
  expect(await etcdOnPath({ PATH: folder })).toHaveLength(canRestore ? 1 : 0);
});
