/** Two of three hosts lose their data, and an operator who is far away continues from the third. */
import { closeSync, openSync, readdirSync, readFileSync, readSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import type { LabHost } from "../../test/lab/host.ts";
import { leaderNoticedMs } from "../anchors/recovery.ts";
import type { Case } from "../cases.ts";
import { figuresOf } from "../far/figures.ts";
import type { Crossing } from "../far/link.ts";
import {
  dataFolder,
  keyCount,
  killEtcd,
  loseData,
  onSite,
  removeSite,
  withoutInitialCheck,
  type Site,
} from "../far/site.ts";
import { takeTurns, type Figure } from "../measure.ts";

interface Recovery extends Crossing {
  readonly databaseBytes: number;
  readonly neededWalBytes: number;
}

/** One login does it all. */
const stepsByHand = [
  killEtcd,
  `cp -a ${dataFolder} ${dataFolder}.copy`,
  "sed -i '/^ExecStart=/s/$/ --force-new-cluster/' /etc/systemd/system/etcd.service",
  withoutInitialCheck,
  "systemctl daemon-reload",
  "systemctl start etcd",
].join(" && ");

export const farRecover: Case = {
  name: "far-recover",
  title: "a lost quorum is recovered over a slow link",
  needsLab: true,
  followsRelease: true,
  runs: 5,
  cleanUp: removeSite,
  measure: (runs) =>
    onSite(async (site) => {
      const idle = await takeTurns<Recovery, Crossing>(
        runs,
        () => byQuorate(site, "idle"),
        () => byHand(site),
      );
      const busy: Recovery[] = [];
      while (busy.length < runs) busy.push(await byQuorate(site, "killed"));
      const what = `start of recover → first write, ${keyCount} keys ÷ a copy and --force-new-cluster in one ssh`;
      const whatBusy = "the same for a survivor that was killed during writes, and is stopped ÷ the same baseline";
      return [
        ...figuresOf("far-recover", 1.5, what, idle),
        ...sharesOf("far-recover", idle.ours),
        ...figuresOf("far-recover-busy", 2, whatBusy, { ours: busy, anchor: idle.anchor }),
        ...sharesOf("far-recover-busy", busy),
      ];
    }),
};

/** @returns the survivor */
async function loseQuorum(site: Site, survivorIs: "idle" | "killed"): Promise<LabHost> {
  const [survivor, second] = [site.lab.host("etcd-host0"), site.lab.host("etcd-host1")];
  // A member serves its status only once it has had a quorum.
  await site.reset([survivor, second]);
  if (survivorIs === "killed") await site.killDuringWrites(survivor);
  await loseData(second);
  if (survivorIs === "idle") await pause(leaderNoticedMs);
  return survivor;
}

async function byQuorate(site: Site, survivorIs: "idle" | "killed"): Promise<Recovery> {
  const survivor = await loseQuorum(site, survivorIs);
  const member = join(survivor.root, dataFolder, "member");
  const sizes = { databaseBytes: databaseBytes(member), neededWalBytes: neededWalBytes(member) };
  const recover = () => site.startQuorate("recover", "--yes", "--name", "lab");
  return { ...sizes, ...(await site.untilFirstWrite([survivor], recover)) };
}

async function byHand(site: Site): Promise<Crossing> {
  const survivor = await loseQuorum(site, "idle");
  return site.untilFirstWrite([survivor], () => site.startScript(`ssh root@${survivor.address} "${stepsByHand}"`));
}

/** The size that etcd reports, from bbolt's first page. The file is larger, since it grows in steps. */
function databaseBytes(member: string): number {
  const meta = Buffer.alloc(64);
  const file = openSync(join(member, "snap", "db"), "r");
  readSync(file, meta);
  closeSync(file);
  const [pageBytes, pages] = [meta.readUInt32LE(24), Number(meta.readBigUInt64LE(56))];
  return pageBytes * pages;
}

/**
 * The least that the written part of the newest segment costs on the link. The link cannot tell it from other bytes
 * inside ssh, so this compresses it at gzip's usual level, which is tighter than a transfer has time for.
 */
function neededWalBytes(member: string): number {
  const segments = readdirSync(join(member, "wal")).filter((name) => name.endsWith(".wal"));
  const newest = readFileSync(join(member, "wal", segments.toSorted().at(-1) ?? ""));
  let written = newest.length;
  while (written > 0 && newest[written - 1] === 0) written -= 1;
  return gzipSync(newest.subarray(0, written)).length;
}

function sharesOf(name: string, runs: readonly Recovery[]): Figure[] {
  const common = { kind: "share", anchor: [] } as const;
  return [
    {
      ...common,
      name: `${name}-total`,
      limit: Infinity,
      ours: runs.map((run) => run.bytes / run.databaseBytes),
      what: "all those bytes ÷ the size of the database",
    },
    {
      ...common,
      name: `${name}-share`,
      limit: 0.05,
      ours: runs.map((run) => Math.max(0, run.bytes - run.neededWalBytes) / run.databaseBytes),
      what: "the same, without the compressed size of the written part of the newest WAL segment",
    },
  ];
}
