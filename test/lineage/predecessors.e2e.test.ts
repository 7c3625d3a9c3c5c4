/** When the backups of another cluster ID stand in for a cluster's own, and when they must be named. */
import { renameSync, rmSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import { connectionTo } from "../../src/cluster-file/connection-to.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../src/data/backup/choose.ts";
import { openConnection } from "../../src/world/open.ts";
import { Desk, endpointOf } from "../backup/desk.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";

const version = "3.5.30";
let staging: RealEtcd;
let prod: RealEtcd;

beforeEach(async () => {
  staging = await realEtcd({ version, tls: false });
  prod = await realEtcd({ version, tls: false });
  await staging.etcdctl("put", "/app/a", "of staging");
  await prod.etcdctl("put", "/app/a", "of prod");
});
afterEach(() => Promise.all([staging.remove(), prod.remove()]));

const at = (etcd: RealEtcd): string[] => ["--endpoints", endpointOf(etcd)];
const valueInProd = async () => (await prod.etcdctl("get", "/app/a", "--print-value-only")).stdout.trim();

test("the only backup is another cluster's: it is listed, and restored only by its name", async () => {
  const desk = new Desk(version);
  await desk.ends(0, "backup", ...at(staging));
  const intoProd = ["--prefix", "/app/", "--yes", ...at(prod)];
  expect(await desk.ends(1, "keys", "restore", ...intoProd)).toMatch(/E_BACKUP_ABSENT.*0001-\S+ of etcd-/);
  expect(await desk.ends(1, "keys", "get", "--from", "latest", "/app/a", ...at(prod))).not.toContain("of staging");
  expect(await valueInProd()).toBe("of prod");
  const vault = ["--vault", desk.at("home/.local/state/quorate/backups")];
  expect(await desk.ends(0, "keys", "get", "/app/a", ...at(prod), ...vault)).toContain("is of another cluster");
  expect(await desk.ends(0, "keys", "restore", "--from", "1", ...intoProd)).toContain("is of another cluster");
  expect(await valueInProd()).toBe("of staging");
});

test("a cluster that is down and was never seen does not get it either, unless its location is named", async () => {
  const desk = new Desk(version);
  await desk.ends(0, "backup", "--no-verify", ...at(staging));
  await prod.members[0]!.kill();
  expect(await desk.ends(1, "keys", "get", "--from", "latest", "/app/a", ...at(prod))).toContain("E_BACKUP_ABSENT");
  const vault = ["--vault", desk.at("home/.local/state/quorate/backups")];
  expect(await desk.ends(0, "keys", "get", "/app/a", ...at(prod), ...vault)).toContain("of staging");
});

test("a cluster that quorate has restored reads its source's backups up to that restore", async () => {
  const desk = new Desk(version);
  const member = prod.members[0]!;
  await desk.ends(0, "backup", ...at(staging));
  await desk.ends(0, "restore", "--to-dir", "out", "--initial-cluster", `m1=${member.peerUrl}`, ...at(staging));
  await member.kill();
  rmSync(member.dataDir, { recursive: true });
  renameSync(desk.at("out/m1"), member.dataDir);
  member.start();
  await prod.ready();
  await staging.etcdctl("put", "/app/a", "later");
  await desk.ends(0, "backup", "--no-verify", ...at(staging));
  expect(await desk.ends(0, "keys", "get", "--from", "latest", "/app/a", ...at(prod))).toContain("of staging");
});

test("a cluster reads the backups of the one that has answered in the same unit before", async () => {
  const desk = new Desk(version);
  async function latestIn(unit: string, etcd: RealEtcd): Promise<string> {
    const connection = { ...connectionTo({ endpoints: [endpointOf(etcd)] }), here: unit };
    const world = await openConnection(connection, { env: desk.env });
    const catalogue = await readCatalogue(await world.backups()).finally(() => world.close());
    return chooseBackup(catalogue, "latest").name;
  }
  await desk.ends(0, "backup", "--no-verify", ...at(staging));
  const name = await latestIn("etcd", staging);
  await expect(latestIn("etcd-events", prod)).rejects.toMatchObject({ code: "E_BACKUP_ABSENT" });
  expect(await latestIn("etcd", prod)).toBe(name);
});
