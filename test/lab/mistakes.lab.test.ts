/** Mistakes in the settings of other people's units. The operator does what doctor prints, and etcdctl judges. */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { copyBuild } from "../repairs/copy-build.ts";
import { Clusters } from "../repairs/mistakes/cluster.ts";
import { caseNamed } from "../repairs/mistakes/generate.ts";
import { afterOneRound, runCase } from "../repairs/mistakes/run-case.ts";
import { Transcript } from "../repairs/transcript.ts";
import { project } from "./folders.ts";

let build: string;
let clusters: Clusters;

beforeAll(async () => {
  build = await copyBuild(project);
  clusters = new Clusters(build);
});

afterAll(async () => {
  await clusters?.destroy();
  rmSync(build, { recursive: true, force: true });
});

test.each([
  ["CentOS's unit on etcd 3.5, with doctor on its host", "A17"],
  ["a misspelt variable, with which the only member serves an empty cluster", "anew"],
  ["a new wal-dir", "C12"],
  ["a flag of an older version, which hides a slip in the data directory", "both"],
  ["a size with a unit, in the variables of a container that a unit runs", "container"],
])("one round of edits mends %s", async (_title, id) => {
  const transcript = new Transcript(join(project, ".cache", "mistakes", "fixed", id));
  const { acts } = await runCase(clusters, caseNamed(id), transcript);
  expect(acts, readFileSync(transcript.path, "utf8")).toEqual([id, afterOneRound]);
});
