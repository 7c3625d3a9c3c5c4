import { join } from "node:path";
import { buildGoProgram } from "../../scripts/go-program.mjs";
import { testCache } from "../../scripts/test-cache.mjs";

const version = "v1.7.12";

/** Call this in the test file itself, so that the runner builds it first. @returns the path of the program */
export function needActionlint(): string {
  const program = join(testCache, `actionlint-${version}`, "actionlint");
  const reason = buildGoProgram(`github.com/rhysd/actionlint/cmd/actionlint@${version}`, program);
  if (reason !== undefined) throw new Error(`actionlint was not built: ${reason}`);
  return program;
}
