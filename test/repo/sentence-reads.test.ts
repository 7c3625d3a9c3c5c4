/**
 * A sentence that is copied without its remedies looks like safe prose to engine/apply/rest-of-repair.ts, although it
 * may repeat the run. `adviceOf`, `remediesOf` and an error's `advice` pass both on.
 * @module-tag slow
 */
import { expect, test } from "vitest";
import { sentenceReads } from "./sentence-reads.ts";
import { root, trackedFiles } from "./source-texts.ts";

/** Where the errors, problems and deviations of a restore or a recovery come from. */
const ofRuns =
  /^src\/(adapters|data|world|engine\/(apply|conformance|observe|plan|recovery|steps)|jobs\/(run|restore|recover))\//;

test("no code of a run takes a finished sentence, except to print a warning", { timeout: 300_000 }, () => {
  const paths = trackedFiles("src/*.ts").filter((path) => ofRuns.test(path));
  expect(sentenceReads(root, paths).map((read) => read.replace(/^\S+\//, ""))).toEqual([
    "pod-content.ts: error.next",
    "remove-gone.ts: { message, next }",
  ]);
});
