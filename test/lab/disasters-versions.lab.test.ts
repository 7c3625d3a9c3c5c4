import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect } from "vitest";
import { withBoltFile } from "../../src/adapters/etcd/database/bolt-file.ts";
import { disastersOf } from "../disasters/disaster.ts";
import { backUp } from "../disasters/restoring.ts";
import type { Cluster } from "../harness/cluster.ts";
import type { OwnUnits } from "../harness/drivers/own-units.ts";
import { members } from "./change.ts";

const disaster = disastersOf(({ folder }) => {
  writeFileSync(join(folder, "password"), "first-password", { mode: 0o600 });
  const users = `{ app: { roles: [app], password: { file: ${folder}/password } } }`;
  const auth = `auth: { roles: { app: [readwrite /app/*] }, users: ${users} }`;
  return { version: "3.4.23", more: `${auth}\npaths: { wal: /var/lib/etcd-log }` };
});

async function restoreOnto(cluster: Cluster<OwnUnits>, version = ""): Promise<void> {
  const revision = await backUp(cluster);
  await cluster.place.rewrite({ version });
  await cluster.must("restore", "--yes");
  await cluster.place.clients.expectKept(revision);
  expect((await members(cluster.place.operator)).map((member) => member.version)).toEqual([version, version, version]);
}

disaster(
  "etcd 3.4 is restored, with its log in a separate directory",
  "the revision is bumped, and no old member stays in the database",
  async (cluster, place) => {
    await restoreOnto(cluster, "3.4.23");
    const file = join(place.lab.folder, "restored.db");
    await place.operator.etcdctl(["snapshot", "save", file], { ETCDCTL_ENDPOINTS: "https://10.64.3.7:2379" });
    expect(withBoltFile(file, (database) => [...database.entries("members")])).toHaveLength(3);
  },
);

disaster(
  "Authentication is on, a user is deleted, and 3.4 is restored onto 3.5",
  "users, passwords and roles are back and enforced",
  async (cluster, place) => {
    const revision = await backUp(cluster);
    const put = (key: string) => place.operator.etcdctl(["--user=app:first-password", "put", key, "1"]);
    expect((await place.operator.etcdctl(["user", "delete", "app"])).code).toBe(0);
    await place.rewrite({ version: "3.5.30" });
    await cluster.must("restore", "--yes", "--auth-from-backup");
    await place.clients.expectKept(revision);
    expect((await put("/app/key")).stdout).toBe("OK\n");
    expect((await put("/other")).stderr).toContain("permission denied");
  },
);

describe("with etcd 3.6", () => {
  disaster("A backup of 3.5 is restored onto 3.6", "the members run 3.6 with its data", (cluster) =>
    restoreOnto(cluster, "3.6.16"),
  );
});

describe("with etcd 3.7", () => {
  disaster("A backup of 3.6 is restored onto 3.7", "the members run 3.7 with its data", (cluster) =>
    restoreOnto(cluster, "3.7.3"),
  );
});

disaster(
  "A backup is to be restored onto an older minor version",
  "refused before any change",
  async (cluster, place) => {
    const { version = "" } = place.options;
    await backUp(cluster);
    await place.rewrite({ version: "3.4.23" });
    await cluster.fails("E_RESTORE_SOURCE", "restore", "--yes");
    await place.rewrite({ version });
    await place.clients.expectKept();
  },
);
