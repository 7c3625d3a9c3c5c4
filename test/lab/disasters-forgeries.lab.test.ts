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
  async (scene) => {
    const { fileOf } = await newVaults(scene, ["far", "near"]);
    const backup = await backUp(scene);
    flipByte(fileOf(backup));
    await restoresTo(scene, backup);
    await scene.fails("E_BACKUP_DAMAGED", "backup", "verify");
  },
);

disaster(
  "the backup location returns old objects under new names",
  "refused; the cluster is untouched",
  async (scene) => {
    const { fileOf } = await newVaults(scene);
    const [older, newer] = [await backUp(scene), await backUp(scene)];
    for (const file of [undefined, manifest]) {
      copyFileSync(fileOf(older, file), fileOf(newer, file));
      await refusesRestore(scene, "E_BACKUP_DAMAGED", newer.name);
    }
  },
);

disaster(
  "the backup location is set back to an earlier state",
  "reported; the older backup is restored only by its name",
  async (scene) => {
    const { host, path } = await newVaults(scene);
    const [older, newer] = [await backUp(scene), await backUp(scene)];
    await host.must(`rm -r ${path}/backups/${newer.name}`);
    await scene.fails("E_BACKUP_MISSING", "status");
    await scene.fails("E_BACKUP_MISSING", "restore", "--yes");
    await restoresTo(scene, older, older.name);
  },
);

disaster(
  "a forged backup is planted, encrypted for the right recipient",
  "refused, unless it is named with `--allow-unsigned`",
  async (scene) => {
    const { far } = await newVaults(scene);
    await backUp(scene);
    writeFileSync(join(scene.operator.folder, "forger.pem"), keyPem(generateKeyPairSync("ed25519").privateKey));
    const forged = await backUp(scene, { args: ["--signing-key", "forger.pem", "--vault", far] });
    await scene.fails("E_BACKUP_SIGNATURE", "restore", "--yes");
    await refusesRestore(scene, "E_BACKUP_SIGNATURE", forged.name);
    await restoresTo(scene, forged, forged.name, "--allow-unsigned");
  },
  { tags: ["promise/signed-backups"] },
);

disaster(
  "the backup is truncated",
  "listed as damaged and refused; the cluster is untouched",
  async (scene) => {
    const { fileOf } = await newVaults(scene);
    const backup = await backUp(scene);
    truncateSync(fileOf(backup), backup.bytes - 1);
    await scene.fails("damaged", "backups");
    await refusesRestore(scene, "E_BACKUP_DAMAGED", backup.name);
  },
  { tags: ["promise/signed-backups"] },
);

disaster("blocks of the backup are re-ordered", "refused; the cluster is untouched", async (scene) => {
  const { fileOf } = await newVaults(scene);
  await addBallast(scene);
  const file = fileOf(await backUp(scene));
  const [bytes, block] = [readFileSync(file), 65_552];
  const first = bytes.indexOf("\n", bytes.indexOf("\n--- ") + 1) + 17;
  Buffer.concat([1, 0].map((index) => bytes.subarray(first + index * block).subarray(0, block))).copy(bytes, first);
  writeFileSync(file, bytes);
  await refusesRestore(scene, "E_BACKUP_DAMAGED");
});

disaster("the operator has the wrong age key", "refused; the cluster is untouched", async (scene) => {
  await newVaults(scene);
  await backUp(scene);
  writeFileSync(join(scene.operator.folder, "wrong"), await generateX25519Identity());
  await refusesRestore(scene, "E_BACKUP_KEY", "--identity", "wrong");
});

disaster(
  "the backup has a newer format",
  "refused even with `--allow-unsigned`; the cluster is untouched",
  async (scene) => {
    const { fileOf } = await newVaults(scene);
    const file = fileOf(await backUp(scene), manifest);
    writeFileSync(file, readFileSync(file, "utf8").replace('"format":1', '"format":99'));
    await refusesRestore(scene, "E_BACKUP_FORMAT", "--allow-unsigned");
  },
);
