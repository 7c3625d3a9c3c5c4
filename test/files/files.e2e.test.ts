/** Files that a real etcd has written, judged by etcd and etcdctl. */
import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { demandDescribed } from "../cli/output.ts";
import { op, openClient } from "../etcd-client/client.ts";
import { etcdFolder, minorVersions } from "../support/etcd-binaries.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";

const quick = ["--heartbeat-interval=50", "--election-timeout=500"];

async function ask(etcd: RealEtcd, ...args: string[]) {
  const { code, stdout, stderr } = await etcd.etcdctl(...args, "-w", "json");
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}

describe.each(minorVersions)("a snapshot of etcd %s", (version) => {
  let source: RealEtcd;
  let endpoints: string;
  let saved: { header: { revision: number }; kvs: unknown[] };

  async function run(line: string, code = 0): Promise<Said> {
    const env = { XDG_STATE_HOME: source.folder, PATH: etcdFolder(version) };
    const said = await quorate(line.split(" "), { cwd: source.folder, env });
    expect(said.code, said.out + said.err).toBe(code);
    if (line.includes("--json")) demandDescribed(line.split(" "), said.out);
    return said;
  }
  const json = async (line: string) => JSON.parse((await run(`${line} --json`)).out);

  beforeAll(async () => {
    source = await realEtcd({ version, tls: false, args: quick });
    endpoints = `--endpoints ${source.members[0]!.clientUrl}`;
    const client = openClient(source.members[0]!.clientUrl, { tls: async () => undefined });
    const { ID: lease } = await client.lease.grant(3_600n);
    for (const kind of ["pods", "events", "pods"])
      await client.kv.txn({
        success: Array.from({ length: 100 }, (_, n) => op.put(`/r/${kind}/${n}`, "v".repeat(9 * n))),
      });
    await client.kv.compact(3n, { physical: true });
    await client.kv.put("/r/big", Buffer.alloc(1 << 20), { lease });
    for (const value of ["1", "2", "3", "4"]) await client.kv.put("/app/hot", value);
    await client.kv.deleteRange("/r/events/7");
    await client.close();
    saved = await ask(source, "get", "", "--prefix");
    expect((await source.etcdctl("snapshot", "save", join(source.folder, "s.db"))).code).toBe(0);
  });
  afterAll(() => source.remove());

  test("has the sizes and keys of the running cluster, and its history", async () => {
    const ofFile = await json("du --snapshot s.db");
    const living = await json(`du ${endpoints}`);
    const present = ({ key, keys, bytes, writes }: Record<string, unknown>) => ({ key, keys, bytes, writes });
    expect(ofFile.total).toMatchObject({ keys: saved.kvs.length, revisions: 306 });
    expect(living.total).toEqual({ ...ofFile.total, revisions: null, storedBytes: null });
    expect(living.largest.map(present)).toEqual(ofFile.largest.map(present));
    expect([ofFile.mostRewritten[0].key, living.mostRewritten[0].key]).toEqual(["/app/hot", "/app/hot"]);
    const entries = async (from: string) => (await run(`export keys ${from}`)).out.split("\n").slice(1);
    expect(await entries("--snapshot s.db")).toEqual(await entries(endpoints));
  });

  test("is proven by a throw-away etcd, with the HashKV of its source", async () => {
    const [{ HashKV }] = await ask(source, "endpoint", "hashkv");
    const verified = await json("backup verify --snapshot s.db");
    expect(verified).toMatchObject({ hashKv: HashKV.hash, keys: saved.kvs.length, version });
  });

  test("is read and restored alike from a backup", async () => {
    await run(`backup --vault vault ${endpoints}`);
    const { source: _, ...usage } = await json("du --snapshot s.db");
    expect(await json(`du --vault vault ${endpoints}`)).toMatchObject(usage);
    expect((await run(`keys get /app/hot --revision 7 --vault vault ${endpoints}`)).out).toBe("2");
    await run(`restore --vault vault --to-dir one --initial-cluster a=http://a.invalid:1 ${endpoints}`);
    await run("keys diff s.db one/a");
  });

  test(
    "becomes data folders on which three members serve the keys at a higher revision",
    { tags: ["promise/new-directories"] },
    async () => {
      const etcd = await realEtcd({ version, size: 3, tls: false, start: false, args: quick });
      onTestFinished(() => etcd.remove());
      const members = etcd.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(",");
      const restored = await json(`restore --snapshot s.db --to-dir new --initial-cluster ${members}`);
      for (const member of etcd.members) {
        rmSync(member.dataDir, { recursive: true, force: true });
        renameSync(join(source.folder, "new", member.name), member.dataDir);
        member.start();
      }
      await etcd.ready();
      const found = await ask(etcd, "get", "", "--prefix");
      expect(found.kvs).toEqual(saved.kvs);
      expect(String(found.header.revision)).toBe(restored.bumpedTo);
      expect(found.header.revision).toBeGreaterThan(saved.header.revision + 1e9 - 1);
      expect((await etcd.etcdctl("get", "/app/hot", `--rev=${saved.header.revision}`)).stderr).toContain("compacted");
      const listed = (await etcd.etcdctl("member", "list")).stdout.trim().split("\n");
      expect(listed.map((line) => line.split(", ")[0] ?? "").sort()).toEqual(
        restored.members.map(({ id }: { id: string }) => id).sort(),
      );
      await ask(etcd, "put", "/after", "1");
      await etcd.members[0]!.kill();
      etcd.members[0]!.start();
      await etcd.ready();
      const again = await ask(etcd, `--endpoints=${etcd.members[0]!.clientUrl}`, "get", "/after");
      expect(again.kvs[0].mod_revision).toBe(found.header.revision + 1);
    },
  );

  test("gives chosen keys back to the running cluster", async () => {
    await ask(source, "del", "/r/pods/1", "--prefix");
    await ask(source, "put", "/app/hot", "later");
    expect((await run(`keys diff s.db ${endpoints}`, 2)).out.trim().split("\n")).toHaveLength(12);
    await run(`keys restore --snapshot s.db --prefix /r/pods/ --yes ${endpoints}`);
    expect((await ask(source, "get", "/r/pods/", "--prefix")).count).toBe(100);
    expect((await run(`keys diff s.db ${endpoints}`, 2)).out).toMatch(/^~ \/app\/hot .*\n$/);
  });
});
