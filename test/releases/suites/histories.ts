/** Rehearsals, drills and saved histories of deletions: each release from 5bd26f2 on writes them. */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { History } from "../../../src/jobs/drill/history.ts";
import { judge } from "../../../src/jobs/drill/oracle/judge.ts";
import { ReleasedCluster } from "../released-cluster.ts";
import { importBuilt, isFrom, type Release } from "../releases.ts";

export function historiesOf(release: Release): void {
  const cluster = new ReleasedCluster(release);
  const read = (path: string): string => readFileSync(cluster.at(path), "utf8");
  afterAll(() => cluster.leave());

  beforeAll(async () => {
    await cluster.initByRelease();
    await cluster.releasedMust("up", "--yes");
  });

  it("the history that it has saved undoes a deletion after a compaction", async () => {
    for (const key of ["/app/a", "/app/b"]) await cluster.etcdctlAt("etcd-0", "put", key, "saved");
    // After a restore from a file, neither a WAL nor a backup has the value.
    await cluster.etcdctlAt("etcd-0", "snapshot", "save", cluster.at("saved.db"));
    await cluster.releasedMust("restore", "--snapshot", "saved.db", "--yes");
    await cluster.etcdctl("del", "--prefix", "/app/");
    const undelete = isFrom("3c503d9", release)
      ? ["keys", "undelete"]
      : ["restore", "--into-live", "--before-deletion"];
    await cluster.releasedMust(...undelete, "--prefix", "/app/", "--dry-run");
    const written = JSON.parse(await cluster.etcdctl("put", "/other", "1", "-w", "json")) as {
      header: { revision: number };
    };
    await cluster.etcdctl("compact", "--physical", String(written.header.revision));
    const { stdout } = await cluster.must("keys", "undelete", "--prefix", "/app/", "--yes", "--json");
    const events: unknown[] = stdout
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
    const sources = [expect.objectContaining({ kind: "history", keys: 2 })];
    expect(events).toContainEqual(expect.objectContaining({ deletions: [expect.objectContaining({ sources })] }));
    expect(await cluster.etcdctl("get", "/app/a", "--print-value-only")).toContain("saved");
  });

  it("its rehearsal is listed alike, also after today's build has recorded another one", async () => {
    await cluster.releasedMust("backup");
    await cluster.releasedMust("restore", "--rehearse");
    const listed = await cluster.releasedMust("backups", "--json");
    const { rehearsals } = JSON.parse(listed.stdout) as { rehearsals: object[] };
    expect(rehearsals).toMatchObject([{ repair: "restore", wouldWork: true }]);
    await cluster.must("rebuild", await cluster.nameOf("follower"), "--rehearse");
    expect(await cluster.json("backups")).toMatchObject({ rehearsals });
  });

  it("its drill is reported alike, and both builds judge each other's histories alike", async () => {
    const drill = ["drill", "transfer-leadership", "--yes", "--name", "trial", "--history"];
    // On a busy machine a drill may be inconclusive, which gives a report and a history too.
    await cluster.released(...drill, "released.jsonl");
    const listed = await cluster.releasedMust("drills", "--json");
    const { run } = (JSON.parse(listed.stdout) as { drills: { run: string }[] }).drills[0]!;
    const report = JSON.parse((await cluster.released("drills", run, "--json")).stdout) as object;
    await cluster.quorate(...drill, "today.jsonl");
    expect(JSON.parse((await cluster.quorate("drills", run, "--json")).stdout)).toMatchObject(report);
    await cluster.quorate("drills", run, "--html", "report.html");
    expect(read("report.html")).toContain("transfer-leadership");

    const history = JSON.parse(read("released.jsonl")) as History;
    const oracle = await importBuilt<{ judge: typeof judge }>(
      release.folder,
      "use-cases/drill/oracle/judge.js",
      "jobs/drill/oracle/judge.js",
    );
    expect(history.writes.length).toBeGreaterThan(0);
    expect(judge(history)).toMatchObject(oracle.judge(history));
    const today = JSON.parse(read("today.jsonl")) as History;
    expect(judge(today)).toMatchObject(oracle.judge(today));
  });
}
