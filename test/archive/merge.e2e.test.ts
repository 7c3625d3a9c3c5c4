import { afterAll, beforeAll, expect, it } from "vitest";
import type { ArchiveEvent } from "../../src/data/archive/events.ts";
import { runArchive } from "../../src/jobs/archive/archive.ts";
import { until } from "../support/until.ts";
import { archivedCluster, rangeAt, type ArchivedCluster } from "./archived-cluster.ts";

let cluster: ArchivedCluster;
beforeAll(async () => {
  cluster = await archivedCluster("3.5.30", "to: [vault, second], verify: false");
  await cluster.once();
});
afterAll(() => cluster?.leave());

it("a writer merges its chain in every vault, beside a reader", async () => {
  const events: ArchiveEvent[] = [];
  const stop = new AbortController();
  const onEvent = (event: ArchiveEvent) => events.push(event);
  const running = runArchive(cluster.spec, cluster.world, { intervalMs: 10, signal: stop.signal, onEvent });
  try {
    for (let turn = 0; turn < 150; turn += 1) {
      const { header } = await cluster.kv.put(`key${turn % 7}`, `${turn}`);
      const isStored = () => events.some((one) => "last" in one && one.last === `${header?.revision}`);
      await expect.poll(isStored, { interval: 5, timeout: 60_000 }).toBe(true);
      if (turn >= 130 && turn % 4 === 0) await cluster.expectComplete();
    }
    await until(() => ["vault", "second"].every((vault) => cluster.objects("", vault).length <= 2 * 31));
  } finally {
    stop.abort();
    await running;
  }
  expect(events.filter(({ type }) => type === "archive-problem")).toEqual([]);
  for (const revision of [2n, 77n, 151n])
    expect(await cluster.keysAt({ revision })).toEqual(await rangeAt(cluster.kv, revision));
});

it("`archive merge` merges the rest, which etcd serves and the next writer continues", async () => {
  expect(await cluster.operator.json("archive", "merge")).toMatchObject({ problems: [] });
  expect(await cluster.operator.json("archive", "verify")).toMatchObject({ revision: "151", keys: 7 });
  expect(cluster.objects(".jsonl").length).toBeLessThanOrEqual(15);
  await cluster.kv.put("later", "");
  expect((await cluster.once()).filter(({ type }) => type === "archive-snapshot")).toEqual([]);
  await cluster.expectComplete();
});
