/** etcdutl bumps from the last stored change, which is not always at the cluster's revision. */
import { expect, test } from "vitest";
import { ChangingSite } from "./site.ts";

async function expectBumpedAsPlanned(site: ChangingSite): Promise<void> {
  await site.must("backup");
  const { stdout } = await site.must("restore", "--yes");
  const { header } = await site.withClient(({ maintenance }) => maintenance.status());
  expect(String(header?.revision)).toBe(/continues at (\d+)/.exec(stdout)?.[1]);
  expect(await site.keys("k/")).toEqual([]);
}

async function onSite(version: string, work: (site: ChangingSite) => Promise<void>): Promise<void> {
  const settings = { "heartbeat-interval": "100ms", "election-timeout": "1s" };
  const wanted = { version, members: ["m0"], settings };
  const site = await ChangingSite.of(["3.4.23", "3.5.30"], wanted);
  try {
    await site.up();
    await work(site);
  } finally {
    await site.leave();
  }
}

test("a cluster that never had a key is restored", () => onSite("3.5.30", expectBumpedAsPlanned), 180_000);

test("a cluster whose last deletion an older etcd has compacted away is restored", async () => {
  await onSite("3.4.23", async (site) => {
    await site.put("k/gone");
    await site.withClient(async ({ kv }) => {
      const { header } = await kv.deleteRange("k/gone");
      await kv.compact(header?.revision ?? 0n, { physical: true });
    });
    site.write({ version: "3.5.30" });
    await site.up("--accept-downtime");
    await expectBumpedAsPlanned(site);
  });
}, 180_000);
