import { execFileSync } from "node:child_process";
import { statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { op } from "../../src/adapters/etcd/keys/txn.ts";
import { withBackupKeys } from "../../src/data/archive/replayed.ts";
import { applyKeys, surveyKeys } from "../../src/jobs/keys/write-keys.ts";
import { survey } from "../../src/jobs/run/survey/survey.ts";
import { plan } from "../../src/index.ts";
import { archivedCluster, rangeAt, type ArchivedCluster } from "../archive/archived-cluster.ts";
import { said } from "../support/ended.ts";

let cluster: ArchivedCluster;
let other: ArchivedCluster | undefined;
const binary = Buffer.of(0, 27, 255, 10);
const out = async (...args: string[]): Promise<string> => (await cluster.operator.quorate(...args)).stdout;
const content = async ({ kv }: ArchivedCluster) =>
  (await rangeAt(kv)).map(({ key, value, lease }) => [key, value, lease]);
const shell = (script: string): Buffer => {
  const { main, folder: cwd, env } = cluster.operator;
  return execFileSync(
    "bash",
    ["--norc", "-o", "pipefail", "-c", `q() { "${process.execPath}" "${main}" "$@"; }; ${script}`],
    {
      cwd,
      env,
      stdio: "pipe",
    },
  );
};

beforeAll(async () => {
  cluster = await archivedCluster("3.5.30", "to: [vault]", { "max-txn-ops": "3000" });
  const { kv, lease } = cluster;
  await lease.grant(900n, 0xabn);
  await kv.put("/app/a", "top-secret");
  await kv.put("/app/b", "2", { lease: 0xabn });
  await kv.put(Buffer.concat([Buffer.from("/app/c"), binary]), binary);
  await kv.txn({ success: Array.from({ length: 3000 }, (_, n) => op.put(`/registry/${n}`, `${n}`)) });
  await cluster.operator.must("backup");
  await kv.put("/app/a", "wrong");
  await lease.revoke(0xabn);
  await kv.put("/app/new", "");
  await kv.put("/outside", "stays");
});
afterAll(() => Promise.all([cluster?.leave(), other?.leave()]));

it("lists keys with their sizes, revisions and leases", async () => {
  expect((await out("keys", "ls", "--from", "latest", "/app")).split("\n")).toEqual([
    "    SIZE    CREATED   MODIFIED VERSION  LEASE             KEY",
    "    10 B          2          2       1  -                 /app/a",
    "     1 B          3          3       1  ab                /app/b",
    "     4 B          4          4       1  -                 /app/c\\x00\\x1b\\xff\\x0a",
    "",
  ]);
  expect(await cluster.operator.json("keys", "ls", "--from", "latest", "--revision", "2")).toMatchObject({
    key: "/app/a",
    lease: null,
  });
});

it("ends quietly when the reader leaves", () => {
  expect(shell("q keys ls /registry --from latest | head").toString().trim().split("\n")).toHaveLength(10);
});

it("prints the exact bytes of a value, except to a terminal", async () => {
  const key = "/app/c\\x00\\x1b\\xff\\x0a";
  expect(shell(`q keys get '${key}' --from latest`)).toEqual(binary);
  expect(await cluster.operator.atTerminal(["keys", "get", key, "--from", "latest"], "")).toContain("␀␛");
  expect(await out("keys", "get", "--from", "latest", "/app", "--json")).toContain("E_NO_KEY");
});

it("compares a backup with the cluster, and two moments", async () => {
  const { code, stdout } = await cluster.operator.quorate("keys", "diff", "--prefix", "/app");
  expect([code, ...stdout.trim().split("\n")]).toEqual([
    2,
    "~ /app/a  10 B, revision 2 -> 5 B, revision 6",
    "- /app/b  1 B, revision 3, lease ab",
    "+ /app/new  0 B, revision 8",
  ]);
  expect(await cluster.operator.json("keys", "diff", "1@2", "@3")).toMatchObject({ key: "/app/b", change: "added" });
});

it("writes nothing when one of the keys has changed since the plan", async () => {
  const { spec, world, store, kv } = cluster;
  await withBackupKeys(store, {}, async (keys) => {
    const surveyed = await surveyKeys(await survey(spec, world), world, keys, { prefix: "/app" });
    await kv.put("/app/b", "of a client");
    const before = await rangeAt(kv);
    const { failure } = await applyKeys({
      spec,
      world,
      survey: surveyed,
      plan: plan(surveyed, { goal: "keys-written" }),
      command: "test",
    });
    expect(failure).toMatchObject({ code: "E_KEYS_CHANGED", message: expect.stringMatching(/^\/app\/b .* 0 of 2 /) });
    expect(await rangeAt(kv)).toEqual(before);
  });
  expect((await cluster.lease.timeToLive(0xabn)).TTL, "a lease was granted").toBe(-1n);
});

it("changes nothing in a dry run, without consent, or with both a key and a prefix", async () => {
  const before = await cluster.revision();
  const restore = async (...args: string[]) =>
    said(await cluster.operator.quorate("keys", "restore", "--prefix", ...args));
  expect(await restore("/app", "--dry-run", "--yes")).toContain("~ /app/a");
  expect(await restore("/app")).toContain("E_NOT_CONFIRMED");
  expect(await restore("/app", "/app/a", "--yes")).toContain("E_USAGE");
  expect(await restore("/outside", "--delete-extra", "--yes")).toContain("E_NO_KEY");
  expect(await cluster.revision()).toBe(before);
});

it("restores a prefix with its leases, and journals no value", async () => {
  const restore = ["keys", "restore", "--prefix", "/app", "--yes"];
  await cluster.operator.must(...restore, "--json");
  expect(await out("keys", "diff", "latest", "live")).toBe(await out("keys", "diff"));
  expect(await out("keys", "diff")).toMatch(/^\+ \/app\/new .*\n\+ \/outside .*\n$/);
  expect((await content(cluster)).slice(0, 2)).toEqual([
    ["/app/a", "top-secret", 0n],
    ["/app/b", "2", 0xabn],
  ]);
  expect((await cluster.lease.timeToLive(0xabn)).grantedTTL).toBe(900n);
  expect(await out(...restore)).toContain("Nothing to do");
  await cluster.operator.must(...restore, "--delete-extra");
  expect(await out("keys", "diff")).toMatch(/^\+ \/outside .*\n$/);
  const journals = shell("cat .quorate/trial/runs/*.jsonl").toString();
  expect(journals).toContain('"delete 1 key"');
  expect(journals).not.toContain("top-secret");
});

it("copies keys into another version with lower limits, also after a kill", async () => {
  other = await archivedCluster("3.4.23", undefined, { "max-txn-ops": "50" });
  const file = join(cluster.operator.folder, "keys.jsonl");
  expect((await cluster.operator.must("export", "keys", "--out", file)).stderr).toMatch(/Wrote [1-9]\d* keys of/);
  expect(statSync(file).mode & 0o777).toBe(0o600);
  expect((await other.operator.killedAt(1, "import", "keys", file, "--yes")).code).toBe(255);
  shell(`q export keys | q import keys --yes -f ${other.spec.file}`);
  expect(await content(other)).toEqual(await content(cluster));
  const { kvs } = await other.kv.range("\0", { rangeEnd: "\0", keysOnly: true });
  expect(new Set(kvs.map(({ modRevision }) => modRevision)).size, "keys share a revision").toBe(kvs.length);
});

it("deletes only within the exported prefix, and reports what etcd refuses", async () => {
  const file = join(cluster.operator.folder, "some.jsonl");
  writeFileSync(file, await out("export", "keys", "--prefix", "/app", "--from", "1", "--json"));
  const { stdout } = await cluster.operator.must("import", "keys", file, "--delete-extra", "--drop-leases", "--yes");
  expect(stdout).toContain("! overwrite 1 key  ");
  writeFileSync(file, JSON.stringify({ type: "key", key: "k", value: "x".repeat(3 << 20) }));
  expect(said(await cluster.operator.quorate("import", "keys", file, "--partial", "--yes"))).toContain("E_KEYS_WRITE");
  expect(await out("export", "keys", "--revision", "99999", "--json")).toContain("E_KEYS_READ");
});
