/** Another project can depend on the repository. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { project } from "../lab/folders.ts";
import { expectCluster, newPrefix } from "./installed.ts";
import { needNewestNpm, shell } from "./npms.ts";

const npm = await needNewestNpm();

test("after `npm install git+file://CLONE`, the command starts a cluster", { timeout: 900_000 }, async () => {
  const folder = newPrefix();
  // The git URL gives what is committed, not the working tree.
  await shell('npm install --prefix . --allow-git=all "git+file://$CLONE"', folder, { ...npm.env, CLONE: project });
  await expectCluster(folder, "node_modules/.bin/quorate");
  writeFileSync(join(folder, "program.mjs"), 'import { open } from "quorate"; console.log(typeof open);');
  expect(await shell("node program.mjs", folder, process.env)).toBe("function\n");
});
