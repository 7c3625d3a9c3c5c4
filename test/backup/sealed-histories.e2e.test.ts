/** The histories that a search for deleted keys saves on a machine that has recipients and no identity. */
import { readdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, it, onTestFinished } from "vitest";
import { quorate } from "../cli/memory-terminal.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { Desk, endpointOf } from "./desk.ts";

const version = "3.5.30";
const secret = "a value that nobody else may read";
const identity = await generateX25519Identity();
const recipients = [await identityToRecipient(identity)];
const undelete = ["keys", "undelete", "--prefix", "/app/"];

/** The secret is written at revision 2, and `loss` is revision 3. */
async function after(...loss: readonly string[]): Promise<{ etcd: RealEtcd; desk: Desk }> {
  const etcd = await realEtcd({ version, tls: false });
  onTestFinished(() => etcd.remove());
  await etcd.etcdctl("put", "/app/password", secret);
  await etcd.etcdctl(...loss);
  const desk = new Desk(version);
  writeFileSync(desk.at("identity"), `${identity}\n`, { mode: 0o600 });
  desk.write("cluster.yaml", { endpoints: [endpointOf(etcd)], backup: { to: ["./vault"], encrypt: { recipients } } });
  return { etcd, desk };
}

const filesOf = ({ folder }: Desk): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));

const historiesOf = (desk: Desk): string[] => filesOf(desk).filter((path) => basename(path).startsWith("history-"));
const readable = (desk: Desk): string[] => filesOf(desk).filter((path) => readFileSync(path).includes(secret));
const valueIn = async (etcd: RealEtcd): Promise<string> =>
  (await etcd.etcdctl("get", "/app/password", "--print-value-only")).stdout;

async function compact(etcd: RealEtcd): Promise<void> {
  await etcd.etcdctl("put", "/other", "1");
  await etcd.etcdctl("compact", "4", "--physical");
}

/** @returns the text of the error, with its advice */
async function failure({ folder, env }: Desk, ...args: readonly string[]): Promise<string> {
  const { out } = await quorate([...args, "--json"], { cwd: folder, env });
  const last = out.trim().split("\n").at(-1) ?? "";
  expect(last).toMatch(/"E_[A-Z_]+"/);
  return last;
}

it.each([
  ["an undo", [...undelete, "--yes"]],
  ["a dry run", [...undelete, "--dry-run"]],
  ["a restore of a revision", ["keys", "restore", "/app/password", "--revision", "2", "--dry-run"]],
])("after %s, only a recipient reads the history", async (_run, args) => {
  const { desk } = await after("del", "/app/password");
  await desk.ends(0, ...args);
  expect(readable(desk)).toEqual([]);
  const [file = ""] = historiesOf(desk);
  const get = ["keys", "get", "/app/password", "--from", file, "--revision", "2", "--identity", "identity"];
  expect(await desk.ends(0, ...get)).toContain(secret);
});

it.each([
  ["an undo", undelete],
  ["a restore of a revision", ["keys", "restore", "/app/password", "--revision", "2"]],
])("the last copy of a value outlasts a day, and %s asks for the identity that reads it", async (_run, args) => {
  const { etcd, desk } = await after("del", "/app/password");
  await desk.ends(0, ...undelete, "--dry-run");
  await compact(etcd);
  const longAgo = new Date(Date.now() - 48 * 3_600_000);
  for (const path of historiesOf(desk)) utimesSync(path, longAgo, longAgo);
  expect(await failure(desk, ...args, "--yes")).toContain("--identity");
  await desk.ends(0, ...args, "--yes", "--identity", "identity");
  expect(await valueIn(etcd)).toContain(secret);
  expect(readable(desk)).toEqual([]);
});

it("the command for an overwritten value names the identity, and works after further searches", async () => {
  const { etcd, desk } = await after("put", "/app/password", "wrong");
  const [, advised = ""] = /`quorate (keys restore [^`]*)`/.exec(await failure(desk, ...undelete, "--yes")) ?? [];
  expect(advised).toContain("--identity KEY_FILE");
  await etcd.etcdctl("put", "/more", "1");
  await failure(desk, ...undelete, "--yes");
  await compact(etcd);
  expect(readable(desk)).toEqual([]);
  await desk.ends(0, ...advised.replace("KEY_FILE", "identity").split(" "), "--yes");
  expect(await valueIn(etcd)).toContain(secret);
});

it("a history goes without a key once a newer one has all of its revisions", async () => {
  const { desk } = await after("del", "/app/password");
  await desk.ends(0, ...undelete, "--dry-run");
  expect(await desk.ends(0, ...undelete, "--dry-run")).not.toContain("was not read");
  await desk.ends(0, "keys", "restore", "/app/password", "--revision", "2", "--dry-run");
  expect(historiesOf(desk)).toHaveLength(1);
});

it("a history that 0.5.0 has left in clear is read and encrypted, and the snapshot of a repair stays", async () => {
  const { etcd, desk } = await after("del", "/app/password");
  await desk.ends(0, ...undelete, "--dry-run");
  const [first = ""] = historiesOf(desk);
  const [history = "", ofRepair = ""] = [basename(first).split(".")[0], "before-fix"].map((label) =>
    join(dirname(first), `${label}.1.unencrypted.db`),
  );
  for (const path of [history, ofRepair]) await etcd.etcdctl("snapshot", "save", path);
  await compact(etcd);
  expect(await desk.ends(0, ...undelete, "--dry-run")).toContain("/app/password");
  expect(readable(desk)).toEqual([ofRepair]);
});
