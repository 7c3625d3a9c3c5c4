/** The part of a backup with the files of kubeadm's control plane. */
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, test } from "vitest";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import type { Store } from "../../src/data/backup/store.ts";
import { pruneBackups } from "../../src/jobs/backup/prune-backups.ts";
import { open } from "../../src/index.ts";
import { savedControlPlane } from "../../src/jobs/restore/control-plane/saved-control-plane.ts";
import { flipByte } from "../backup/site.ts";
import { putBackup, storeWith, testFolder } from "../backup/stores.ts";
import { MemoryNode, pki, readNodes, specOf, usualPart } from "./node.ts";

test("the setting is refused without encryption, and without kubeadm", () => {
  const backup = { "control-plane": true };
  expect(() => specOf(undefined, { backup })).toThrow("stored only in encrypted backups");
  expect(() => specOf(undefined, { backup, hosts: "ssh" })).toThrow("only a cluster of kubeadm");
});

test("it has what the nodes share, and neither a node's own certificates nor logs", async () => {
  const { files, leftOut } = await usualPart();
  const cas = ["ca.crt", "ca.key", "etcd/ca.crt", "etcd/ca.key", "front-proxy-ca.crt", "front-proxy-ca.key"];
  expect(files.map(({ path }) => path).toSorted()).toEqual([
    ...[...cas, "sa.key", "sa.pub"].map((name) => `${pki}/${name}`),
    "/srv/enc/enc.yaml",
    "/srv/enc/named-by-another.yaml",
  ]);
  expect(leftOut).toEqual([]);
});

test.each([`${pki}/ca.key`, "/srv/enc/enc.yaml", "/etc/kubernetes/manifests/kube-apiserver.yaml"])(
  "a node without %s gives the reason, and the next node is read",
  async (path) => {
    const node = new MemoryNode();
    node.files.delete(path);
    expect(await readNodes(node)).toEqual({ missing: `a: there is no ${path}` });
    expect(await readNodes(node, new MemoryNode())).toMatchObject({ part: { node: "b" } });
  },
);

test("a volume beyond the limits is named, and a needed file beyond them fails the reading", async () => {
  const node = new MemoryNode();
  node.files.set("/srv/enc/large", "x".repeat(2 << 20));
  const { part } = await readNodes(node);
  expect(part?.leftOut).toEqual(["/srv/enc"]);
  expect(part?.files.map(({ path }) => path)).toContain("/srv/enc/enc.yaml");
  node.files.set("/srv/enc/enc.yaml", "x".repeat(2 << 20));
  expect((await readNodes(node)).missing).toContain("/srv/enc/enc.yaml is beyond the limits");
});

async function encryptedStore(more: object = {}): Promise<Awaited<ReturnType<typeof storeWith>> & { backup: object }> {
  const [folder, identity] = [testFolder(), await generateX25519Identity()];
  writeFileSync(join(folder, "age.key"), identity, { mode: 0o600 });
  const encrypt = { recipients: [await identityToRecipient(identity)], identity: join(folder, "age.key") };
  const backup = { encrypt, ...more };
  return { ...(await storeWith(backup, {}, folder)), backup };
}

const putWithPart = async (store: Store, number: number): Promise<string> =>
  putBackup(store, number, { controlPlane: await usualPart() });

test("a changed part is refused", async () => {
  const { store, at } = await encryptedStore();
  flipByte(at(`backups/${await putWithPart(store, 1)}/control-plane.json.gz.age`));
  await expect(savedControlPlane(store, undefined)).rejects.toMatchObject({ code: "E_BACKUP_DAMAGED" });
});

test("it is pruned with its backup", async () => {
  const { store, world, vault } = await encryptedStore({ keep: { last: 1 } });
  const [, kept] = [await putWithPart(store, 1), await putWithPart(store, 2)];
  await pruneBackups(world);
  const parts = (await vault.list("backups/")).map(({ name }) => name).filter((name) => name.includes("control-plane"));
  expect(parts).toEqual([`backups/${kept}/control-plane.json.gz.age`]);
  expect((await readCatalogue(store)).backups).toHaveLength(1);
});

test("another backup stands in for one without the part, and without any the refusal says what to do", async () => {
  const { store } = await encryptedStore();
  await putBackup(store, 1);
  await expect(savedControlPlane(store, undefined)).rejects.toMatchObject({
    code: "E_CONTROL_PLANE_FILES",
    next: expect.stringContaining("kubeadm join"),
  });
  const [backup, insteadOf] = [await putWithPart(store, 2), await putBackup(store, 3)];
  expect(await savedControlPlane(store, undefined)).toMatchObject({ backup, insteadOf });
});

test("the files are written out for the owner alone, and replace nothing", async () => {
  const { store, folder, backup } = await encryptedStore();
  await putWithPart(store, 1);
  const file = { name: "trial", hosts: "local", members: { a: {}, b: {}, c: {} }, backup };
  writeFileSync(join(folder, "cluster.yaml"), JSON.stringify(file));
  const cluster = await open("cluster.yaml", { cwd: folder });
  await cluster.controlPlaneFiles({ out: "saved" });
  const [out, key] = [join(folder, "saved"), join(folder, "saved/root", pki, "etcd/ca.key")];
  expect(readdirSync(out).toSorted()).toEqual([".gitignore", "kubeadm.yaml", "manifests", "root"]);
  expect(readFileSync(key, "utf8")).toBe("secret etcd/ca");
  expect([out, key].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
  writeFileSync(key, "mine");
  await expect(cluster.controlPlaneFiles({ out: "saved" })).rejects.toThrow("already exists");
  expect(readFileSync(key, "utf8")).toBe("mine");
});
