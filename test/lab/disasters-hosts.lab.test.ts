import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect } from "vitest";
import { disastersOf } from "../disasters/disaster.ts";
import { backUp } from "../disasters/restoring.ts";
import { voters } from "./change.ts";
import { tutorialHosts } from "./lab.ts";
import { Operator } from "./operator.ts";

const spares = [1, 2, 3, 4, 5, 6].map((number) => ({ name: `new${number}`, address: `10.66.3.${number + 10}` }));

const disaster = disastersOf(
  async ({ folder }) => {
    const identity = await generateX25519Identity();
    writeFileSync(join(folder, "age.key"), identity);
    const encrypt = `{ recipients: [${await identityToRecipient(identity)}], identity: ${folder}/age.key }`;
    return { user: "ops", more: `backup: { to: [${folder}/vault], ca-key: true, encrypt: ${encrypt} }` };
  },
  { hosts: [...tutorialHosts, ...spares] },
);

disaster(
  "One host is lost, and the data is needed as it was",
  "refused while the file names that host; restored onto the two others and a new one",
  async (cluster, place) => {
    const revision = await backUp(cluster);
    await place.lab.host("etcd-host2").powerLoss();
    await cluster.fails("a restore needs every host", "restore", "--yes");
    await place.rewrite({ members: ["etcd-host0", "etcd-host1", "new1"] });
    expect((await cluster.must("restore", "--yes")).stdout).toContain("E_OLD_MEMBER");
    await place.clients.expectKept(revision);
  },
);

disaster(
  "Two hosts are lost, and return after the restore",
  "restored onto other names and addresses; the old members cannot join or change the new cluster",
  async (cluster, place) => {
    const revision = await backUp(cluster);
    const lost = ["etcd-host0", "etcd-host1"].map((name) => place.lab.host(name));
    await Promise.all(lost.map((host) => host.powerLoss()));
    await place.rewrite({ members: ["new1", "new2", "new3"] });
    await cluster.must("restore", "--yes");
    await place.clients.follow();
    await place.clients.write();
    await Promise.all(lost.map((host) => host.boot()));
    await place.clients.expectKept(revision);
    expect(await voters(place.operator)).toEqual(["new1", "new2", "new3"]);
  },
);

disaster(
  "All three hosts and the operator's machine are lost",
  "`restore --vault` writes the cluster file and the CA, and restores onto new hosts; backups continue",
  async (cluster, place) => {
    const { lab, operator: old } = place;
    const revision = await backUp(cluster);
    const caOf = ({ folder }: Operator): string => readFileSync(join(folder, ".quorate/lab/pki/ca.pem"), "utf8");
    const [file, ca, key] = [readFileSync(old.file, "utf8"), caOf(old), join(lab.folder, "signing.pem")];
    renameSync(join(old.folder, ".quorate/lab/signing/key.pem"), key);
    rmSync(old.folder, { recursive: true });
    await Promise.all((place.options.members ?? []).map((name) => lab.host(name).powerLoss()));
    place.operator = await Operator.of(lab, { folder: mkdtempSync(join(lab.folder, "clean-")) });
    rmSync(place.operator.file);
    const from = ["restore", "--yes", "--vault", join(lab.folder, "vault"), "--identity", join(lab.folder, "age.key")];
    await cluster.fails("E_BACKUP_SIGNATURE", ...from);
    await cluster.fails("a restore needs every host", ...from, "--signing-key", key);
    expect(readFileSync(place.operator.file, "utf8")).toBe(file);
    await place.rewrite({ members: ["new4", "new5", "new6"] });
    await cluster.must(...from, "--signing-key", key);
    await place.clients.expectKept(revision);
    expect(caOf(place.operator)).toBe(ca);
    await cluster.must("backup");
  },
  { tags: ["promise/all-lost"] },
);
