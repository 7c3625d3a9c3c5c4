/** The copies of the database in the records of a cluster whose backups are encrypted. */
import { existsSync, readdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { Decrypter, generateX25519Identity, identityToRecipient } from "age-encryption";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Advice } from "../../src/engine/diagnosis/advice/advice.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { Desk, endpointOf } from "./desk.ts";

const version = "3.5.30";
const secret = "a value that nobody else may read";
const identity = await generateX25519Identity();
const recipients = [await identityToRecipient(identity)];

let etcd: RealEtcd;
beforeAll(async () => {
  etcd = await realEtcd({ version, tls: false });
  await etcd.etcdctl("put", "/app/password", secret);
  await etcd.etcdctl("del", "/app/password");
});
afterAll(() => etcd.remove());

async function deskWith(encrypt: object): Promise<Desk> {
  const desk = new Desk(version);
  writeFileSync(desk.at("identity"), `${identity}\n`, { mode: 0o600 });
  writeFileSync(desk.at("other"), `${await generateX25519Identity()}\n`, { mode: 0o600 });
  writeFileSync(desk.at("passphrase"), "correct horse battery staple\n", { mode: 0o600 });
  desk.write("cluster.yaml", { endpoints: [endpointOf(etcd)], backup: { to: ["./vault"], encrypt } });
  return desk;
}

const filesOf = ({ folder }: Desk): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));

const historyOf = (desk: Desk): string => filesOf(desk).find((path) => basename(path).startsWith("history-")) ?? "";
const undelete = (desk: Desk): Promise<string> => desk.ends(0, "keys", "undelete", "--prefix", "/app/", "--dry-run");
const readable = (desk: Desk): string[] => filesOf(desk).filter((path) => readFileSync(path).includes(secret));

function age(path: string, hours: number): void {
  const at = new Date(Date.now() - hours * 3_600_000);
  utimesSync(path, at, at);
}

async function adviceOf({ folder, env }: Desk): Promise<Map<string, Advice>> {
  const { out } = await quorate(["advise", "--json"], { cwd: folder, env });
  return new Map((JSON.parse(out) as { advice: Advice[] }).advice.map((one) => [one.id, one]));
}

it.each([
  ["an identity", { recipients, identity: "identity" }],
  ["a passphrase", { "passphrase-file": "passphrase" }],
])("with %s, the history is encrypted, and is read and restored without a flag", async (_key, encrypt) => {
  const desk = await deskWith(encrypt);
  expect(await undelete(desk)).toContain("/app/password");
  expect(readable(desk)).toEqual([]);
  const file = historyOf(desk);
  expect(await desk.ends(0, "keys", "get", "/app/password", "--from", file, "--revision", "2")).toContain(secret);
  const members = ["--initial-cluster", "a=http://127.0.0.1:2380"];
  await desk.ends(0, "restore", "--snapshot", file, "--to-dir", "restored", ...members);
  expect(readable(desk)).toEqual([desk.at("restored/a/member/snap/db")]);
});

it("the encrypted history is a file of age", async () => {
  const desk = await deskWith({ recipients, identity: "identity" });
  await undelete(desk);
  const decrypter = new Decrypter();
  decrypter.addIdentity(identity);
  expect(Buffer.from(await decrypter.decrypt(readFileSync(historyOf(desk)))).includes(secret)).toBe(true);
});

it.each([
  ["no identity", { recipients }],
  ["somebody else's identity", { recipients, identity: "other" }],
  ["a lost identity", { recipients, identity: "lost" }],
])("with %s, the history is still saved, and is in clear only until the run ends", async (_key, encrypt) => {
  const desk = await deskWith(encrypt);
  const said = await undelete(desk);
  expect(said).toContain(".unencrypted.db is not encrypted");
  expect(said).toContain(`now encrypted, as ${historyOf(desk)}`);
  expect(said).toContain("/app/password");
  expect(readable(desk)).toEqual([]);
  expect((await adviceOf(desk)).has("unencrypted-copies")).toBe(false);
});

it("an unencrypted copy is removed only after a day and a later tested backup; others never are", async () => {
  const desk = await deskWith({ recipients });
  await undelete(desk);
  // As a run leaves it that was killed.
  const file = join(dirname(historyOf(desk)), "history-1.1.unencrypted.db");
  await etcd.etcdctl("snapshot", "save", file);
  expect((await adviceOf(desk)).get("unencrypted-copies")?.commands).toEqual([["rm", file]]);
  const others = ["before-fix.1.db", "possible-values.0a1b2c3d.jsonl"].map((name) => join(dirname(file), name));
  for (const path of others) writeFileSync(path, readFileSync(file));
  for (const path of [file, ...others]) age(path, 25);
  await desk.ends(0, "backup", "--no-verify");
  expect(existsSync(file)).toBe(true);
  age(file, 23);
  await desk.ends(0, "backup");
  expect(existsSync(file)).toBe(true);
  age(file, 25);
  expect(await desk.ends(0, "backup")).toContain(`removed ${file}`);
  expect(readable(desk).sort()).toEqual(others);
  expect((await adviceOf(desk)).get("unencrypted-copies")?.commands).toEqual([["rm", ...others]]);
});

it("advise names backups on one disk, and those of encrypted Secrets without their key", async () => {
  const desk = await deskWith({ recipients });
  const named = async (): Promise<string[]> => [...(await adviceOf(desk)).keys()].filter((id) => /^backups?-/.test(id));
  await etcd.etcdctl("put", "/registry/secrets/default/a", "plain");
  expect(await named()).toEqual([]);
  await desk.ends(0, "backup", "--no-verify");
  expect(await named()).toEqual(["backups-on-one-disk"]);
  await etcd.etcdctl("put", "/registry/secrets/default/b", "k8s:enc:aescbc:v1:key1:sealed");
  expect(await named()).toEqual(["backups-on-one-disk", "backup-lacks-secrets-key"]);
});
