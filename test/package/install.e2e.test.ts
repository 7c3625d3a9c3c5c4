/** The installed command works outside the checkout. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { healthLines, LocalOperator, said } from "../cli/quorate.js";
import { installFromGit, installPacked, needNpmCache } from "./installs.js";

const npm = await needNpmCache();
const work = mkdtempSync(join(tmpdir(), "quorate-install-"));
afterAll(() => rmSync(work, { recursive: true, force: true }));

async function expectCluster(command: string) {
  const main = realpathSync(command);
  expect(main.startsWith(realpathSync(work))).toBe(true);
  const operator = new LocalOperator(main);
  try {
    await operator.init();
    const ended = await operator.quorate("up", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout.match(healthLines)).toHaveLength(3);
    expect((await operator.quorate("explain", "E_USAGE")).stdout).toContain("E_USAGE");
  } finally {
    await operator.leave();
  }
}

test("after `npm install git+file://CLONE`, the command starts a cluster", { timeout: 900_000 }, async () => {
  const folder = join(work, "from-git");
  await expectCluster(await installFromGit(npm, folder));
  writeFileSync(join(folder, "program.mjs"), 'import { open } from "quorate"; console.log(typeof open);');
  expect(execFileSync(process.execPath, ["program.mjs"], { cwd: folder, encoding: "utf8" })).toBe("function\n");
});

test("after `npm install -g` of the packed tarball, the command starts a cluster", { timeout: 900_000 }, async () => {
  await expectCluster(await installPacked(npm, join(work, "packed")));
});
