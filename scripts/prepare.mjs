/** npm's `prepare`: builds dist before the package is packed, which an installation from a git URL does too. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { buildIfStale, project } from "./ready.mjs";

// With -g, npm does not install the development dependencies of a package from git, so there is no compiler.
if (!existsSync(join(project, "node_modules", "typescript-7"))) {
  console.error("quorate cannot be built: its development dependencies are not installed.");
  console.error("Run `npm ci` in a clone first. README.md has the line that installs the command from there.");
  process.exit(1);
}
buildIfStale();
