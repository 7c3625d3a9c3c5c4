import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { until } from "../support/until.ts";
import { everyPoint, oneOf } from "../support/matrix.ts";
import { fillQuota } from "../harness/faults.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { fill } from "../harness/local/data.ts";

/** Two boundaries per step: one compaction, three defragmentations, one transfer of leadership, one disarmed alarm. */
const boundaries = 12;

describe("quorate, killed at a boundary while it recovers space", () => {
  const cluster = new LocalCluster("3.5.30");
  beforeAll(() => cluster.start({ "quota-backend-bytes": String(4 << 20) }));
  afterAll(() => cluster.leave());

  // The last point shows that there is no further boundary.
  test.each(oneOf(5, everyPoint(boundaries + 1)))(
    "continues after boundary %i until the cluster accepts writes",
    async (boundary) => {
      await fillQuota(() => fill(cluster, 32, 64));
      await until(async () => (await cluster.members()).some(({ alarms }) => alarms.includes("NOSPACE")));
      const first = await cluster.killedAt(boundary, "recover-space", "--yes");
      expect(first.code, said(first)).toBe(boundary <= boundaries ? 255 : 0);
      const ended = await cluster.quorate("recover-space", "--yes");
      expect(ended.code, said(ended)).toBe(0);
      expect((await cluster.etcdctl("alarm", "list")).trim()).toBe("");
      expect(await cluster.etcdctl("put", "still", "there")).toBe("OK\n");
      expect((await cluster.quorate("recover-space", "--yes")).stdout).toMatch(/^Nothing to do/);
    },
  );
});
