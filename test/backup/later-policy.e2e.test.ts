/**
 * Two machines back up one cluster, and one has an older `backup.encrypt`. The real age judges.
 * @module-tag promise/stays-encrypted
 */
import { spawnSync } from "node:child_process";
import { globSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { generateHybridIdentity, generateX25519Identity, identityToRecipient } from "age-encryption";
import { afterAll, beforeAll, expect, it } from "vitest";
import { Colleagues, type Colleague } from "../records/colleagues.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { needProgram } from "../support/programs.ts";

const age = needProgram("age");
const team = new Colleagues("3.5.30");
const alice = team.founder;
const location = join(alice.folder, "location");
const recipients: Record<string, string> = {};
let bob: Colleague;

const fileFor = (...names: readonly string[]): Promise<string> => {
  const encrypt = names.length === 0 ? "" : `, encrypt: { recipients: [${names.map((name) => recipients[name])}] }`;
  return team.file(1, `backup: { to: ${location}, verify: false${encrypt} }`);
};

/** Whose identity opens this file; "everybody" if it is in clear. */
function readersOf(path: string): string[] {
  if (!path.endsWith(".age")) return ["everybody"];
  const opens = (name: string) => spawnSync(age, ["-d", "-i", join(alice.folder, name), "-o", "/dev/null", path]);
  return ["ann", "ben", "cat"].filter((name) => opens(name).status === 0);
}

const stored = (pattern: string): string[] => globSync(join(location, pattern)).sort();
const snapshots = (): string[] => stored("**/snapshot.db*");
const readersOfLast = (): string[] => readersOf(snapshots().at(-1)!);

beforeAll(async () => {
  for (const name of ["ann", "ben", "cat"]) {
    const identity = await generateX25519Identity();
    writeFileSync(join(alice.folder, name), `${identity}\n`);
    recipients[name] = await identityToRecipient(identity);
  }
  recipients["quantum"] = await identityToRecipient(await generateHybridIdentity());
  alice.text = await fileFor();
  await alice.ends(0, "up", "--yes");
  await alice.ends(0, "backup");
  bob = await (await team.exported("--for", "bob"))();
});
afterAll(() => team.leave());

it("after an encrypted backup, a file without `encrypt` stores backups and segments for its recipients", async () => {
  bob.text = await fileFor("ann", "ben");
  await bob.ends(0, "backup");
  expect(await alice.ends(3, "backup")).toContain("--accept-revert");
  expect(readersOfLast()).toEqual(["ann", "ben"]);
  const before = stored("**");
  await team.etcdctl(["put", "secret", "1"]);
  await alice.ends(3, "archive", "--once");
  const segments = stored("**/*.gz*").filter((path) => !before.includes(path));
  expect(new Set(segments.map((path) => readersOf(path).join()))).toEqual(new Set(["ann,ben"]));
});

it("a recipient whom an `up` has taken out gets no backup, also before the next one of that machine", async () => {
  alice.text = bob.text;
  await alice.ends(0, "up", "--yes");
  bob.text = await fileFor("ann", "cat");
  await bob.ends(0, "up", "--yes");
  expect(await alice.ends(3, "backup")).toContain("applied by bob");
  expect(readersOfLast()).toEqual(["ann", "cat"]);
});

it("after a passphrase, a backup in clear is refused until the flag says that it is meant", async () => {
  writeFileSync(join(bob.folder, "pp"), "several words\n", { mode: 0o600 });
  bob.text = await team.file(1, `backup: { to: ${location}, verify: false, encrypt: { passphrase-file: pp } }`);
  await bob.ends(0, "backup");
  await bob.ends(0, "up", "--yes");
  alice.text = await fileFor();
  const before = snapshots();
  expect(await alice.ends(1, "backup")).toMatch(/E_BACKUP_POLICY.*--accept-revert/);
  expect(snapshots()).toEqual(before);
  await alice.ends(0, "backup", "--accept-revert");
  expect(readersOfLast()).toEqual(["everybody"]);
});

it("`plan` and `advise` name recipients of both kinds", async () => {
  bob.text = await fileFor("ann", "quantum");
  const both = /post-quantum (and classic )?recipients/;
  expect(await bob.ends(0, "plan")).toMatch(both);
  expect((await bob.quorate("advise")).stdout.replaceAll(/\s+/g, " ")).toMatch(both);
  expect(await bob.ends(1, "backup", "--accept-revert")).toContain("E_BACKUP_KEY");
});

it("an upgrade on a machine without an identity leaves its snapshot encrypted for the recipients", async () => {
  bob.text = (await fileFor("ann")).replace(etcdFolder(team.version), join(etcdFolder(team.version), ".."));
  await bob.ends(0, "upgrade", "--to", "3.6.16", "--yes", "--accept-downtime");
  const saved = globSync(join(bob.records, "snapshots", "*.db*"));
  expect(new Set(saved.flatMap(readersOf))).toEqual(new Set(["ann"]));
});
