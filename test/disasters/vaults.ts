/** Two vaults for disasters: a folder of the operator, and a folder on a fourth host. */
import { randomBytes, randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect } from "vitest";
import type { BackupRow } from "../../src/data/backup/rows.ts";
import { said } from "../support/ended.ts";
import type { Cluster } from "../harness/cluster.ts";
import type { OwnUnits } from "../harness/drivers/own-units.ts";

export const vaultHost = { name: "vault", address: "10.66.3.90" };

/** Writes a cluster file with new, encrypted vaults. @param which the vaults that it lists */
export async function newVaults(
  cluster: Cluster<OwnUnits>,
  which: readonly ("far" | "near")[] = ["far"],
  more: object = {},
) {
  const [host, path, identity] = [
    cluster.place.lab.host(vaultHost.name),
    `/srv/${randomUUID()}`,
    await generateX25519Identity(),
  ];
  const urls = { far: `ssh://root@vault${path}`, near: join(cluster.place.operator.folder, path) };
  writeFileSync(join(cluster.place.operator.folder, "identity"), identity);
  const encrypt = { recipients: [await identityToRecipient(identity)], identity: "identity" };
  await cluster.place.rewrite({
    more: `backup: ${JSON.stringify({ to: which.map((one) => urls[one]), encrypt, ...more })}`,
  });
  return {
    ...{ host, path, ...urls },
    /** A file of a backup in the far vault, as this machine sees it. */
    fileOf: ({ name }: BackupRow, file = "snapshot.db.gz.age"): string => join(host.root, path, "backups", name, file),
    /** Applies a rule of nftables to what the far vault receives or sends over SSH, until `heal`. */
    disturb: (hook: "input" | "output", rule: string) =>
      host.must(`nft 'add table ip lab; add chain ip lab ssh { type filter hook ${hook} priority 0; }
        add rule ip lab ssh tcp ${hook === "input" ? "dport" : "sport"} 22 ${rule}'`),
  };
}

/** Takes a backup, which must contain every write that was acknowledged before. */
export async function backUp(cluster: Cluster<OwnUnits>, { code = 0, args = [] as string[], env = {} } = {}) {
  const acknowledged = await cluster.place.clients.write();
  const ended = await cluster.place.operator.quorate(["backup", "--json", ...args], { env });
  expect(ended.code, said(ended)).toBe(code);
  const { backup, problems } = JSON.parse(ended.stdout) as { backup: BackupRow; problems: object[] };
  expect(Number(backup.revision)).toBeGreaterThanOrEqual(acknowledged);
  return { ...backup, problems };
}

/** Loses all data, and restores it. The result must be that of this backup. */
export async function restoresTo(
  cluster: Cluster<OwnUnits>,
  { revision }: BackupRow,
  ...args: readonly string[]
): Promise<void> {
  await cluster.place.wipe();
  await cluster.must("restore", "--yes", ...args);
  await cluster.place.clients.expectKept(revision);
}

/** A restore fails with this code, and the cluster has lost nothing. */
export async function refusesRestore(
  cluster: Cluster<OwnUnits>,
  code: string,
  ...args: readonly string[]
): Promise<void> {
  await cluster.fails(code, "restore", "--yes", ...args);
  await cluster.place.clients.expectKept();
}

/** Adds 270 kB that cannot be compressed, so that a transfer has a middle. */
export async function addBallast({ place: { operator } }: Cluster<OwnUnits>): Promise<void> {
  for (const key of ["a", "b", "c"])
    expect((await operator.etcdctl(["put", key, randomBytes(90_000).toString("base64")])).code).toBe(0);
}

/** The environment of a quorate whose clock is wrong. The hosts of a lab share the kernel's clock. */
export const clockOffBy = (days: number) => ({
  NODE_OPTIONS: `--import=data:text/javascript,Date.now=(now=>()=>now()+${days * 86_400_000})(Date.now)`,
});
