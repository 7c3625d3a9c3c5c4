/** Mistakes in the settings of other people's units. The operator does what doctor prints, and etcdctl judges. */
import { expect, test } from "vitest";
import { passing } from "../cases/fixed-cases.ts";
import { mistakes } from "../cases/kinds/mistakes.ts";
import { afterOneRound } from "../repairs/mistakes/run-case.ts";

const pass = passing(mistakes);

test.each([
  ["CentOS's unit on etcd 3.5, with doctor on its host", "A17"],
  ["a misspelt variable, with which the only member serves an empty cluster", "anew"],
  ["a new wal-dir", "C12"],
  ["a flag of an older version, which hides a slip in the data directory", "both"],
  ["a size with a unit, in the variables of a container that a unit runs", "container"],
])("one round of edits mends %s", async (_title, id) => {
  expect(await pass(id)).toMatchObject({ acts: [id], labels: [afterOneRound] });
});
