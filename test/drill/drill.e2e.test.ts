/** Drills on real members of this machine. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { DrillReport } from "../../src/index.ts";
import { said } from "../support/ended.ts";
import { onVersion } from "../support/matrix.ts";
import { until } from "../support/until.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { lastStagesOf } from "../harness/local/runs.ts";
import { startOf } from "../support/processes.ts";

const consent = ["--yes", "--name", "trial"];

describe.each(onVersion("3.7.3"))("a drill on etcd %s", (version) => {
  const cluster = new LocalCluster(version);
  beforeAll(async () => {
    await cluster.start();
    await cluster.etcdctl("put", "quorate-drills", "of the operator");
  });
  afterAll(() => cluster.leave());

  const names = ["etcd-0", "etcd-1", "etcd-2"];
  const pidOf = (member: string): number =>
    Number.parseInt(readFileSync(join(cluster.dataOf(member), "..", "state", "etcd.pid"), "utf8"), 10);
  const keys = async (): Promise<string[]> =>
    (await cluster.etcdctl("get", "", "--prefix", "--keys-only")).split("\n").filter((key) => key !== "");
  const reports = async (): Promise<DrillReport[]> => (await cluster.json<{ drills: DrillReport[] }>("drills")).drills;

  test("needs the name of the cluster", async () => {
    for (const args of [["--yes"], ["--yes", "--name", "other"]])
      expect((await cluster.quorate("drill", ...args)).stderr).toContain("E_NOT_CONFIRMED");
    expect(await cluster.atTerminal(["drill"], "yes\n")).toContain("another name was typed");
    expect(await reports()).toEqual([]);
  });

  test("brings the member back although quorate is killed", async () => {
    const member = await cluster.nameOf("follower");
    const pid = pidOf(member);
    const { main, folder: cwd, env } = cluster;
    const child = spawn(process.execPath, [main, "drill", "--member", member, ...consent], {
      cwd,
      env,
      stdio: "ignore",
    });
    await until(() => !runs(pid), 90_000).finally(() => child.kill("SIGKILL"));
    expect(pidOf(member)).toBe(pid);
    await expect.poll(async () => (await cluster.quorate("health")).code, { timeout: 90_000, interval: 4_000 }).toBe(0);
    expect(pidOf(member)).not.toBe(pid);
    expect((await keys()).length).toBeGreaterThan(1);
    expect(await reports()).toMatchObject([{ verdict: "inconclusive", member, findings: [{ kind: "unfinished" }] }]);
  });

  test("kills only the leader, holds, and removes the keys of all drills", async () => {
    const [leader, pids] = [await cluster.nameOf("leader"), names.map(pidOf)];
    const { stdout } = await cluster.must("drill", "kill-leader", ...consent, "--json");
    expect(names.filter((name) => !pids.includes(pidOf(name)))).toEqual([leader]);
    const [report] = await reports();
    expect(report).toMatchObject({ verdict: "held", member: leader, version, findings: [], lost: 0, failed: 0 });
    expect(report?.retried).toBeGreaterThan(0);
    expect(report?.watchEvents).toBeGreaterThan(report?.writes ?? Number.NaN);
    expect(JSON.parse(stdout.trim().split("\n").at(-1) ?? "")).toMatchObject({ type: "drill", ...report });
    expect(await lastStagesOf(cluster)).toEqual([`kill the leader ${leader} under load`]);
    expect(await keys()).toEqual(["quorate-drills"]);
  });

  test("is violated when an acknowledged write disappears", async () => {
    const [leader, pids] = [await cluster.nameOf("leader"), names.map(pidOf)];
    const drill = cluster.quorate("drill", "transfer-leadership", ...consent);
    await cluster.withClient(async (client) => {
      const all = { rangeEnd: "quorate-drill0", signal: AbortSignal.timeout(90_000) };
      for await (const { events } of client.watch("quorate-drill/", all)) {
        const written = events.find(({ kv }) => (kv?.version ?? 0n) > 1n)?.kv;
        if (written !== undefined) return client.kv.deleteRange(written.key);
      }
      throw new Error("the drill wrote nothing");
    });
    const ended = await drill;
    expect(ended.code, said(ended)).toBe(1);
    expect(ended.stdout).toMatch(/^Drill violated: transfer-leadership.*^! lost-write/ms);
    expect(await cluster.nameOf("leader")).not.toBe(leader);
    expect(names.map(pidOf)).toEqual(pids);
    const run = (await reports())[0]?.run;
    const journal = readFileSync(join(cluster.folder, ".quorate", "trial", "runs", `${run}.jsonl`), "utf8");
    expect(JSON.parse(journal.trim().split("\n").at(-1) ?? "")).toMatchObject({
      outcome: "failed",
      failure: { code: "E_DRILL_VIOLATED", message: expect.stringContaining("lost-write") },
    });
  });

  test("is listed, newest first, and shown by the name of its run", async () => {
    const [, last = "", first] = (await cluster.must("drills")).stdout.split("\n");
    expect([last, first]).toEqual([expect.stringContaining("violated"), expect.stringContaining("passed")]);
    expect((await cluster.must("drills", last.split(" ")[0] ?? "")).stdout).toContain("! lost-write");
  });

  test("is inconclusive, and not violated, when quorate itself is frozen until its lease has expired", async () => {
    const { main, folder: cwd, env } = cluster;
    const pid = pidOf(await cluster.nameOf("leader"));
    const child = spawn(process.execPath, [main, "drill", "kill-leader", ...consent], { cwd, env, stdio: "ignore" });
    const ended = once(child, "exit");
    await until(() => !runs(pid), 90_000);
    child.kill("SIGSTOP");
    try {
      await expect
        .poll(() => cluster.etcdctl("lease", "list"), { timeout: 90_000, interval: 500 })
        .toContain("found 0 leases");
    } finally {
      child.kill("SIGCONT");
    }
    expect((await ended)[0]).toBe(3);
    const [report] = await reports();
    expect(report?.verdict).toBe("inconclusive");
    expect(report?.findings.map(({ kind }) => kind)).toEqual(expect.arrayContaining(["incomplete", "lease-lost"]));
  });

  test("is refused while a member is down", async () => {
    await cluster.stopMember(await cluster.nameOf("follower"));
    const ended = await cluster.quorate("drill", "kill-leader", ...consent);
    expect([ended.code, ended.stderr]).toEqual([1, expect.stringContaining("E_NO_SPARE")]);
    expect(await reports()).toHaveLength(4);
  });
});

function runs(pid: number): boolean {
  return startOf(pid) !== undefined;
}
