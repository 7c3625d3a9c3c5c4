import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { testCache } from "../../scripts/test-cache.mjs";

const version = "1.15.5";

/** Call this in the test file itself, so that the runner installs it first. @returns the directory of the program */
export function needTerraform(): string {
  const prefix = join(testCache, `terraform-${version}`);
  const create = ["create", "--yes", "--quiet", "--channel", "conda-forge", "--prefix", prefix, `terraform=${version}`];
  if (!existsSync(join(prefix, "bin", "terraform"))) execFileSync("micromamba", create);
  return join(prefix, "bin");
}
