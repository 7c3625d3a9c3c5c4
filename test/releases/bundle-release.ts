/** Bundles the command line of a built release, beside its modules. A command then takes less than half of the time. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdtemp, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { project } from "../lab/folders.ts";

/** The script that starts the release's command line: the bundle, if there is one. */
export function quickMain(folder: string): string {
  const bundled = join(folder, "dist", "bundled", "main.js");
  return existsSync(bundled) ? bundled : join(folder, "dist", "cli", "main.js");
}

export async function bundleRelease(folder: string): Promise<void> {
  const bundled = join(folder, "dist", "bundled");
  if (existsSync(bundled)) return;
  const draft = await mkdtemp(`${bundled}-`);
  const bundler = join(project, "node_modules", "rolldown", "bin", "cli.mjs");
  const flags = [
    "-c",
    join(project, "test", "releases", "bundle.config.mjs"),
    "--input",
    "dist/cli/main.js",
    "--dir",
    draft,
  ];
  try {
    await promisify(execFile)(process.execPath, [bundler, ...flags], { cwd: folder });
    await rename(draft, bundled).catch((error: unknown) => {
      // Another run may have bundled it meanwhile.
      if (!existsSync(bundled)) throw error;
    });
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}
