/** Rehearsals, and a restore that fails, on real members. etcdctl and the files judge. */
import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { op } from "../../src/adapters/etcd/keys/txn.ts";
import { open } from "../../src/index.ts";
import { said } from "../support/ended.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const cluster = new LocalCluster("3.6.16");
const opened = () => open(join(cluster.folder, "cluster.yaml"));

beforeAll(() => cluster.start());
afterAll(() => cluster.leave());

/** The members' processes, and their files outside of etcd's own directory. */
function traces() {
  const members = join(cluster.folder, ".quorate/trial/members");
  const script = `pgrep -f -- "[-]-data-dir=?$0"; find "$0" -name member -prune -o -name lock -prune -o -print | sort`;
  return execFileSync("sh", ["-c", script, members], { encoding: "utf8" });
}

test("without a backup, a restore would not work, and that is recorded", { tags: ["promise/rehearse"] }, async () => {
  const ended = await cluster.quorate("restore", "--rehearse");
  expect(ended.code, said(ended)).toBe(1);
  expect(await (await opened()).rehearsals()).toMatchObject([{ repair: "restore", wouldWork: false }]);
});

test(
  "each repair would work while clients write; no member stops, and no file is left",
  { tags: ["promise/rehearse"] },
  async () => {
    await cluster.etcdctl("put", "kept", "1");
    await cluster.must("backup");
    const before = traces();
    const follower = await cluster.nameOf("follower");
    expect(before).toMatch(/^\d+\n\d+\n\d+\n\//);
    const state = { isWriting: true };
    const writing = cluster.withClient(async ({ kv }) => {
      while (state.isWriting) await kv.txn({ success: [op.put("busy", "x")] });
    });
    try {
      for (const words of [["restore"], ["recover"], ["rebuild", follower]]) await cluster.must(...words, "--rehearse");
    } finally {
      state.isWriting = false;
      await writing;
    }
    expect(traces()).toBe(before);
    expect(await cluster.etcdctl("get", "", "--prefix", "--keys-only")).toMatch(/^busy\s+kept\s+$/);
    const last = await (await opened()).rehearsals();
    expect(last.map(({ repair, wouldWork }) => `${repair} ${wouldWork}`)).toEqual([
      "rebuild true",
      "recover true",
      "restore true",
    ]);
  },
);

test("a restore that fails after the members have stopped starts them again, with every write", async () => {
  await cluster.etcdctl("put", "later", "2");
  const staged = `${cluster.dataOf(await cluster.nameOf("follower"))}.aside-staged`;
  const restoring = (await opened()).restore({
    onEvent(event) {
      if (event.type !== "run" || event.event.type !== "stage-started" || !event.event.title.startsWith("stop")) return;
      rmSync(staged, { recursive: true });
      mkdirSync(staged);
    },
  });
  const members = Array.from({ length: 3 }, () => ({ process: "serving", role: "voter", data: "own" }));
  await expect(restoring).rejects.toMatchObject({
    result: { outcome: "failed", undone: true, undoable: false, members },
  });
  expect(await cluster.etcdctl("get", "later", "--print-value-only")).toBe("2\n");
  await cluster.must("restore", "--yes");
  expect(await cluster.etcdctl("get", "later")).toBe("");
});

test("a restore that is killed after the rehearsal's survey keeps its staged data", async () => {
  const killedRestore = `const { open } = await import(${JSON.stringify(new URL("../../dist/index.js", import.meta.url))});
    await (await open("cluster.yaml")).restore({ onEvent({ event }) {
      if (event?.type === "stage-started" && event.title.startsWith("stop")) process.kill(process.pid, "SIGKILL");
    } });`;
  const staged = `${cluster.dataOf(await cluster.nameOf("follower"))}.aside-staged`;
  const rehearsal = await (
    await opened()
  ).rehearse({
    onEvent({ type }) {
      if (type !== "restore-chosen") return;
      spawnSync(process.execPath, ["--input-type=module", "--eval", killedRestore], { cwd: cluster.folder });
    },
  });
  expect(rehearsal.obstacles).toMatchObject([{ code: "E_UNFINISHED" }]);
  expect(existsSync(staged)).toBe(true);
  await cluster.must("restore", "--yes");
});

test("a rehearsal replaces a damaged record", async () => {
  writeFileSync(join(cluster.folder, ".quorate/trial/rehearsals.json"), '[{"repair": "res');
  await cluster.must("recover", "--rehearse");
  expect(await (await opened()).rehearsals()).toMatchObject([{ repair: "recover", wouldWork: true }]);
});
