/**
 * Runs the tests of the hosts' scripts again with the tools of uutils and of BusyBox. The scripts set their own PATH, so
 * links to those tools are mounted over its first directory, in a mount namespace.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { isolateAsRoot } from "../runner/namespaces.ts";
import { needProgram } from "../support/programs.ts";

const tools =
  `cat chmod chown chroot cp cut date dd env find grep gzip head id ln ls mkdir mktemp mv nice readlink realpath rm
  rmdir sed sha256sum sleep sort stat sync tail tee timeout tr truncate uname wc`.split(/\s+/);

/** Debian 12 has uutils 0.0.17, with which no host can work. With QUORATE_TEST_UUTILS, a later one runs these too. */
const faultyInDebian12 = ["cp", "dd", "env", "head", "ls", "mv"];

const files = [
  "host/copy-data",
  "host/data-elsewhere",
  "host/end-back-off",
  "host/end-pods",
  "host/exchange-data",
  "host/file-scripts",
  "host/link-actions",
  "host/links",
  "host/local-files",
  "host/local-host",
  "host/local-observation",
  "host/local-process",
  "host/lock",
  "host/process-scripts",
  "host/search-files",
  "host/shell",
  "host/slow-link",
  "host/static-pod-start",
].map((name) => `test/${name}.test.ts`);

/** The shell stays, since the first process of a namespace must collect orphans. */
const withLinks = `mount --bind "$0" /usr/local/sbin && PATH="/usr/local/sbin:$PATH" "$@"; exit`;

test.each([
  ["uutils", process.env["QUORATE_TEST_UUTILS"] ?? needProgram("coreutils"), "--help"],
  ["BusyBox", needProgram("busybox"), "--list"],
])("the hosts' scripts work with the tools of %s", (_, program, listFlag) => {
  const links = mkdtempSync(join(tmpdir(), "quorate-tools-"));
  onTestFinished(() => rmSync(links, { recursive: true }));
  const listing = execFileSync(program, [listFlag], { encoding: "utf8" });
  const faulty = listing.includes("coreutils 0.0.17") ? faultyInDebian12 : [];
  const offered = listing.split(/[\s,]+/);
  const replaced = tools.filter((tool) => offered.includes(tool) && !faulty.includes(tool));
  expect(replaced).toEqual(expect.arrayContaining(["date", "rm", "stat", "timeout"]));
  for (const tool of replaced) symlinkSync(program, join(links, tool));

  const vitest = ["npx", "vitest", "run", "--project=unit", "--maxWorkers=1", "--testTimeout=120000", ...files];
  const { PATH, HOME, NODE_COMPILE_CACHE } = process.env;
  const [command = "", ...args] = isolateAsRoot(["sh", "-c", withLinks, links, ...vitest]);
  const { status, stdout, stderr } = spawnSync(command, args, {
    cwd: join(import.meta.dirname, "../.."),
    env: { PATH, HOME, NODE_COMPILE_CACHE, TMPDIR: tmpdir(), NO_COLOR: "1" },
    encoding: "utf8",
    maxBuffer: 64 << 20,
  });
  expect(status, stdout + stderr).toBe(0);
  expect(stdout).toContain(`Test Files  ${files.length} passed`);
});
