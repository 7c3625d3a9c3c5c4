/** Prints the last lines of .ci/run: the result of each tier, and the sum. `--clear` only deletes earlier records. */
import { skippedTiers } from "./count-tests.mjs";
import { clearRecords, recorded, summarize } from "./tiers.mjs";

if (process.argv.includes("--clear")) clearRecords();
else {
  const outcomes = recorded(["check", "lint", "unit", "life", "slow", "e2e", "nodes", "lab"]);
  const skipped = skippedTiers(outcomes);
  const code = summarize(outcomes);
  const sum = (field) => outcomes.reduce((total, outcome) => total + outcome[field], 0);
  if (skipped.length > 0) console.log(`did not run, although this machine can: ${skipped.join(", ")}`);
  console.log(`${sum("passed")} passed, ${sum("failed")} failed`);
  process.exitCode = code === 0 && skipped.length === 0 ? 0 : 1;
}
