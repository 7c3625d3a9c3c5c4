/**
 * Four cases of `npm run test:edits` in which a release has cut members off, or has not finished.
 * @module-tag promise/edits
 */
import { join } from "node:path";
import { afterAll, test } from "vitest";
import { project } from "../lab/folders.ts";
import { caseNamed } from "./cases.ts";
import { Runner } from "./runner.ts";

const runner = new Runner(join(project, "dist", "cli", "main.js"));
afterAll(() => runner.close());

test.concurrent.for([
  { id: "given-ca:supply-hosts", end: "done" },
  { id: "supplied:issue-all", end: "done" },
  { id: "rsa-suites:supply-hosts", end: "refused" },
  { id: "own:client-hostname", end: "refused" },
])("$id is $end, and every member serves new connections", { timeout: 900_000 }, async ({ id, end }, { expect }) => {
  const result = await runner.run(caseNamed(id));
  expect(result, [...result.said, result.transcript].join("\n")).toMatchObject({ end, complaints: [] });
});
