/** The tests of `npm test` on the Node of the executable, which is older than that of the package. */
import { spawnSync } from "node:child_process";
import { delimiter, dirname, join } from "node:path";
import { expect, test } from "vitest";
import { releaseNode } from "../../scripts/release-node.mjs";
import { project } from "../lab/folders.ts";
import { filesOf, tierOf } from "../runner/files.ts";

const node = releaseNode();
const vitest = join(project, "node_modules", "vitest", "vitest.mjs");

test.each(["e2e", "unit"])("the main %s tests pass on the executable's Node", { timeout: 1_800_000 }, (tier) => {
  const files = tier === "e2e" ? ["test/cli/life.e2e.test.ts"] : filesOf("all").filter((file) => tierOf(file) === tier);
  const { QUORATE_REPORT: _report, QUORATE_EXPLORE: _seed, ...env } = process.env;
  const { status, stdout, stderr } = spawnSync(node, [vitest, "run", "--project", tier, ...files], {
    cwd: project,
    env: { ...env, PATH: `${dirname(node)}${delimiter}${env["PATH"]}`, NO_COLOR: "1" },
    encoding: "utf8",
    maxBuffer: 64 << 20,
  });
  expect(status, stdout + stderr).toBe(0);
  expect(stdout).toContain(`Test Files  ${files.length} passed`);
});
