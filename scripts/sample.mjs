/** Chooses the sample of the large test matrices (test/support/sample.ts). */
import { spawnSync } from "node:child_process";
import { project } from "./ready.mjs";

/** Sets QUORATE_SAMPLE, unless it is set, and prints it. `--full` among the arguments chooses every cell. */
export function chooseSample() {
  const sample = process.argv.includes("--full") ? "all" : (process.env.QUORATE_SAMPLE ?? seedOfCommit());
  process.env.QUORATE_SAMPLE = sample;
  if (sample === "all") console.log("sample: all, every cell of every matrix");
  else console.log(`sample: ${sample} (QUORATE_SAMPLE=${sample} repeats it, \`npm run test:full\` runs everything)`);
}

/**
 * @returns the number of commits, which selects the next sample with each commit. In a shallow clone, it is unknown,
 *   and the hash of the committed files selects the sample. "all" outside of a git repository.
 */
function seedOfCommit() {
  const git = (...args) => spawnSync("git", args, { cwd: project, encoding: "utf8" }).stdout?.trim() ?? "";
  const isShallow = git("rev-parse", "--is-shallow-repository") !== "false";
  return git(...(isShallow ? ["rev-parse", "HEAD^{tree}"] : ["rev-list", "--count", "HEAD"])) || "all";
}
