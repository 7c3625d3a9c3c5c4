import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { ArchiveEvent } from "../../src/data/archive/events.ts";
import { op } from "../../src/adapters/etcd/keys/txn.ts";
import { runArchive } from "../../src/jobs/archive/archive.ts";
import { backupState } from "../../src/jobs/backup/backup-state.ts";
import { takeBackup } from "../../src/jobs/backup/take-backup.ts";
import { until } from "../support/until.ts";
import { archivedCluster, rangeAt, type ArchivedCluster } from "./archived-cluster.ts";

let cluster: ArchivedCluster;
beforeAll(async () => {
  cluster = await archivedCluster("3.5.30", "to: [vault, second], verify: false, keep: { last: 1 }", {
    "max-txn-ops": "20000",
  });
});
afterAll(() => cluster?.leave());

const write = async (value = "v"): Promise<bigint> => (await cluster.kv.put("k", value)).header?.revision ?? 0n;
const reasons = (events: ArchiveEvent[]): string[] => events.flatMap((one) => ("why" in one ? one.why : []));
const fails = (code: string) => expect(cluster.keysAt({ revision: "latest" })).rejects.toMatchObject({ code });
/** The same object in both vaults. */
const both = (ending: string, index: number) =>
  ["vault", "second"].map((vault) => cluster.objects(ending, vault).at(index) ?? "");

it("takes the first backup itself, and continues without another one", async () => {
  expect((await cluster.operator.must("archive", "--once", "--json")).stdout).toContain("there is no backup");
  for (let run = 0; run < 3; run += 1) {
    await write("a secret");
    expect(reasons(await cluster.once())).toEqual([]);
  }
  expect(basename(both(".age", -1)[0] ?? "")).toMatch(/^e0003-0+4-0+4-/);
  await write();
  expect(await cluster.operator.json("archive", "status")).toMatchObject({
    lagRevisions: 1,
    chains: [{ last: "4", segments: 3 }],
  });
  expect(await cluster.operator.json("archive", "verify")).toMatchObject({ revision: "4", replayed: 3, keys: 1 });
  const { latest } = await backupState(cluster.world);
  expect(latest?.rpoMs).toBeLessThan(latest?.ageMs ?? 0);
  await expect(cluster.keysAt({ revision: 5n })).rejects.toMatchObject({ code: "E_NOT_ARCHIVED" });
  await cluster.once();
});

it.each([".age", ".jsonl"])(
  "reads an exchanged %s object from the other vault, and refuses without one",
  async (ending) => {
    const [[one = "", other = ""], [later = ""]] = [both(ending, 1), both(ending, 2)];
    const original = readFileSync(one);
    writeFileSync(one, readFileSync(later));
    await cluster.expectComplete();
    writeFileSync(other, readFileSync(later));
    await fails("E_ARCHIVE_BROKEN");
    expect(await cluster.keysAt({ revision: 2n })).toHaveLength(1);
    for (const path of [one, other]) writeFileSync(path, original);
  },
);

it("refuses a gap, which the next writer fills", async () => {
  for (const path of both(".age", 1)) rmSync(path);
  await fails("E_NOT_ARCHIVED");
  expect((await cluster.operator.quorate("archive", "status")).stderr).toContain("revisions 3 to 3");
  await cluster.once();
  await cluster.expectComplete();
});

it("finds the revision of a time, and refuses a time that it knows nothing of", async () => {
  const marks: [number, bigint][] = [];
  await cluster.following(async (caughtUp) => {
    for (let turn = 0; turn < 3; turn += 1) {
      const revision = await write();
      await caughtUp();
      marks.push([Date.now(), revision]);
      await setTimeout(5);
      await write();
    }
  });
  for (const [time, revision] of marks)
    expect(await cluster.keysAt({ time })).toMatchObject([{ modRevision: revision }]);
  for (const time of [0, Date.now() + 1000])
    await expect(cluster.keysAt({ time })).rejects.toMatchObject({ code: "E_NOT_ARCHIVED" });
});

it("never records a time that goes back", async () => {
  const timeOf = (): string | undefined =>
    /"seenAt":"(.*?)"/.exec(readFileSync(both(".jsonl", -1)[0] ?? "", "utf8"))?.[1];
  const before = timeOf() ?? "none";
  await write();
  await runArchive(
    cluster.spec,
    { ...cluster.world, clock: { ...cluster.world.clock, now: () => 1000 } },
    { once: true },
  );
  expect(timeOf()).toBe(before);
});

it("is not harmed by two writers", async () => {
  await cluster.following(() => cluster.following(() => Promise.all(Array.from({ length: 200 }, () => write()))));
  expect(await cluster.keysAt({ revision: "latest" })).toEqual(await rangeAt(cluster.kv));
});

it("continues without a vault, and gives it the missing segments later", async () => {
  const second = join(cluster.operator.folder, "second");
  await cluster.following(async (caughtUp, events) => {
    renameSync(second, `${second}.away`);
    writeFileSync(second, "");
    await write();
    await caughtUp();
    expect(events).toContainEqual(expect.objectContaining({ code: "E_VAULT", where: second }));
    rmSync(second);
    renameSync(`${second}.away`, second);
    await until(() => cluster.objects(".jsonl", "second").length === cluster.objects(".jsonl").length);
  });
});

it("moves to a newer backup, after which retention removes the older chain", async () => {
  await cluster.following(async (_, events) => {
    const { name } = (await takeBackup(cluster.spec, cluster.world)).backup;
    await until(() => events.some((one) => one.type === "archive-following" && one.backup === name));
    await write();
  });
  await cluster.operator.must("backup", "prune");
  expect(await cluster.operator.json("archive", "status")).toMatchObject({ chains: [{ segments: 1 }] });
  await cluster.expectComplete();
});

it("keeps the time of a revision that it receives again for a newer backup", async () => {
  await takeBackup(cluster.spec, cluster.world);
  const modRevision = await write();
  const times: number[] = [];
  await runArchive(cluster.spec, cluster.world, {
    once: true,
    onEvent: (one) => "last" in one && times.push(Date.now()),
  });
  expect(times).toHaveLength(2);
  expect(await cluster.keysAt({ time: times[0] })).toMatchObject([{ modRevision }]);
});

it("ends a segment at its limit, but never inside a transaction", async () => {
  const first = (await cluster.revision()) + 1n;
  for (const part of "abc")
    await cluster.kv.txn({ success: Array.from({ length: 11_000 }, (_, n) => op.put(`m${part}${n}`, "")) });
  await cluster.kv.deleteRange("m", { rangeEnd: "n" });
  const segments = (await cluster.once()).flatMap((one) => ("last" in one ? BigInt(one.last) - first : []));
  expect(segments).toEqual([1n, 3n]);
  await cluster.expectComplete();
});

it("joins the fragments of a watch to complete revisions", async () => {
  const startRevision = (await cluster.revision()) + 1n;
  for (let turn = 0; turn < 3; turn += 1)
    await cluster.kv.txn({ success: [1, 2, 3].map((n) => op.put(`f${n}`, "x".repeat(450_000))) });
  const { watch } = await cluster.world.cluster.member(cluster.spec.members[0]?.client.url ?? "").keys();
  const sizes: number[] = [];
  for await (const { revision, events } of watch("f", { rangeEnd: "g", startRevision, fragment: true })) {
    sizes.push(events.length);
    if (revision === startRevision + 2n) break;
  }
  expect(sizes).toEqual([3, 3, 3]);
});

it("takes a new backup when compaction has overtaken it, and refuses the revisions between", async () => {
  const lost = await write();
  await cluster.kv.compact(await write(), { physical: true });
  expect(reasons(await cluster.once())).toEqual([expect.stringContaining("compacted")]);
  expect(reasons(await cluster.once())).toEqual([]);
  await write();
  expect(reasons(await cluster.once())).toEqual([]);
  await cluster.expectComplete();
  await expect(cluster.keysAt({ revision: lost })).rejects.toMatchObject({ code: "E_NOT_ARCHIVED" });
});

it("does not continue in a new cluster with the same ID and revisions", async () => {
  const [revision, old] = [await cluster.revision(), await rangeAt(cluster.kv)];
  const { operator } = cluster;
  await operator.must("destroy", "--yes", "--name", "trial");
  await operator.must("up", "--yes");
  await operator.withClient(({ kv }) => Promise.all(Array.from({ length: Number(revision) }, () => kv.put("new", ""))));
  expect((await operator.quorate("archive", "--once")).stderr).toContain("E_BACKUP_BREAK");
  expect(await cluster.keysAt({ revision: "latest" })).toEqual(old);
  await operator.must("backup", "--accept-break");
  await operator.must("archive", "--once");
  expect(await cluster.keysAt({ revision: "latest" })).toMatchObject([{ key: "new" }]);
  expect(await cluster.keysAt({ name: "4", revision })).toEqual(old);
});
