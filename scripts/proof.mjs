/**
 * `npm run proof`: runs the complete proof of the planner. Options: --list, --count, --change NAME, --goal
 * NAME, --members N (the largest cluster), --least N (the smallest), --every N (only each n-th world), --seed N (the
 * first world), --orders (also permutations of equal members), --jobs N, --record FILE (save the progress, and continue
 * from it).
 */
import { spawnSync } from "node:child_process";
import { install, project } from "./ready.mjs";

install();
const program = ["test/proof/main.ts", ...process.argv.slice(2)];
process.exitCode = spawnSync(process.execPath, program, { cwd: project, stdio: "inherit" }).status ?? 1;
