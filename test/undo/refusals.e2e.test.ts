/** Undos in a once-restored cluster, whose WAL has no revisions, and has requests that etcd has refused. */
import { readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { said, type Ended } from "../support/ended.ts";
import { compare, op } from "../etcd-client/client.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const cluster = new LocalCluster("3.5.30");
const tenKeys: readonly string[] = Array.from({ length: 10 }, (_, at) => `/ten/${at}`);

beforeAll(async () => {
  await cluster.start({ "quota-backend-bytes": "4000000" });
  await cluster.withClient(({ kv }) => kv.txn({ success: tenKeys.map((key) => op.put(key, "early")) }));
  await cluster.must("backup");
  await cluster.must("restore", "latest", "--yes");
});
afterAll(() => cluster.leave());

const valuesBelow = async (prefix: string): Promise<string[]> =>
  (await cluster.etcdctl("get", "--prefix", prefix, "--print-value-only")).trim().split("\n");

const undo = (prefix: string, ...flags: readonly string[]): Promise<Ended> =>
  cluster.quorate("keys", "undelete", "--prefix", prefix, "--yes", ...flags);

/** Also removes the histories that earlier calls have saved. */
async function compactAll(): Promise<void> {
  await cluster.withClient(async ({ kv }) => kv.compact((await kv.put("/other", "")).header!.revision));
  rmSync(join(cluster.folder, ".quorate", "trial", "snapshots"), { recursive: true, force: true });
}

const update = (key: string, value: string): Promise<unknown> =>
  cluster.withClient(async ({ kv }) => {
    const read = (await kv.range(key)).kvs[0]?.modRevision ?? 0n;
    return kv.txn({ compare: [compare.modRevision(key, "=", read)], success: [op.put(key, value)] });
  });

it("says at the end which keys are missing", async () => {
  await cluster.withClient(async ({ kv }) => {
    for (const key of tenKeys.slice(6)) await kv.put(key, "late");
    for (const key of tenKeys) await kv.deleteRange(key);
  });
  await compactAll();
  const ended = await undo("/ten/");
  expect(await valuesBelow("/ten/"), said(ended)).toEqual(["late", "late", "late", "late"]);
  expect([ended.code, ended.stdout]).toEqual([3, expect.stringContaining("It lacks 6 of 10")]);
});

it("saves both possible values in a private file, and shows them", async () => {
  await cluster.etcdctl("put", "/two/a", "first");
  await update("/two/a", "second");
  await cluster.etcdctl("del", "/two/a");
  await compactAll();
  const ended = await undo("/two/");
  expect(ended.stdout, said(ended)).toMatch(/"second".*\n.*"first"/);
  const [path = ""] = /\S+\.jsonl/.exec(ended.stdout) ?? [];
  expect(statSync(path).mode & 0o777).toBe(0o600);
  expect(
    readFileSync(path, "utf8")
      .trim()
      .split("\n")
      .map((line): unknown => JSON.parse(line)),
  ).toMatchObject([
    { key: "/two/a", value: "second", isChosen: true },
    { key: "/two/a", value: "first", isChosen: false },
  ]);
  expect(await valuesBelow("/two/")).toEqual(["second"]);
});

it.each(["revoked", "overwritten"])(
  "advises a restore of the revision before values were %s, which works",
  async (how) => {
    const prefix = `/${how}/`;
    const keys = [`${prefix}a`, `${prefix}b`];
    const before = await cluster.withClient(async ({ kv, lease }) => {
      const { ID } = await lease.grant(3_600n);
      const { header } = await kv.txn({ success: keys.map((key) => op.put(key, "good", { lease: ID })) });
      if (how === "revoked") await lease.revoke(ID);
      else for (const key of keys) await kv.put(key, "bad");
      return header!.revision;
    });
    const refused = await undo(prefix, "--json");
    const [, advised = ""] = /`quorate (keys restore [^`]+)`/.exec(refused.stdout) ?? [];
    expect(advised, said(refused)).toContain(`--revision ${before}`);
    await cluster.withClient(({ kv }) => kv.compact(before + 1n));
    await cluster.must(...advised.split(" "), "--yes");
    expect(await valuesBelow(prefix)).toEqual(["good", "good"]);
  },
);

it("takes an update that was refused before the alarm was disarmed, and repeated after it", async () => {
  const key = "/registry/configmaps/a/b";
  for (const value of ["1", "2", "3", "4", "5"]) await update(key, value);
  await cluster.withClient(async ({ kv }) => {
    await expect(async () => {
      for (let round = 0; round < 1_000; round += 1) await kv.put("/big", "x".repeat(100_000));
    }).rejects.toThrow("space exceeded");
    await kv.compact((await kv.deleteRange("/big")).header!.revision, { physical: true });
  });
  await cluster.etcdctl("defrag", "--command-timeout=60s");
  await expect(update(key, "refused")).rejects.toThrow("space exceeded");
  await cluster.etcdctl("alarm", "disarm");
  await update(key, "repeated");
  await cluster.etcdctl("del", "--prefix", "/registry/");
  await compactAll();
  const ended = await undo("/registry/", "--json");
  expect(await valuesBelow("/registry/"), said(ended)).toEqual(["repeated"]);
  expect(ended.stdout).toContain('"mayBeOld":[],"unconfirmed":[]');
});
