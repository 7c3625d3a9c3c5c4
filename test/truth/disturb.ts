/** Applies disturbances, as an operator, a script or a failing machine could. */
import { mkdirSync, rmSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { damages } from "../harness/damage.ts";
import { nameOf, type Disturbance, type Of, type Primitive } from "./case.ts";
import { moveToDisk, unmount } from "./disks.ts";
import { put } from "./gateway.ts";
import { untilServing } from "./prepare.ts";
import { whileStopped, type Subject } from "./subject.ts";
import { transact } from "./transactions.ts";
import { flipValue } from "./wrong-value.ts";

/** Applies the kinds that only one place has. @param number of the disturbance in its case, from 0 */
export type OfPlace = (one: Primitive, number: number) => Promise<void>;

/** Longer than an election. */
const settleMs = 2_500;

export async function disturbAll(site: Subject, all: readonly Disturbance[], ofPlace: OfPlace): Promise<void> {
  for (const member of all.flatMap((one) => (one.kind === "unmount" ? one.members : []))) {
    await moveToDisk(site, member);
    await untilServing(site);
    await site.quorate("up", "--yes");
  }
  for (const [number, one] of all.entries()) {
    site.note(`disturbance: ${JSON.stringify(one)}`);
    await apply(site, one, () => ofPlace(one, number));
    await sleep(settleMs);
    if (one.writes) await offerKeys(site, number);
  }
}

async function offerKeys(site: Subject, number: number): Promise<void> {
  await Promise.all(
    site.members.map(async (member) => {
      const key = `/kept/${number}-${nameOf(member)}`;
      if (await put(site, site.listensAt(member), [key], "later")) site.acknowledgedLater.push(key);
    }),
  );
  // A kill right after a write would leave it to chance whether the database has it.
  await sleep(300);
}

async function apply(site: Subject, one: Primitive, otherwise: () => Promise<void>): Promise<void> {
  switch (one.kind) {
    case "kill":
      return site.kill(one.members);
    case "restart":
      return whileStopped(site, one.members, true, () => undefined);
    case "damage":
      return whileStopped(site, one.members, one.starts, () => damage(site, one));
    case "restore":
      return whileStopped(site, one.members, true, () => restore(site, one));
    case "unmount":
      return whileStopped(site, one.members, one.starts, () => unmount(site, one.members[0]!));
    case "flip":
      return flipValue(site, one.of);
    case "transact":
      return transact(site, one.members[0]!, one.transaction);
    default:
      return otherwise();
  }
}

function damage(site: Subject, one: Of<"damage">): void {
  for (const member of one.members) {
    try {
      damages[one.damage]({ member: site.dataOf(member, "member"), olderDatabase: site.at(`older-${member}.db`) });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
      site.note(`${nameOf(member)} has lost that file already`);
    }
  }
}

async function restore(site: Subject, one: Of<"restore">): Promise<void> {
  for (const [index, member] of one.members.entries()) {
    const snapshot = site.at(`snapshot-${(one.snapshot + (one.each ? index : 0)) % 3}.db`);
    const peers = one.peers === "all" ? site.members : [member];
    const identity = [
      `--name=${nameOf(member)}`,
      `--initial-cluster=${peers.map((peer) => site.peerOf(peer)).join()}`,
      `--initial-advertise-peer-urls=${site.peerUrl(member)}`,
      "--initial-cluster-token=trial",
    ];
    const flags = [`--data-dir=${site.at("tmp", "restored")}`, ...(one.peers === "default" ? [] : identity)];
    await site.must(site.program("etcdutl"), ["snapshot", "restore", snapshot, ...flags]);
    // The directory itself may be a mount point.
    rmSync(site.dataOf(member, "member"), { recursive: true, force: true });
    mkdirSync(site.dataOf(member), { recursive: true, mode: 0o700 });
    await site.must("mv", [site.at("tmp", "restored", "member"), site.dataOf(member, "member")]);
    rmSync(site.at("tmp", "restored"), { recursive: true });
  }
}
