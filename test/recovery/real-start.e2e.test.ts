/**
 * Without a quorum, the real start is the trial of sound data. When it fails, the old data returns, but not after a write.
 * @module-tag mocks
 */
import { readdirSync, readFileSync, statSync, truncateSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { ShellHost } from "../../src/adapters/host/shell-host.ts";
import { startScratchEtcd } from "../../src/data/backup/scratch-etcd.ts";
import { runUntil } from "../../src/data/backup/throw-away.ts";
import { checkRestored } from "../../src/engine/steps/check-restored.ts";
import { checkSurvivor } from "../../src/engine/steps/check-survivor.ts";
import { returnData } from "../../src/engine/steps/return-data.ts";
import { open, QuorateError } from "../../src/index.ts";
import type { JobEvent } from "../../src/jobs/events.ts";
import { harm } from "../harness/harms.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { diagnosisOf } from "./local-recovery.ts";

vi.mock("../../src/data/backup/scratch-etcd.ts", { spy: true });
vi.mock("../../src/data/backup/throw-away.ts", { spy: true });

const cluster = new LocalCluster("3.5.30");
const all = ["etcd-0", "etcd-1", "etcd-2"];
const opened = () => open(join(cluster.folder, "cluster.yaml"));
const valueOf = async (key: string) => (await cluster.etcdctlAt("etcd-0", "get", key, "--print-value-only")).trim();
const databaseOf = (name: string, suffix = "") => join(cluster.dataOf(name) + suffix, "member/snap/db");
const undoneOn = (name: string) => readdirSync(dirname(cluster.dataOf(name))).filter((one) => one.endsWith("-undone"));

beforeAll(async () => {
  await cluster.start();
  await cluster.etcdctl("put", "key", "saved");
  await cluster.must("backup");
});
afterAll(() => cluster.leave());
afterEach(() => {
  vi.restoreAllMocks();
  vi.clearAllMocks();
});

async function loseQuorum(): Promise<void> {
  // This puts an alarm GET at the end of the WAL.
  await cluster.etcdctl("endpoint", "health");
  for (const name of all) await cluster.stopMember(name);
  await harm(cluster, "data removed", all.slice(1));
}

const spoilingStaged = (names: readonly string[]) => (event: JobEvent) => {
  if (event.type !== "run" || event.event.type !== "stage-started" || !event.event.title.startsWith("begin")) return;
  for (const name of names) truncateSync(databaseOf(name, ".aside-staged/new"), 100);
};

test("a restore of three observes whole hosts at most 15 times", async () => {
  const observe = vi.spyOn(ShellHost.prototype, "observe");
  await (await opened()).restore();
  const whole = observe.mock.calls.filter(([{ only }]) => only === undefined).length;
  expect(whole).toBeGreaterThanOrEqual(9);
  expect(whole).toBeLessThanOrEqual(15);
});

test("a survivor whose new data does not start gets its old data back, and needs no throw-away etcd", async () => {
  await loseQuorum();
  const old = statSync(databaseOf("etcd-0")).ino;
  const recovering = (await opened()).recover({ name: "trial", onEvent: spoilingStaged(["etcd-0"]) });
  await expect(recovering).rejects.toMatchObject({ result: { outcome: "failed", undone: true } });
  expect([statSync(databaseOf("etcd-0")).ino, undoneOn("etcd-0").length]).toEqual([old, 1]);
  expect(readFileSync(join(dirname(cluster.dataOf("etcd-0")), "run"), "utf8")).toContain("initial-corrupt-check=true");
  expect((await diagnosisOf(cluster)).summary).not.toContain("unfinished");
  await (await opened()).recover({ name: "trial" });
  expect([await valueOf("key"), vi.mocked(runUntil).mock.calls.length]).toEqual(["saved", 0]);
});

test("a way back that is cut short ends in the recovery, by the same command", async () => {
  await loseQuorum();
  vi.spyOn(checkSurvivor, "run").mockRejectedValue(new QuorateError("E_RECOVERY_CHECK", "it has other data"));
  const act = vi.spyOn(ShellHost.prototype, "act");
  act.mockImplementation(async function cutShort(this: ShellHost, actions) {
    act.mockReset();
    const acting = this.act(actions);
    act.mockImplementation(cutShort);
    await acting;
    if (actions.some((action) => action.do === "return-data")) throw new Error("killed");
  });
  await expect((await opened()).recover({ name: "trial" })).rejects.toThrow("killed");
  await cluster.must("recover", "--yes", "--name", "trial");
  expect(await valueOf("key")).toBe("saved");
});

test("after a client's write, a failed check leaves the recovery unfinished", async () => {
  await loseQuorum();
  vi.spyOn(checkSurvivor, "run").mockImplementation(async () => {
    await cluster.etcdctlAt("etcd-0", "put", "acknowledged", "yes");
    throw new QuorateError("E_RECOVERY_CHECK", "it has other data");
  });
  await expect((await opened()).recover({ name: "trial" })).rejects.toThrow("clients may have written");
  await cluster.must("recover", "--yes", "--name", "trial");
  expect(await valueOf("acknowledged")).toBe("yes");
});

test("a dead cluster whose restored data does not start gets its old data back", async () => {
  await loseQuorum();
  const old = statSync(databaseOf("etcd-0")).ino;
  const restoring = (await opened()).restore({ onEvent: spoilingStaged(all) });
  await expect(restoring).rejects.toMatchObject({ result: { outcome: "failed", undone: true } });
  expect([statSync(databaseOf("etcd-0")).ino, undoneOn("etcd-1").length]).toEqual([old, 1]);
  await (await opened()).restore();
  expect([await valueOf("key"), vi.mocked(startScratchEtcd).mock.calls.length]).toEqual(["saved", 0]);
});

test("a restore whose way back fails does not say that its data is in place", async () => {
  await loseQuorum();
  vi.spyOn(returnData, "run").mockRejectedValue(new QuorateError("E_HOST_COMMAND", "the disk is read-only"));
  const restoring = (await opened()).restore({ onEvent: spoilingStaged(all) });
  await expect(restoring).rejects.toMatchObject({
    message: expect.stringContaining("The way back to the old data has failed too"),
    next: expect.not.stringContaining("the data is restored"),
  });
  vi.restoreAllMocks();
  await (await opened()).undoRestore();
  await (await opened()).restore();
});

test("after a late failure, the advised command finishes a restore and keeps a client's write", async () => {
  vi.spyOn(checkRestored, "run").mockImplementation(async () => {
    await cluster.etcdctlAt("etcd-0", "put", "later", "yes");
    throw new QuorateError("E_HOST_LOST", "the connection was lost");
  });
  await expect((await opened()).restore({ anew: true })).rejects.toMatchObject({
    next: expect.stringMatching(/^the data is restored.* run `quorate restore --continue/),
  });
  expect((await cluster.must("restore", "--continue", "--yes")).stdout).toContain(
    "nothing more: the restored data is in place",
  );
  expect((await cluster.must("restore", "--continue", "--yes")).stdout).toContain("Nothing to do");
  expect(await valueOf("later")).toBe("yes");
});
