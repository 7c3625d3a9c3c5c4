/** Runs one seeded workload on a real etcd. It ends with the deletion of all keys, and a compaction. */
import { execFileSync } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Dice } from "../../cases/dice.ts";
import { op, openClient } from "../../etcd-client/client.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import type { RealEtcd } from "../../support/real-etcd.ts";
import { Clients } from "./clients.ts";
import { Operator } from "./operator.ts";
import { Requests } from "./requests.ts";

export interface Workload {
  readonly clients: Clients;
  readonly isRestored: boolean;
  readonly snapshot: string;
  /** The revision that has deleted all keys. */
  readonly deletion: bigint;
}

interface Scene {
  readonly dice: Dice;
  readonly requests: Requests;
  /** Each API server has a cache of revisions, which outlasts a restore. */
  readonly caches: readonly Map<string, bigint>[];
  readonly hasAlarms: boolean;
  readonly hasUsers: boolean;
  readonly changesRights: boolean;
}

/** @param etcd one member that has not started yet */
export async function runWorkload(etcd: RealEtcd, seed: number): Promise<Workload> {
  const dice = new Dice(seed);
  const scene: Scene = {
    dice,
    requests: new Requests(dice),
    caches: [new Map(), new Map()],
    hasAlarms: dice.oneIn(2),
    hasUsers: !dice.oneIn(3),
    changesRights: dice.oneIn(2),
  };
  const isRestored = dice.oneIn(2);
  const snapshot = join(etcd.folder, "snapshot.db");
  const secret = join(etcd.folder, "jwt");
  writeFileSync(secret, "a secret of this test");
  const flags = dice.oneIn(3) ? [`--auth-token=jwt,priv-key=${secret},sign-method=HS256,ttl=1h`] : [];
  let clients = await start(etcd, flags, scene);
  await play(clients, { ...scene, hasUsers: false }, 10);
  const addsUsersEarly = !isRestored || dice.oneIn(2);
  if (scene.hasUsers && addsUsersEarly) await new Operator(clients, dice, scene.requests).addUsers();
  if (isRestored) {
    await save(clients, snapshot);
    const canBump = !etcd.version.startsWith("3.4.");
    if (canBump) await play(clients, { ...scene, hasUsers: false }, 10);
    await clients.close();
    await restore(etcd, snapshot, canBump);
    clients = await start(etcd, flags, scene);
    if (scene.hasUsers && addsUsersEarly) clients.causes.authentication = 1n;
    await play(clients, { ...scene, hasUsers: false }, 5);
  }
  if (scene.hasUsers && !addsUsersEarly) await new Operator(clients, dice, scene.requests).addUsers();
  await play(clients, scene, 70);
  const { kv, lease } = clients.etcd;
  await clients.caughtUp();
  const { header } = await clients.asRoot((call) => kv.deleteRange("/", { rangeEnd: "0" }, call));
  await clients.caughtUp();
  await clients.asRoot((call) => kv.compact(scene.requests.revision, { physical: true }, call));
  await save(clients, snapshot);
  // etcd writes the commit index to its WAL with the next entry.
  await clients.asRoot((call) => lease.grant(3_600n, 0n, call));
  await clients.close();
  return { clients, isRestored, snapshot, deletion: header!.revision };
}

async function play(clients: Clients, scene: Scene, rounds: number): Promise<void> {
  const { dice, requests, caches, hasAlarms, hasUsers } = scene;
  const changesRights = hasUsers && scene.changesRights;
  const operator = new Operator(clients, dice, requests);
  const user = (): string => (hasUsers ? dice.oneOf("root", "app", "app", "app", "other", "guest", "") : "root");
  const object = (): string => `/registry/pods/a/${dice.oneIn(4) ? 0 : dice.below(20)}`;
  const actions: readonly (() => Promise<void>)[] = [
    () => clients.send(user(), requests.write()),
    () => clients.send(user(), requests.write(dice.oneIn(10) ? object() : requests.key())),
    () => clients.send(user(), op.txn(requests.transaction())),
    () => (dice.oneIn(2) ? clients.race(user(), requests.key()) : clients.race("root", object())),
    () => clients.asApiServer(object(), dice.oneOf(...caches)),
    () => clients.asApiServer(object(), dice.oneOf(...caches)),
  ];
  for (let round = 0; round < rounds; round += 1) {
    if (dice.oneIn(2)) await operator.disarm(1);
    if (hasAlarms && dice.oneIn(clients.causes.alarm === undefined ? 20 : 5)) await operator.raiseAlarm();
    if (dice.oneIn(4)) await operator.changeLeases(user());
    if (changesRights && dice.oneIn(50)) await operator.setAuthentication(dice.oneIn(2));
    if (dice.oneIn(40)) await clients.as("root", (call) => clients.etcd.kv.compact(requests.revision, {}, call));
    const change = changesRights && dice.oneIn(10) ? [operator.changeRights()] : [];
    await Promise.all([...change, ...Array.from({ length: 6 }, () => dice.oneOf(...actions)())]);
  }
  await operator.disarm();
}

async function start(etcd: RealEtcd, flags: readonly string[], { dice, requests }: Scene): Promise<Clients> {
  const member = etcd.members[0]!;
  member.start(["--bcrypt-cost=4", "--heartbeat-interval=10", "--election-timeout=100", "--unsafe-no-fsync", ...flags]);
  await etcd.ready();
  const clients = new Clients(member.clientUrl, dice, requests);
  const user = { name: "root", password: async (): Promise<string> => "root" };
  await clients.watch(openClient(member.clientUrl, { tls: async () => undefined, user, deadline: 60_000 }));
  return clients;
}

const save = (clients: Clients, path: string): Promise<void> =>
  clients.asRoot((call) => writeFile(path, clients.etcd.maintenance.snapshot(call)));

async function restore(etcd: RealEtcd, snapshot: string, canBump: boolean): Promise<void> {
  const member = etcd.members[0]!;
  await member.kill();
  rmSync(member.dataDir, { recursive: true });
  const flags = [
    `--data-dir=${member.dataDir}`,
    `--name=${member.name}`,
    `--initial-cluster=${member.name}=${member.peerUrl}`,
    `--initial-advertise-peer-urls=${member.peerUrl}`,
    ...(canBump ? ["--bump-revision=1000", "--mark-compacted"] : []),
  ];
  const program = join(etcdFolder(etcd.version), canBump ? "etcdutl" : "etcdctl");
  execFileSync(program, ["snapshot", "restore", snapshot, ...flags], { stdio: "pipe" });
}
