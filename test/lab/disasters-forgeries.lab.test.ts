/** Someone who can write to the vault changes what is in it. */
import { generateKeyPairSync } from "node:crypto";
import { copyFileSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { generateX25519Identity } from "age-encryption";
import { keyPem } from "../../src/adapters/pki/keys.ts";
import { flipByte } from "../backup/site.ts";
import { disastersOf } from "../disasters/disaster.ts";
import { addBallast, backUp, newVaults, refusesRestore, restoresTo, vaultHost } from "../disasters/vaults.ts";
import { tutorialHosts } from "./lab.ts";

const disaster = disastersOf(undefined, { hosts: [...tutorialHosts, vaultHost] });
const manifest = "manifest.jsonl";

disaster(
  "one of two backup locations returns an altered snapshot",
  "the copy in the other location is restored",
  async (cluster) => {
    const { fileOf } = await newVaults(cluster, ["far", "near"]);
    const backup = await backUp(cluster);
    flipByte(fileOf(backup));
    await restoresTo(cluster, backup);
    await cluster.fails("E_BACKUP_DAMAGED", "backup", "verify");
  },
);

disaster(
  "the backup location returns old objects under new names",
  "refused; the cluster is untouched",
  async (cluster) => {
    const { fileOf } = await newVaults(cluster);
    const [older, newer] = [await backUp(cluster), await backUp(cluster)];
    for (const file of [undefined, manifest]) {
      copyFileSync(fileOf(older, file), fileOf(newer, file));
      await refusesRestore(cluster, "E_BACKUP_DAMAGED", newer.name);
    }
  },
);

disaster(
  "the backup location is set back to an earlier state",
  "reported; the older backup is restored only by its name",
  async (cluster) => {
    const { host, path } = await newVaults(cluster);
    const [older, newer] = [await backUp(cluster), await backUp(cluster)];
    await host.must(`rm -r ${path}/backups/${newer.name}`);
    await cluster.fails("E_BACKUP_MISSING", "status");
    await cluster.fails("E_BACKUP_MISSING", "restore", "--yes");
    await restoresTo(cluster, older, older.name);
  },
);

disaster(
  "a forged backup is planted, encrypted for the right recipient",
  "refused, unless it is named with `--allow-unsigned`",
  async (cluster, place) => {
    const { far } = await newVaults(cluster);
    await backUp(cluster);
    writeFileSync(join(place.operator.folder, "forger.pem"), keyPem(generateKeyPairSync("ed25519").privateKey));
    const forged = await backUp(cluster, { args: ["--signing-key", "forger.pem", "--vault", far] });
    await cluster.fails("E_BACKUP_SIGNATURE", "restore", "--yes");
    await refusesRestore(cluster, "E_BACKUP_SIGNATURE", forged.name);
    await restoresTo(cluster, forged, forged.name, "--allow-unsigned");
  },
  { tags: ["promise/signed-backups"] },
);

disaster(
  "the backup is truncated",
  "listed as damaged and refused; the cluster is untouched",
  async (cluster) => {
    const { fileOf } = await newVaults(cluster);
    const backup = await backUp(cluster);
    truncateSync(fileOf(backup), backup.bytes - 1);
    await cluster.fails("damaged", "backups");
    await refusesRestore(cluster, "E_BACKUP_DAMAGED", backup.name);
  },
  { tags: ["promise/signed-backups"] },
);

disaster("blocks of the backup are re-ordered", "refused; the cluster is untouched", async (cluster) => {
  const { fileOf } = await newVaults(cluster);
  await addBallast(cluster);
  const file = fileOf(await backUp(cluster));
  const [bytes, block] = [readFileSync(file), 65_552];
  const first = bytes.indexOf("\n", bytes.indexOf("\n--- ") + 1) + 17;
  Buffer.concat([1, 0].map((index) => bytes.subarray(first + index * block).subarray(0, block))).copy(bytes, first);
  writeFileSync(file, bytes);
  await refusesRestore(cluster, "E_BACKUP_DAMAGED");
});

disaster("the operator has the wrong age key", "refused; the cluster is untouched", async (cluster, place) => {
  await newVaults(cluster);
  await backUp(cluster);
  writeFileSync(join(place.operator.folder, "wrong"), await generateX25519Identity());
  await refusesRestore(cluster, "E_BACKUP_KEY", "--identity", "wrong");
});

disaster(
  "the backup has a newer format",
  "refused even with `--allow-unsigned`; the cluster is untouched",
  async (cluster) => {
    const { fileOf } = await newVaults(cluster);
    const file = fileOf(await backUp(cluster), manifest);
    writeFileSync(file, readFileSync(file, "utf8").replace('"format":1', '"format":99'));
    await refusesRestore(cluster, "E_BACKUP_FORMAT", "--allow-unsigned");
  },
);
