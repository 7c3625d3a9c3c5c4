import { afterAll, beforeAll, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { explores } from "../support/matrix.ts";
import { harm } from "../harness/harms.ts";
import { recover } from "./local-recovery.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { contentOf, fill } from "../harness/local/data.ts";

const cluster = new LocalCluster("3.5.30");
beforeAll(() => cluster.start());
afterAll(() => cluster.leave());

/** Each step has two boundaries. The fixed sets skip most. */
const stride = explores ? 2 : 13;

/** The plan as far as it shows progress. */
async function remaining(): Promise<string> {
  const { stdout } = await cluster.must(...recover, "--dry-run");
  return /^\d+ steps? in.*/m.exec(stdout)?.[0] ?? "";
}

test("a recovery that is killed after each of its steps ends with all data, and `up` is refused until then", async () => {
  await fill(cluster, 16, 2);
  const before = await contentOf(cluster);
  await cluster.kill("etcd-1", "etcd-2");
  await harm(cluster, "data removed", ["etcd-1"]);
  await harm(cluster, "database overwritten", ["etcd-2"]);
  const seen = new Set<string>();
  // Checks are repeated by the next run, so it gets further as long as the plan is not new.
  for (let boundary = 0, left = await remaining(); left !== ""; left = await remaining()) {
    boundary = seen.has(left) ? boundary + stride : stride;
    if (!seen.has(left) && seen.size > 1) expect(said(await cluster.quorate("up", "--yes"))).toContain("E_UNFINISHED");
    seen.add(left);
    const ended = await cluster.killedAt(boundary, ...recover);
    expect([0, 255], said(ended)).toContain(ended.code);
  }
  expect(seen.size).toBeGreaterThan(22 / stride);
  expect(await contentOf(cluster)).toEqual(before);
  await cluster.must("plan");
  await cluster.must("hash-check");
}, 1_200_000);
