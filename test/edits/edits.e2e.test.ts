/**
 * Four cases of `npm run test:cases -- edits` in which a release has cut members off, or has not finished.
 * @module-tag promise/edits
 */
import { test } from "vitest";
import { passing } from "../cases/fixed-cases.ts";
import { edits } from "../cases/kinds/edits.ts";

const pass = passing(edits);

test.concurrent.for([
  { id: "given-ca:supply-hosts", end: "done" },
  { id: "supplied:issue-all", end: "done" },
  { id: "rsa-suites:supply-hosts", end: "refused" },
  { id: "own:client-hostname", end: "refused" },
])("$id is $end, and every member serves new connections", { timeout: 900_000 }, async ({ id, end }, { expect }) => {
  const { labels, acts } = await pass(id);
  expect(labels, acts.join(", ")).toEqual([end]);
});
