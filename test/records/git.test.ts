/**
 * What quorate writes into a work tree, as git sees it.
 * @module-tag slow
 */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, test } from "vitest";
import { exportCfsslNames, exportFiles } from "../../src/adapters/pki/export-files.ts";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { writeRequests } from "../../src/adapters/pki/write-requests.ts";
import { temporaryName } from "../../src/base/files/durable-file.ts";
import { folderOf } from "../../src/data/backup/names.ts";
import { chainFolder } from "../../src/data/archive/segment-name.ts";
import { writeOutput } from "../../src/base/files/output-file.ts";
import { writeFolder } from "../../src/jobs/export/clients/export-client.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { databaseOf, withDigest } from "../files/sample-database.ts";
import { exampleSpec, exampleTls } from "../pki/example-spec.ts";
import { testFolder } from "../pki/test-folder.ts";
import { vaultAt } from "../vault/contract.ts";

const env = { PATH: process.env["PATH"], GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_NOSYSTEM: "1" };
const git = (cwd: string, ...args: string[]): string => execFileSync("git", args, { cwd, env, encoding: "utf8" });

function workTree(): string {
  const tree = testFolder();
  git(tree, "init", "--quiet");
  return tree;
}

function put(path: string, content: string | Buffer = "mine"): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

function taken(tree: string): string[] {
  git(tree, "add", "--all");
  return git(tree, "ls-files", "-z").split("\0").slice(0, -1);
}

async function run(cwd: string, ...args: string[]): Promise<void> {
  const { code, err } = await quorate(args, { cwd });
  expect(code, err).toBe(0);
}

async function snapshotFile(): Promise<string> {
  const path = join(testFolder(), "snapshot");
  put(path, withDigest(await databaseOf([["/secret", "value"]])));
  return path;
}

const backup = "0001-20270105T0314Z-0a1b";

const writers: Record<string, (out: string) => Promise<unknown>> = {
  "certs issue": (out) => issueClient(exampleSpec(testFolder()), "app", { out }),
  async "certs export"(out) {
    const authority = openAuthority(exampleSpec(testFolder()));
    await authority.issue("kube-node1");
    await exportCfsslNames(authority, ["kube-node1"], out);
  },
  "an export for a client": (out) => writeFolder(out, [{ name: "flannel-key.pem", text: "key", isSecret: true }]),
  async backup(out) {
    const vault = await vaultAt(out);
    const names = [`${folderOf(backup)}snapshot`, `${chainFolder(backup)}segment`];
    await Promise.all(names.map((name) => vault.create(name, [Buffer.from("data")])));
  },
  async "restore --to-dir"(out) {
    const members = "x=http://127.0.0.1:2380";
    await run(out, "restore", "--snapshot", await snapshotFile(), "--to-dir", ".", "--initial-cluster", members);
  },
  "export keys": async (out) => run(out, "export", "keys", "--snapshot", await snapshotFile(), "--out", "keys.jsonl"),
  async "state export"(out) {
    const cwd = testFolder();
    put(join(cwd, "cluster.yaml"), "name: etcd\nhosts: local\nmembers: { a: {}, b: {}, c: {} }\n");
    put(join(cwd, ".quorate/etcd/formed.json"), '{"clusterId":"1f"}\n');
    const recipient = await identityToRecipient(await generateX25519Identity());
    await run(cwd, "state", "export", join(out, "state.age"), "--recipient", recipient);
  },
  "a bundle": (out) => writeOutput(join(out, "bundle.json"), "{}"),
};

test.each(Object.entries(writers))("git takes only the operator's files after %s", async (_name, write) => {
  const tree = workTree();
  put(join(tree, "out/before.pem"));
  await write(join(tree, "out"));
  const later = ["out/backups/notes.txt", "out/inner/ca.pem", "out/kube-node1/notes.txt", "out/later-key.pem"];
  for (const path of later) put(join(tree, path));
  expect(taken(tree)).toEqual([...later, "out/before.pem"].sort());
});

test.each(Object.entries(writers))("the operator's .gitignore keeps its lines after %s", async (_name, write) => {
  const tree = workTree();
  const own = "!*.pem\r\n*.log";
  put(join(tree, ".gitignore"), own);
  put(join(tree, "debug.log"));
  await write(tree);
  expect(taken(tree)).toEqual([".gitignore"]);
  expect(readFileSync(join(tree, ".gitignore"), "utf8").startsWith(own)).toBe(true);
});

/** A cluster file whose records lie in `ops`, beside these files of the operator. */
function withRecordsInOps(own: readonly string[]): string {
  const tree = workTree();
  put(join(tree, "cluster.yaml"), "name: etcd\nhosts: local\nstate: ops\nmembers: { a: {}, b: {}, c: {} }\n");
  for (const path of own) put(join(tree, path), "*.log\n");
  return tree;
}

test.each([
  ["with", ["ops/.gitignore", "ops/README.md", "ops/bin/deploy.sh"]],
  ["without", ["ops/README.md", "ops/bin/deploy.sh"]],
])("git takes only the operator's files from a directory of records %s a .gitignore", async (_how, own) => {
  const tree = withRecordsInOps(own);
  await run(tree, "certs", "issue", "app");
  const later = ["ops/hosts.json", "ops/members/list.txt"];
  for (const path of later) put(join(tree, path));
  expect(existsSync(join(tree, "ops/pki/ca-key.pem"))).toBe(true);
  expect(taken(tree)).toEqual(["cluster.yaml", ...own, ...later].sort());
});

test("git takes nothing of .quorate, also if its .gitignore was left empty", async () => {
  const tree = workTree();
  put(join(tree, "cluster.yaml"), "name: etcd\nhosts: local\nmembers: { a: {}, b: {}, c: {} }\n");
  put(join(tree, ".quorate/.gitignore"), "");
  await run(tree, "certs", "issue", "app");
  expect(taken(tree)).toEqual(["cluster.yaml"]);
});

test("git takes neither imported records nor those that they replace", async () => {
  const [from, to] = [withRecordsInOps([]), withRecordsInOps(["ops/.gitignore", "ops/pki/ca-key.pem"])];
  await run(from, "certs", "issue", "app");
  const identity = await generateX25519Identity();
  const [keyFile, stateFile] = [join(testFolder(), "key"), join(testFolder(), "state.age")];
  writeFileSync(keyFile, identity, { mode: 0o600 });
  await run(from, "state", "export", stateFile, "--recipient", await identityToRecipient(identity));
  await run(to, "state", "import", stateFile, "--identity", keyFile, "--replace");
  expect(taken(to)).toEqual(["cluster.yaml", expect.stringMatching(/^ops\.replaced-.*\/\.gitignore$/)]);
});

test("signing requests can be committed, and their keys cannot", async () => {
  const tree = workTree();
  await writeRequests(exampleSpec(testFolder()), exampleTls, tree, undefined);
  expect(taken(tree)).toEqual(["client.csr", "kube-node1.csr", "kube-node2.csr", "kube-node3.csr"]);
});

test("a name is no pattern, and a second run adds no line", async () => {
  const tree = workTree();
  const files = Object.fromEntries(["a*", "[b]", "c?", "d\\", "e ", "!f", "#g", "h\n*"].map((name) => [name, "key"]));
  const own = ["ab", "b", "cd", "e", "f", "h"];
  for (const name of own) put(join(tree, name));
  await exportFiles(tree, files);
  const first = readFileSync(join(tree, ".gitignore"), "utf8");
  await exportFiles(tree, files);
  expect([taken(tree), readFileSync(join(tree, ".gitignore"), "utf8")]).toEqual([own, first]);
});

test("what a killed run has left is ignored, also in a work tree that is made later", async () => {
  const tree = testFolder();
  await exportFiles(tree, { "app-key.pem": "key" });
  put(temporaryName(join(tree, "app-key.pem")));
  git(tree, "init", "--quiet");
  expect(taken(tree)).toEqual([]);
});

test("a single file outside of a work tree gets no .gitignore", async () => {
  const folder = testFolder();
  await writeOutput(join(folder, "bundle.json"), "{}");
  expect(existsSync(join(folder, ".gitignore"))).toBe(false);
});

test("a .gitignore that is a link is not written through, and stops a key only in a work tree", async () => {
  const [tree, plain, target] = [workTree(), testFolder(), join(testFolder(), "shared")];
  put(target);
  for (const folder of [tree, plain]) symlinkSync(target, join(folder, ".gitignore"));
  await expect(exportFiles(tree, { "key.pem": "key" })).rejects.toMatchObject({ code: "E_USAGE" });
  await exportFiles(plain, { "key.pem": "key" });
  expect([tree, plain].map((folder) => existsSync(join(folder, "key.pem")))).toEqual([false, true]);
  expect(readFileSync(target, "utf8")).toBe("mine");
});
