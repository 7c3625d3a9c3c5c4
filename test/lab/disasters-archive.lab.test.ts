import { once } from "node:events";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { afterAll, expect, onTestFinished } from "vitest";
import type { ArchiveEvent } from "../../src/index.ts";
import { disastersOf } from "../disasters/disaster.ts";
import { pids } from "../disasters/restoring.ts";
import type { Cluster } from "../harness/cluster.ts";
import type { OwnUnits } from "../harness/drivers/own-units.ts";
import { smallDisk } from "../support/small-disk.ts";
import { until } from "./execute.ts";
import { said } from "../support/ended.ts";

const diskBytes = 32 << 20;
const disk = await smallDisk(diskBytes);
afterAll(() => disk.unmount());
let vault = "";
const disaster = disastersOf(() => ({ more: `backup: { to: [${(vault = join(disk.path, `${Date.now()}`))}] }` }));

/** Starts `quorate archive`, and waits until it has caught up. */
async function writerOf({ place: { operator, clients } }: Cluster<OwnUnits>) {
  const child = operator.start(["archive", "--json", "--interval", "0.3"]);
  const [events, ended] = [[] as ArchiveEvent[], once(child, "close")];
  if (child.stdout) createInterface(child.stdout).on("line", (line) => events.push(JSON.parse(line) as ArchiveEvent));
  onTestFinished(() => void child.kill("SIGKILL"));
  /** @returns the revision of a new write, once it is archived */
  const archived = async (): Promise<number> => {
    const revision = await clients.write();
    const isThere = (): boolean => events.some((one) => one.type === "archive-lag" && Number(one.revision) >= revision);
    await until("the archive", 120_000, isThere).catch(() => expect.fail(JSON.stringify(events.slice(-9))));
    return revision;
  };
  const end = async (signal: NodeJS.Signals = "SIGTERM"): Promise<void> => {
    child.kill(signal);
    expect((await ended)[0]).toBe(signal === "SIGTERM" ? 0 : null);
  };
  await archived();
  return { events, archived, end, has: (text: string) => JSON.stringify(events).includes(text) };
}

async function etcdctlOf({ place: { operator } }: Cluster<OwnUnits>) {
  const run = await operator.exportedEtcdctl();
  return async (...args: string[]): Promise<string> => {
    const ended = await run([...args, "--command-timeout=30s"]);
    expect(ended.code, said(ended)).toBe(0);
    return ended.stdout;
  };
}

async function loseAndRestore(cluster: Cluster<OwnUnits>, revision: number): Promise<void> {
  await cluster.place.wipe();
  await cluster.must("restore", "--revision", `${revision}`, "--yes");
  await cluster.place.clients.expectKept(revision);
}

disaster(
  "The leader and each other member lose power in turn under the archive",
  "the writer continues at another member without a new backup; a restore to a revision after that has exactly its writes",
  async (cluster, place) => {
    const writer = await writerOf(cluster);
    writer.events.length = 0;
    for (const host of place.lab.hosts) {
      await host.powerLoss();
      await writer.archived();
      await host.boot();
      await until("health", 90_000, async () => (await place.operator.quorate(["health"])).code === 0);
    }
    const revision = await writer.archived();
    expect([writer.has("E_ARCHIVE_WATCH"), writer.has("archive-snapshot")]).toEqual([true, false]);
    await writer.end();
    await loseAndRestore(cluster, revision);
  },
);

disaster(
  "Two archive writers overlap, both are killed, and a third takes over",
  "each revision is replayed once, and none is missing",
  async (cluster, place) => {
    for (const writer of [await writerOf(cluster), await writerOf(cluster)]) await writer.end("SIGKILL");
    const revision = await place.clients.write();
    expect((await cluster.must("archive", "--once")).stdout).toContain("epoch 3");
    await loseAndRestore(cluster, revision);
  },
);

disaster(
  "Compaction overtakes the archive",
  "the writer takes a new backup; a revision in the gap is refused, and a later one is restored",
  async (cluster, place) => {
    const etcdctl = await etcdctlOf(cluster);
    await cluster.must("archive", "--once");
    const lost = await place.clients.write();
    await etcdctl("compact", `${await place.clients.write()}`);
    const writer = await writerOf(cluster);
    expect(writer.has("compacted")).toBe(true);
    const revision = await writer.archived();
    await writer.end();
    await cluster.fails("E_NOT_ARCHIVED", "restore", "--revision", `${lost}`, "--yes");
    await loseAndRestore(cluster, revision);
  },
);

disaster(
  "The disk is full during the archive",
  "the writer reports it, and catches up once there is space; the writes of that time are restored",
  async (cluster) => {
    const writer = await writerOf(cluster);
    const filler = join(disk.path, "filler");
    expect(() => writeFileSync(filler, Buffer.alloc(diskBytes))).toThrow("ENOSPC");
    await until("the report", 90_000, () => writer.has("E_VAULT"));
    await cluster.fails("E_VAULT", "archive", "--once");
    rmSync(filler);
    const revision = await writer.archived();
    await writer.end();
    await loseAndRestore(cluster, revision);
  },
);

disaster(
  "Leases of the backup expire before the replay ends",
  "no write is skipped; keys have their versions and leases, and the expired key is gone",
  async (cluster) => {
    const etcdctl = await etcdctlOf(cluster);
    const lease = async (ttl: string): Promise<string> => (await etcdctl("lease", "grant", ttl)).split(" ")[1] ?? "";
    const short = await lease("10");
    await etcdctl("put", "/leased/short", "", "--lease", short);
    const starting = writerOf(cluster);
    while ((await Promise.race([starting, setTimeout(500)])) === undefined)
      await etcdctl("lease", "keep-alive", "--once", short);
    const [writer, long] = [await starting, await lease("3600")];
    expect((await cluster.must("keys", "ls", "--from", "latest", "/leased")).stdout).toContain("/leased/short");
    for (const value of ["1", "2"]) await etcdctl("put", "/leased/long", value, "--lease", long);
    await until("the lease to expire", 90_000, async () => (await etcdctl("get", "/leased/short")) === "");
    const leased = async () => (await etcdctl("get", "--prefix", "/leased", "-w", "json")).replace(/^.*"kvs"/, "");
    const [before, revision] = [await leased(), await writer.archived()];
    await writer.end();
    await loseAndRestore(cluster, revision);
    expect(await leased()).toBe(before);
    expect(await etcdctl("lease", "timetolive", long)).toContain("TTL(3600s)");
  },
);

/** Spoils two segments in the middle of the newest chain. A restore must refuse before it stops any member. */
async function refuses(
  cluster: Cluster<OwnUnits>,
  code: string,
  ending: string,
  spoil: (one: string, next: string) => void,
) {
  const writer = await writerOf(cluster);
  const chain = join(vault, "archive", readdirSync(join(vault, "archive")).sort().at(-1) ?? "");
  for (let more = 0; more < 3; more += 1) await writer.archived();
  await writer.end();
  const [one = "", next = ""] = readdirSync(chain)
    .filter((name) => name.endsWith(ending))
    .sort()
    .slice(-3)
    .map((name) => join(chain, name));
  const [before, originals] = [await pids(cluster), [one, next].map((path) => [path, readFileSync(path)] as const)];
  spoil(one, next);
  const { stderr } = await cluster.fails(code, "restore", "--revision", "latest", "--yes");
  await cluster.must("archive", "verify", "--revision", /--revision (\d+)/.exec(stderr)?.[1] ?? "");
  expect(await pids(cluster)).toEqual(before);
  await cluster.place.clients.expectKept();
  for (const [path, bytes] of originals) writeFileSync(path, bytes);
}

disaster("A segment is missing", "the restore is refused, and names the last revision that restores", (cluster) =>
  refuses(cluster, "E_NOT_ARCHIVED", ".jsonl", (one) => rmSync(one)),
);

disaster("Two segments are re-ordered", "the restore is refused, since a signature covers the name", (cluster) =>
  refuses(cluster, "E_ARCHIVE_BROKEN", ".jsonl", (one, next) => {
    const bytes = readFileSync(one);
    writeFileSync(one, readFileSync(next));
    writeFileSync(next, bytes);
  }),
);

disaster("A bit of a segment is flipped", "the restore is refused before any member stops", (cluster) =>
  refuses(cluster, "E_ARCHIVE_BROKEN", ".gz", (one) =>
    writeFileSync(
      one,
      readFileSync(one).map((byte, at) => byte ^ Number(at === 5)),
    ),
  ),
);

disaster(
  "A prefix is deleted by mistake",
  "`keys restore --time` puts it back; no member restarts, and no other write is lost",
  async (cluster, place) => {
    const etcdctl = await etcdctlOf(cluster);
    const [writer, before] = [await writerOf(cluster), await pids(cluster)];
    await etcdctl("put", "/app/setting", "precious");
    await writer.archived();
    const time = new Date().toISOString();
    await etcdctl("del", "--prefix", "/app");
    await writer.archived();
    await cluster.must("keys", "restore", "--prefix", "/app", "--time", time, "--yes");
    expect(await etcdctl("get", "--prefix", "/app")).toBe("/app/setting\nprecious\n");
    expect(await pids(cluster)).toEqual(before);
    await place.clients.expectKept();
  },
);
