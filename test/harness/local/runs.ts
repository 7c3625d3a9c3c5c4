/** What the journals of a local cluster say. */
import { readFileSync } from "node:fs";
import type { LocalCluster } from "./cluster.ts";

/** Titles of the stages of the last run, in order. */
export async function lastStagesOf(cluster: LocalCluster): Promise<readonly string[]> {
  const { runs } = await cluster.json<{ runs: readonly { run: string }[] }>("log");
  const newest = runs.map(({ run }) => run).sort();
  return readFileSync(cluster.record("runs", `${newest.at(-1)}.jsonl`), "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as { type: string; title?: string })
    .flatMap(({ type, title }) => (type === "stage-started" && title !== undefined ? [title] : []));
}
