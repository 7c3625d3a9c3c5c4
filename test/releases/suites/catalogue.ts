/** Pins, copies, predecessors and the notes of start scripts: each release from dccb3b4 on writes them. */
import { execFile } from "node:child_process";
import { renameSync, rmSync } from "node:fs";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { openLedger } from "../../../src/adapters/records/folder-ledger.ts";
import type { NotesByMember } from "../../../src/cluster-file/start-script.ts";
import { Desk, endpointOf } from "../../backup/desk.ts";
import { testFolder } from "../../backup/stores.ts";
import { realEtcd, type RealEtcd } from "../../support/real-etcd.ts";
import { quickMain } from "../bundle-release.ts";
import { importBuilt, type Release } from "../releases.ts";

const version = "3.5.30";

async function etcdWith(value: string): Promise<RealEtcd> {
  const etcd = await realEtcd({ version, tls: false });
  onTestFinished(() => etcd.remove());
  await etcd.etcdctl("put", "/a", value);
  return etcd;
}

function deskFor(etcd: RealEtcd, backup: object): Desk {
  const desk = new Desk(version);
  desk.write("cluster.yaml", { endpoints: [endpointOf(etcd)], backup: { to: ["./vault"], verify: false, ...backup } });
  return desk;
}

const numbersIn = (desk: Desk): number[] => desk.stored().map((name) => Number.parseInt(name, 10));

const runnerOf =
  (folder: string) =>
  async ({ folder: cwd, env }: Desk, ...args: readonly string[]): Promise<string> =>
    (await promisify(execFile)(process.execPath, [quickMain(folder), ...args], { cwd, env })).stdout;

/** Each release from f9c5b45 on marks its extra backups. */
export function extraBackupsOf({ folder }: Release): void {
  const released = runnerOf(folder);

  it("its extra backup is known as one, and displaces no scheduled backup when today's build prunes", async () => {
    const etcd = await etcdWith("good");
    const desk = deskFor(etcd, { every: "1d", keep: { last: 1 } });
    await released(desk, "backup", "--if-due");
    await etcd.etcdctl("put", "/a", "spoilt");
    await released(desk, "backup");
    await desk.ends(0, "backup", "prune");
    expect(numbersIn(desk)).toEqual([1, 2]);
    const { backups } = await desk.json<{ backups: { name: string; extra?: boolean }[] }>(0, "backups");
    expect(backups.filter(({ extra }) => extra).map(({ name }) => name)).toEqual(desk.stored().slice(1));
    expect(await desk.ends(0, "keys", "get", "/a", "--from", "latest")).toContain("spoilt");
  });
}

export function catalogueOf({ folder }: Release): void {
  const released = runnerOf(folder);

  it("its pin keeps and names a backup, and one that it has ended does not", async () => {
    const etcd = await etcdWith("pinned");
    const desk = deskFor(etcd, { keep: { last: 1 } });
    await released(desk, "backup", "--pin", "kept");
    await etcd.etcdctl("put", "/a", "later");
    await released(desk, "backup");
    await released(desk, "backup", "pin", "2", "ended");
    await released(desk, "backup", "unpin", "ended");
    await desk.ends(0, "backup");
    expect(numbersIn(desk)).toEqual([1, 3]);
    expect(await desk.ends(0, "keys", "get", "/a", "--from", "kept")).toContain("pinned");
  });

  it("its copy lacks nothing, and has the pin and the archive without the first location", async () => {
    const etcd = await etcdWith("in the backup");
    const desk = deskFor(etcd, {});
    await released(desk, "backup", "--pin", "kept");
    await etcd.etcdctl("put", "/a", "written afterwards");
    await released(desk, "archive", "--once");
    await released(desk, "backup", "copy", "--to", "./offsite");
    expect(await desk.json(0, "backup", "copy", "--to", "./offsite")).toMatchObject({ copied: [], problems: [] });
    rmSync(desk.at("vault"), { recursive: true });
    await desk.ends(0, "backup", "verify", "kept", "--vault", "./offsite");
    const source = ["--from", "kept", "--revision", "latest", "--vault", "./offsite"];
    expect(await desk.ends(0, "keys", "get", "/a", ...source)).toContain("written afterwards");
  });

  it("its scheduled backup stays beside today's extra one, which it can read", async () => {
    const etcd = await etcdWith("good");
    const desk = deskFor(etcd, { every: "1d", keep: { last: 1 } });
    await released(desk, "backup", "--if-due");
    await etcd.etcdctl("put", "/a", "spoilt");
    await desk.ends(0, "backup");
    expect(numbersIn(desk)).toEqual([1, 2]);
    expect(await released(desk, "keys", "get", "/a", "--from", "latest")).toBe("spoilt");
  });

  it("a cluster that it has restored finds its predecessor's backups up to that restore", async () => {
    const source = await etcdWith("of the source");
    const target = await etcdWith("of the target");
    const desk = new Desk(version);
    const member = target.members[0]!;
    const atSource = ["--endpoints", endpointOf(source)];
    await released(desk, "backup", ...atSource);
    await released(desk, "restore", "--to-dir", "out", "--initial-cluster", `m1=${member.peerUrl}`, ...atSource);
    await member.kill();
    rmSync(member.dataDir, { recursive: true });
    renameSync(desk.at("out/m1"), member.dataDir);
    member.start();
    await target.ready();
    await source.etcdctl("put", "/a", "later");
    await released(desk, "backup", "--no-verify", ...atSource);
    const read = ["keys", "get", "/a", "--from", "latest", "--endpoints", endpointOf(target)];
    expect(await desk.ends(0, ...read)).toContain("of the source");
  });

  it("its notes.json is read whole", async () => {
    const records = testFolder();
    const notes: NotesByMember = {
      a: [
        { path: "/data/member_id", holds: "member-id" },
        { path: "/data/cluster_id", holds: "cluster-id", isDecimal: true },
      ],
      b: [{ path: "/data/started", holds: "nothing" }],
    };
    const built = await importBuilt<{ openLedger: typeof openLedger }>(folder, "adapters/records/folder-ledger.js");
    await built.openLedger(records).recordScriptNotes(notes);
    expect(await openLedger(records).scriptNotes()).toEqual(notes);
  });
}
