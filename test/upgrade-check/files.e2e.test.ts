/** Files that a member reads only at its start. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { HandCluster } from "./by-hand.ts";
import { check, restartWith } from "./operator.ts";

test("an empty auto-compaction-mode in a configuration file blocks, and a bare key does not", async () => {
  const cluster = await HandCluster.start({ version: "3.5.35" });
  const file = join(cluster.folder, "etcd.yaml");
  const own = Object.entries(cluster.first.flags).map(([name, value]) => `${name}: ${value}`);
  const write = (line: string) => writeFileSync(file, [...own, line].join("\n"));
  write('auto-compaction-mode: ""');
  await restartWith(cluster, { "config-file": file });
  expect((await check(cluster, "3.6.16")).obstacles).toMatchObject([
    { id: "setting-refused", next: expect.stringContaining("auto-compaction-mode: periodic") },
  ]);
  write("auto-compaction-mode:");
  expect((await check(cluster, "3.6.16")).obstacles).toEqual([]);
  expect(await cluster.upgrade("3.6.16")).toBeUndefined();
});
