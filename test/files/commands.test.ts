/**
 * The verbs that read a file, in a folder without a cluster file.
 * @module-tag slow
 */
import { execFileSync } from "node:child_process";
import { appendFileSync, mkdirSync, readdirSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { openSnapshot } from "../../src/jobs/open-snapshot.ts";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { demandDescribed } from "../cli/output.ts";
import { testFolder } from "../pki/test-folder.ts";
import { databaseOf, nodesIn, pageBytes, withDigest, type Write } from "./sample-database.ts";

const filler = Array.from({ length: 40 }, (_, index): Write => [`/fill/${index}`, "f".repeat(2_000)]);
const db = await databaseOf([["/a", "first"], ["/a", "second"], ...filler]);
const snapshot = withDigest(db);
const later = withDigest(await databaseOf([["/a", "third"], ["/b", "new"], ...filler]));
const env = { ...process.env, NODE: process.execPath, ZIP: join(import.meta.dirname, "../backup/make-zip.mjs") };

/** A folder with the files `a`, `b` and `db`, in which the script has run. */
function place(script = "", files: Record<string, Buffer> = {}) {
  const cwd = testFolder();
  for (const [name, bytes] of Object.entries({ a: snapshot, b: later, db, ...files }))
    writeFileSync(join(cwd, name), bytes);
  const shell = (text: string): string => execFileSync("sh", ["-ec", text], { cwd, env, encoding: "utf8" });
  shell(script);
  const run = async (line: string): Promise<Said> => {
    const said = await quorate(line.split(" "), { cwd });
    if (line.includes("--json")) demandDescribed(line.split(" "), said.out);
    return said;
  };
  return { cwd, run, content: () => shell("find . -type f -exec cksum {} +") };
}

function edited(edit: (bytes: Buffer) => unknown): Buffer {
  const bytes = Buffer.from(snapshot);
  edit(bytes);
  return bytes;
}

const folder = "mkdir -p d/member/snap; cp db d/member/snap";
const oneLine = ({ err }: Said): string => err.replaceAll(/\s+(E_[A-Z_]+\s+)?/g, " ");

test.each([
  ["a snapshot", "cp a in", ""],
  ["a gz", "gzip < a > in", ""],
  ["a zip as k3s writes it", 'cp a on-demand-n-1766; "$NODE" "$ZIP" in on-demand-n-1766', ""],
  ["a copied database", "cp db in", " --skip-hash-check"],
  ["a data folder", `${folder}; mv d in`, " --skip-hash-check"],
  ["a tar.gz of a data folder", `${folder}; tar czf in d`, " --skip-hash-check"],
])("every verb reads %s, and leaves it as it is", async (_, script, flag) => {
  const { run, content } = place(script);
  const before = content();
  expect(await run("keys get /a --snapshot in")).toMatchObject({ code: 0, out: "second" });
  expect((await run("keys ls /fill/1 --snapshot in --json")).out.trim().split("\n")).toHaveLength(11);
  expect(await run("keys diff --snapshot in --snapshot a")).toMatchObject({ code: 0, out: "" });
  expect(JSON.parse((await run("du --snapshot in --json")).out).total).toMatchObject({ keys: 41, revisions: 42 });
  expect((await run(`export keys --snapshot in${flag}`)).out).toContain('{"type":"key","key":"/a","value":"second"}');
  expect(content()).toBe(before);
});

test("diff takes paths, also with a revision", async () => {
  const { run } = place();
  expect(await run("keys diff a ./b")).toMatchObject({
    code: 2,
    out: expect.stringMatching(/^~ \/a .*\n\+ \/b .*\n$/),
  });
  expect((await run("keys diff a@2 a@3")).out).toBe("~ /a  5 B, revision 2 -> 6 B, revision 3\n");
});

test("a database without a digest is only looked at, unless the operator accepts it", async () => {
  const { run } = place();
  expect(oneLine(await run("du --snapshot db"))).toContain("no digest confirms the database");
  for (const line of ["export keys", "backup verify", "du --check-hash"])
    expect(oneLine(await run(`${line} --snapshot db`)), line).toContain("add --skip-hash-check");
});

test("a changed value is noticed, and read only on request", async () => {
  const { run } = place("", { in: edited((bytes) => bytes.write("S", bytes.indexOf("second"))) });
  const refused = await run("keys get /a --snapshot in");
  expect(refused).toMatchObject({ code: 1, out: "" });
  expect(oneLine(refused)).toContain("does not end with its SHA-256");
  expect((await run("keys get /a --snapshot in --skip-hash-check")).out).toBe("Second");
});

test("a look at a large file says that its digest was not checked", async () => {
  const { run, cwd } = place();
  truncateSync(join(cwd, "db"), 129 << 20);
  appendFileSync(join(cwd, "db"), Buffer.alloc(32));
  const said = await run("keys get /a --snapshot db");
  expect(said.out).toBe("second");
  expect(oneLine(said)).toMatch(/SHA-256 was not checked.*--check-hash/);
  expect(oneLine(await run("keys get /a --snapshot db --check-hash"))).toContain("does not end with its SHA-256");
});

const [branch = 0] = nodesIn(db, 1);
const childAt = (index: number): number => branch + 16 + 16 * index + 8;

test.each([
  ["is cut", snapshot.subarray(0, 5 * pageBytes)],
  ["is empty", Buffer.alloc(0)],
  ["is no snapshot", Buffer.from("SQLite format 3\0".repeat(9_000))],
  ["of another program", withDigest(edited((bytes) => bytes.write("x", bytes.lastIndexOf("meta"))).subarray(0, -32))],
  ["a cycle of pages", edited((bytes) => bytes.writeUInt32LE(branch / pageBytes, childAt(2)))],
  ["referred to twice", edited((bytes) => bytes.copy(bytes, childAt(2), childAt(1), childAt(1) + 8))],
  ["has lost its entries", edited((bytes) => bytes.writeUInt16LE(0, branch + 10))],
  ["outside of the data", edited((bytes) => bytes.writeUInt32LE(1e9, childAt(2)))],
])("a bad file gets one error: %s", async (message, bytes) => {
  const { run } = place("", { in: bytes });
  for (const line of ["du", "keys get /a", "export keys --skip-hash-check"]) {
    const said = await run(`${line} --snapshot in --json`);
    expect(said.code, line).toBe(1);
    expect(said.out.trim().split("\n").at(-1), line).toMatch(new RegExp(`E_SNAPSHOT_FILE.*${message}`));
  }
});

test("a restore writes no directory from a database whose keys are cut off by a damaged count", async () => {
  const { run, cwd } = place("", { in: edited((bytes) => bytes.writeUInt16LE(0, branch + 10)) });
  const said = await run(
    "restore --snapshot in --skip-hash-check --to-dir new --initial-cluster x=http://127.0.0.1:2380",
  );
  expect(said.err).toContain("E_SNAPSHOT_FILE");
  expect(readdirSync(cwd)).not.toContain("new");
});

test("a database that is written while it is read gives no result", async () => {
  const { cwd } = place();
  const reading = openSnapshot("db", { cwd, quick: true }).readKeys({}, (keys) => {
    // The newer meta page is lost, so the file is in another transaction.
    writeFileSync(join(cwd, "db"), Buffer.from(db).fill(0, pageBytes, 2 * pageBytes));
    return keys.get("/a");
  });
  await expect(reading).rejects.toThrow("has changed while it was read");
});

const toFolder = "restore --snapshot a --to-dir new --initial-cluster";
const members = "x=https://x.etcd.invalid:2380,y=https://y.etcd.invalid:2380";

test("data folders are written for names that do not resolve, also after a killed run", async () => {
  const { run, cwd } = place("mkdir -p new/.x.quorate-incomplete/member/left");
  const said = await run(`${toFolder} ${members} --json`);
  expect(BigInt(JSON.parse(said.out).bumpedTo)).toBeGreaterThan(1_000_000_000n);
  expect(readdirSync(join(cwd, "new"))).toEqual([".gitignore", "x", "y"]);
  expect(readdirSync(join(cwd, "new/x/member"))).toEqual(["snap", "wal"]);
  expect((await run("keys get /a --snapshot new/y")).out).toBe("second");
});

test("separate runs write the same folders as one", async () => {
  const one = place();
  const two = place();
  const line = `${toFolder} ${members} --initial-cluster-token t --bump-revision 1000`;
  expect((await one.run(line)).out).toContain("continues at revision 1043");
  for (const name of ["x", "y"]) await two.run(`${line} --name ${name}`);
  const folders = (listing: string): string[] =>
    listing
      .split("\n")
      .filter((file) => !file.endsWith("/new/.gitignore"))
      .sort();
  expect(folders(two.content())).toEqual(folders(one.content()));
});

test("no folder is written when one exists", async () => {
  const { run, cwd } = place();
  mkdirSync(join(cwd, "new/y"), { recursive: true });
  expect((await run(`${toFolder} ${members}`)).err).toContain("E_FILE_EXISTS");
  expect(readdirSync(join(cwd, "new"))).toEqual(["y"]);
});

test.each([
  [`${toFolder} ../x=http://x:1`, "does not begin with a name"],
  [`${toFolder} x=x:2380`, "has no URL"],
  [`${toFolder} x=http://x:1,y=http://x:1`, "repeats a URL"],
  [`${toFolder} ${members} --name z`, "is not in --initial-cluster"],
  [`${toFolder} ${members} --name x`, "different IDs or revisions"],
  [`restore --snapshot a --initial-cluster ${members}`, "needs --to-dir"],
  ["backup verify 12 --snapshot a", "either a backup or a file"],
  ["keys ls --snapshot a --revision 99", "has the revisions 1 to 43, but not 99"],
  ["keys get /none --snapshot a", "quorate keys ls --snapshot a"],
  ["keys diff a b --snapshot a", "two sides, not 3"],
  ["du --snapshot none", "there is no file"],
])("refuses `%s`", async (line, message) => {
  const said = await place().run(line);
  expect(said.code).toBe(1);
  expect(oneLine(said)).toContain(message);
});

test("a snapshot whose digest is cut is read only with --skip-hash-check", async () => {
  const { run } = place("", { in: snapshot.subarray(0, -7) });
  expect(await run("du --snapshot in")).toMatchObject({ code: 1, err: expect.stringContaining("is cut") });
  expect((await run("du --snapshot in --skip-hash-check")).code).toBe(0);
});
