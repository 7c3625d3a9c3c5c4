/** npm's `prepare`: builds dist before the package is packed, which an installation from a git URL does too. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { buildIfStale, project } from "./ready.mjs";

// With -g, npm does not install the development dependencies of a package from git, so there is no compiler.
if (!existsSync(join(project, "node_modules", "typescript-7"))) {
  console.error("quorate cannot be built: its development dependencies are not installed.");
  console.error("To install it with -g from git, pack it first: npm pack GIT-URL && npm install -g quorate-*.tgz");
  console.error("In a clone, run `npm ci` first.");
  process.exit(1);
}
buildIfStale();
