/** Where the tests install the package, and what they ask of it. */
import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { healthLines, LocalOperator } from "../cli/quorate.ts";
import { said } from "../support/ended.ts";

/** @returns an empty directory, which is removed after the test */
export function newPrefix(): string {
  const prefix = realpathSync(mkdtempSync(join(tmpdir(), "quorate-install-")));
  onTestFinished(() => rmSync(prefix, { recursive: true, force: true }));
  return prefix;
}

/** The command is no link to a clone, and starts a cluster. @param command its path from the prefix */
export async function expectCluster(prefix: string, command: string): Promise<void> {
  const main = realpathSync(join(prefix, command));
  expect(main.startsWith(prefix)).toBe(true);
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
