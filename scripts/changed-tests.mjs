/** `npm run test:changed [-- COMMIT]`: prepares the checkout, and runs the unit tests that import a changed file. */
import { ready, run } from "./ready.mjs";

ready();
const unitTests = ["--project=unit", "--project=mocks", "--exclude=**/*.e2e.test.ts"];
run("npx", ["vitest", "run", ...unitTests, "--changed", ...process.argv.slice(2)]);
