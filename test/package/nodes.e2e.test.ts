/** The tests of `npm test` on other versions of Node. */
import { spawnSync } from "node:child_process";
import { delimiter, dirname, join } from "node:path";
import { expect, test } from "vitest";
import { project } from "../lab/folders.js";
import { filesOf, tierOf } from "../runner/files.js";
import { oneOf } from "../support/matrix.js";
import { needNodes } from "./nodes.js";

const nodes = needNodes();
const vitest = join(project, "node_modules", "vitest", "vitest.mjs");
const cells = oneOf("26", [...nodes.keys()]).flatMap((version) =>
  oneOf("e2e", ["e2e", "unit"]).map((tier) => [tier, version] as const),
);

test.each(cells)("the main %s tests pass on Node %s", { timeout: 1_800_000 }, (tier, version) => {
  const node = nodes.get(version)!;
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
