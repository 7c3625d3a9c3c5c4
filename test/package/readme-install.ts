/** The README's line, run by a real npm in a clone. */
import { cpSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test, type TestOptions } from "vitest";
import { healthLines, LocalOperator } from "../cli/quorate.ts";
import { project } from "../lab/folders.ts";
import { installLineOf } from "./install-line.ts";
import { expectCluster, newPrefix } from "./installed.ts";
import { shell, type Npm } from "./npms.ts";

/** Makes a clone whose files are those of the working tree, so that a change is tested before its commit. */
async function cloneInto(folder: string): Promise<void> {
  await shell('git clone --quiet --no-checkout "$ORIGIN" .', folder, { ...process.env, ORIGIN: project });
  const listed = await shell("git ls-files -z --cached --others --exclude-standard", project, process.env);
  const paths = listed.split("\0").filter((path) => path !== "" && existsSync(join(project, path)));
  for (const path of paths) cpSync(join(project, path), join(folder, path));
}

/** @param inFreshClone the options of that test */
export function testReadmeInstall(npm: Npm, inFreshClone: TestOptions = {}): void {
  describe(`with npm ${npm.version}, the README's line`, { timeout: 900_000 }, () => {
    const operator = new LocalOperator();
    const clone = operator.folder;
    const env = { ...npm.env, QUORATE_CACHE: operator.env.QUORATE_CACHE };
    beforeAll(() => cloneInto(clone));
    afterAll(() => operator.leave());

    async function install(): Promise<string> {
      const prefix = newPrefix();
      const own = { ...env, npm_config_prefix: prefix };
      expect(await shell("npm --version && npm prefix -g", clone, own)).toBe(`${npm.version}\n${prefix}\n`);
      await shell(installLineOf("README.md"), clone, own);
      return prefix;
    }

    test("installs a command that starts a cluster, in a fresh clone", inFreshClone, async () => {
      await expectCluster(await install(), "bin/quorate");
    });

    test("installs a command that reaches the cluster of `npm start`, beside an earlier tarball", async () => {
      // The cluster file that `npm start` writes would need a download.
      await operator.init();
      await shell("npm start", clone, env);
      writeFileSync(join(clone, "quorate-0.1.0.tgz"), "not to be installed");
      const prefix = await install();
      for (const command of ['"$INSTALLED/bin/quorate"', "npx quorate"]) {
        const printed = await shell(`${command} health`, clone, { ...env, INSTALLED: prefix });
        expect(printed.match(healthLines)).toHaveLength(3);
      }
    });
  });
}
