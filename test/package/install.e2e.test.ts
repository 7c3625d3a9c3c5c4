/** The installed command works outside the checkout. The git URL gives what is committed, not the working tree. */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, expect, test } from "vitest";
import { healthLines, LocalOperator, said } from "../cli/quorate.js";

const checkout = fileURLToPath(new URL("../..", import.meta.url));
const work = mkdtempSync(join(tmpdir(), "quorate-install-"));
afterAll(() => rmSync(work, { recursive: true, force: true }));

/** Without the variables by which `npm test` would point npm at the checkout. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^npm_(config_(local_)?prefix|package_|lifecycle_)/.test(name)),
);

async function run(cwd: string, program: string, ...args: string[]): Promise<string> {
  mkdirSync(cwd, { recursive: true });
  return (await promisify(execFile)(program, args, { cwd, env, maxBuffer: 64 << 20 })).stdout;
}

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
  await run(folder, "npm", "install", "--prefix", folder, "--no-audit", `git+file://${checkout}`);
  await expectCluster(join(folder, "node_modules", ".bin", "quorate"));
  writeFileSync(join(folder, "program.mjs"), 'import { open } from "quorate"; console.log(typeof open);');
  expect(await run(folder, process.execPath, "program.mjs")).toBe("function\n");
});

test("after `npm install -g` of the packed tarball, the command starts a cluster", { timeout: 900_000 }, async () => {
  const packed = await run(checkout, "npm", "pack", "--json", "--ignore-scripts", "--pack-destination", work);
  const prefix = join(work, "global");
  await run(work, "npm", "install", "-g", "--prefix", prefix, "--no-audit", join(work, JSON.parse(packed)[0].filename));
  await expectCluster(join(prefix, "bin", "quorate"));
});
