/**
 * Counts the throw-away starts of a restore, and sees what runs beside them.
 * @module-tag mocks
 */
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { startScratchEtcd } from "../../src/data/backup/scratch-etcd.ts";
import { open } from "../../src/index.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

vi.mock("../../src/data/backup/scratch-etcd.ts", { spy: true });

const cluster = new LocalCluster("3.5.30");
const opened = () => open(join(cluster.folder, "cluster.yaml"));
const valueNow = async () => (await cluster.etcdctl("get", "key", "--print-value-only")).trim();

beforeAll(() => cluster.start());
afterAll(() => cluster.leave());
beforeEach(() => void vi.mocked(startScratchEtcd).mockClear());

test.each([["--no-verify"], ["--json"]])("a backup taken with %s starts once for three members", async (flag) => {
  await cluster.etcdctl("put", "key", `saved${flag}`);
  await cluster.must("backup", flag);
  await cluster.etcdctl("put", "key", "later");
  await (await opened()).restore({ backup: "latest" });
  expect([vi.mocked(startScratchEtcd).mock.calls.length, await valueNow()]).toEqual([1, `saved${flag}`]);
});

test("the data is staged while it is tried, and no member stops if it does not start", async () => {
  await cluster.etcdctl("put", "key", "later");
  const stages: string[] = [];
  vi.mocked(startScratchEtcd).mockImplementationOnce(async () => {
    await vi.waitUntil(() => stages.at(-1)?.startsWith("put the restored data"), { timeout: 120_000 });
    throw new QuorateError("E_SCRATCH_ETCD", "it does not start");
  });
  const restoring = (await opened()).restore({
    onEvent(event) {
      if (event.type === "run" && event.event.type === "stage-started") stages.push(event.event.title);
    },
  });
  await expect(restoring).rejects.toMatchObject({ code: "E_SCRATCH_ETCD" });
  expect(stages.at(-1)).toMatch(/^put the restored data/);
  expect(await valueNow()).toBe("later");
});
