/** Paths in the flags of `quorate init` start in the current directory, and those in the cluster file at that file. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { loadSpec } from "../../src/cluster-file/load.ts";
import { init } from "../../src/index.ts";
import { quorate } from "./memory-terminal.ts";

let cwd = "";
const at = (name: string) => join(cwd, name);
const members = ["a=10.64.3.7", "b=10.64.3.8", "c=10.66.3.86"];
const run = (...flags: string[]) =>
  quorate(["init", ...members.flatMap((one) => ["--member", one]), ...flags], { cwd });

async function written(file: string, ...flags: string[]) {
  const { code, err } = await run("--file", file, ...flags);
  expect(code, err).toBe(0);
  return loadSpec(file, { cwd, env: {} });
}

beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "quorate-init-paths-"));
  for (const name of ["sub", "etcd 3.5"]) mkdirSync(at(name));
  for (const name of ["etcd.tar.gz", "key"]) writeFileSync(at(name), "", { mode: 0o600 });
});
afterEach(() => rmSync(cwd, { recursive: true, force: true }));

const files = ["cluster.yaml", "sub/cluster.yaml"];

test.each(files.flatMap((file) => ["etcd 3.5", "./etcd.tar.gz", "."].map((path) => [file, path] as const)))(
  "%s has --release-from %s as its first source",
  async (file, path) => {
    const { release } = await written(file, "--release-from", path);
    expect([release.given, release.sources[0]]).toEqual([at(path), "given"]);
  },
);

test("the library takes an absolute path of a release", async () => {
  const { spec } = await init({ members, releaseFrom: at("etcd.tar.gz") }, { file: "sub/c.yaml", cwd, env: {} });
  expect(spec.release.given).toBe(at("etcd.tar.gz"));
});

test.each([
  ["none", "E_SPEC_REFERENCE"],
  ["", "E_USAGE"],
])("no file is written for --release-from %j", async (path, code) => {
  const { err } = await run("--release-from", path);
  expect([err, existsSync(at("cluster.yaml"))]).toEqual([expect.stringContaining(code), false]);
});

test.each(files)("%s names the key of --ssh-identity", async (file) => {
  expect((await written(file, "--ssh-identity", "key")).members[0]?.host).toMatchObject({ identity: at("key") });
});
