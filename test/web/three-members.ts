/** A healthy cluster of three, as the monitor would know it. */
import type { MemberDisk } from "../../src/engine/observe/member-disk.ts";
import type { BackupRow, ClusterState, MemberState, Speed } from "../../src/serve/web/protocol.ts";
import { unobserved } from "./site.ts";

export const mebibyte = 2 ** 20;

export const roomy: MemberDisk = {
  holds: "data",
  mount: "/",
  freeBytes: 8192 * mebibyte,
  wantedBytes: 512 * mebibyte,
  state: "enough",
};

export const memberOf = (name: string, changes: Partial<MemberState> & Speed = {}): MemberState & Speed => ({
  name,
  url: `https://${name}:2379`,
  role: name === "a" ? "leader" : "follower",
  desired: true,
  voter: true,
  healthy: true,
  follows: "a",
  dbBytes: 100 * mebibyte,
  dbInUseBytes: 50 * mebibyte,
  quotaBytes: 1000 * mebibyte,
  fsyncMs: 4,
  host: { reachable: true, diskFreeBytes: roomy.freeBytes, disks: [roomy] },
  ...changes,
});

export const silentMember = (name: string): MemberState => ({
  name,
  url: `https://${name}:2379`,
  role: "silent",
  desired: true,
  voter: true,
  healthy: false,
});

const fresh = { at: Date.now(), everyMs: 5_000, stale: false };

const backup: BackupRow = {
  name: "b1",
  at: Date.now() - 2.5 * 3_600_000,
  bytes: mebibyte,
  revision: "7",
  vaults: ["/srv/backups"],
  proof: "proven",
};

export const threeMembers: ClusterState = {
  ...unobserved,
  health: "healthy",
  leader: "a",
  quorum: { voters: 3, needed: 2, answering: 3, live: 3, spare: 1 },
  members: ["a", "b", "c"].map((name) => memberOf(name)),
  alarms: [],
  observed: { api: fresh, hosts: fresh, hashes: fresh, backups: fresh },
  backups: {
    everyMs: 6 * 3_600_000,
    overdue: false,
    latest: backup,
    latestProven: backup,
    list: [backup],
    vaults: [{ name: "/srv/backups" }],
  },
};
