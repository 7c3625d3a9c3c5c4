/**
 * etcd processes that quorate did not build, reached with endpoints and files alone, and judged by etcd's tools.
 * @module-tag promise/endpoints
 */
import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { connectionTo } from "../../src/cluster-file/connection-to.ts";
import type { Connection } from "../../src/cluster-file/connection.ts";
import { withBackupKeys } from "../../src/data/archive/replayed.ts";
import { fetchSnapshot, readContext } from "../../src/data/backup/fetch.ts";
import type { KeySet } from "../../src/data/keys/key-set.ts";
import { observeApi } from "../../src/jobs/watch/api.ts";
import { runArchive } from "../../src/jobs/archive/archive.ts";
import { takeBackup } from "../../src/jobs/backup/take-backup.ts";
import { hashCheck, health } from "../../src/jobs/connect/ask-health.ts";
import { clusterKeys } from "../../src/jobs/connect/cluster-keys.ts";
import { compareKeys } from "../../src/jobs/keys/compare-keys.ts";
import { openBackups } from "../../src/world/open-backups.ts";
import { openClusterApi } from "../../src/world/open.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";

const version = "3.5.30";

const endpointsOf = ({ members }: RealEtcd): string[] => members.map(({ clientUrl }) => new URL(clientUrl).host);

const loginOf = ({ authority, client }: RealEtcd) => ({
  ca: authority?.caFile,
  cert: client?.certFile,
  key: client?.keyFile,
});

/** The members' API, and a new vault with a new signing key. */
async function openWithVault(etcd: RealEtcd, connection: Connection) {
  const folder = mkdtempSync(join(etcd.folder, "operator-"));
  const signingKey = join(folder, "signing.pem");
  writeFileSync(signingKey, generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" }));
  const api = await openClusterApi(connection);
  const vaults = openBackups({ from: [join(folder, "vault")], signingKey });
  onTestFinished(async () => {
    await vaults.close();
    await api.close();
  });
  return { ...api, ...vaults, folder };
}

async function etcdctl(etcd: RealEtcd, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await etcd.etcdctl(...args);
  expect(code, stderr).toBe(0);
  return stdout;
}

/** In the form of `etcdctl get`. */
async function textOf(keys: KeySet): Promise<string> {
  let text = "";
  for await (const { key, value } of keys.list("/")) text += `${Buffer.from(key)}\n${Buffer.from(value)}\n`;
  return text;
}

describe.each([
  { title: "one member without TLS", size: 1, tls: false },
  { title: "three members with mutual TLS", size: 3, tls: true },
])("$title", ({ size, tls }) => {
  let etcd: RealEtcd;
  let connection: Connection;
  beforeAll(async () => {
    etcd = await realEtcd({ version, size, tls });
    connection = connectionTo({ endpoints: endpointsOf(etcd), ...loginOf(etcd) });
    await etcdctl(etcd, "put", "/a", "1");
    await etcdctl(etcd, "put", "/b", "2");
  });
  afterAll(() => etcd.remove());

  /** One row per endpoint: its URL, the member's ID, and in the fifth column whether it leads. */
  const statusRows = async (): Promise<string[][]> =>
    (await etcdctl(etcd, "endpoint", "status"))
      .trim()
      .split("\n")
      .map((line) => line.split(", "));

  it("health names the leader that etcdctl names", async () => {
    const found = await health(connection, await openWithVault(etcd, connection));
    const [leaderUrl = ""] = (await statusRows()).find((row) => row[4] === "true") ?? [];
    expect(found).toMatchObject({ healthy: true, leader: new URL(leaderUrl).host });
  });

  it("hashCheck has the hashes of etcdctl", async () => {
    const { verdict, members, revision } = await hashCheck(connection, await openWithVault(etcd, connection));
    const printed = await etcdctl(etcd, "endpoint", "hashkv", `--rev=${revision}`, "-w", "json");
    const hashes = (JSON.parse(printed) as { HashKV: { hash: number } }[]).map(({ HashKV }) => HashKV.hash);
    expect(verdict).toBe("equal");
    expect(members.map(({ hash }) => hash)).toEqual(hashes);
  });

  it("the observation matches each endpoint with its entry of the member list", async () => {
    const state = await observeApi(connection, await openWithVault(etcd, connection));
    expect(state).toMatchObject({ health: "healthy", quorum: { voters: size, live: size } });
    expect(state.members.map(({ url, memberId }) => [url, memberId])).toEqual(
      (await statusRows()).map((row) => row.slice(0, 2)),
    );
  });

  it("the cluster has the keys that etcdctl gets", async () => {
    const keys = await clusterKeys(connection, await openWithVault(etcd, connection));
    expect(await textOf(keys)).toBe(await etcdctl(etcd, "get", "--prefix", "/"));
  });

  it("etcdutl restores a backup, which has the cluster's revision and no cluster file", async () => {
    const world = await openWithVault(etcd, connection);
    const { backup } = await takeBackup(connection, world, { verify: false });
    const file = join(world.folder, "snapshot.db");
    await fetchSnapshot(await world.backups(), backup, file);
    const etcdutl = (...args: string[]): string =>
      execFileSync(join(etcdFolder(version), "etcdutl"), args, { encoding: "utf8", stdio: "pipe" });
    etcdutl("snapshot", "restore", file, `--data-dir=${join(world.folder, "restored")}`);
    const { header } = JSON.parse(await etcdctl(etcd, "get", "/a", "-w", "json"));
    expect(JSON.parse(etcdutl("snapshot", "status", file, "-w", "json")).revision).toBe(header.revision);
    expect(etcd.members.map(({ name }) => name)).toContain(backup.manifest.member);
    const { clusterFile, certificates } = await readContext(await world.backups(), backup);
    expect(clusterFile).toBe("");
    expect(certificates["ca.pem"]).toBe(etcd.authority?.ca);
  });

  it("the archive has the changes after a backup, and a comparison finds them", async () => {
    const world = await openWithVault(etcd, connection);
    const { backup } = await takeBackup(connection, world, { verify: false });
    await etcdctl(etcd, "put", "/a", "changed");
    await etcdctl(etcd, "del", "/b");
    await runArchive(connection, world, { once: true, intervalMs: 50 });
    const store = await world.backups();
    expect(await withBackupKeys(store, { revision: "latest" }, textOf)).toBe(
      await etcdctl(etcd, "get", "--prefix", "/"),
    );
    const { summary } = await withBackupKeys(store, { name: backup.name }, (keys) =>
      compareKeys(connection, world, keys),
    );
    expect(summary).toMatchObject({ created: 1, overwritten: 1, deleted: 0 });
  });

  if (!tls) return;

  it("two endpoints of one member count as one in a backup", async () => {
    const [first = ""] = endpointsOf(etcd);
    const twice = connectionTo({ endpoints: [first, first.replace("127.0.0.1", "localhost")], ...loginOf(etcd) });
    const { backup, unseen } = await takeBackup(twice, await openWithVault(etcd, twice), { verify: false });
    expect(backup.manifest.compared).toEqual({ members: 1, voters: 3 });
    expect(unseen).toEqual(["m2", "m3"]);
  });

  it("without its CA, the cause is the certificate, and the advice needs no cluster file", async () => {
    const trustless = connectionTo({ endpoints: endpointsOf(etcd), ...loginOf(etcd), ca: undefined });
    const { verdict } = await health(trustless, await openWithVault(etcd, trustless));
    expect(verdict?.causes.map(({ id }) => id)).toEqual(Array(3).fill("certificate-refused"));
    expect(verdict?.next).toMatch(/^name the CA/);
  });

  it("a killed member is one silent voter", async () => {
    const follower = (await statusRows()).findIndex((row) => row[4] === "false");
    await etcd.members[follower]?.kill();
    const { verdict } = await health(connection, await openWithVault(etcd, connection));
    expect(verdict?.state).toBe("degraded");
    expect(verdict?.summary).toBe(`2 of 3 voters serve, none to spare; no answer from ${endpointsOf(etcd)[follower]}`);
  });
});
