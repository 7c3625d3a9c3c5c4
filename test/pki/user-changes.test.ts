/** The records of users on two machines, joined through the shared value, and applied to old data. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { AuthData } from "../../src/adapters/etcd/database/auth-values.ts";
import { openPasswords } from "../../src/adapters/pki/user-passwords.ts";
import { entriesWithoutHashes } from "../../src/adapters/records/exported-entries.ts";
import { usersValue, valuesWithoutHashes } from "../../src/adapters/records/shared/users-value.ts";
import { changesAfter, withChanges } from "../../src/data/salvage/later-users.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { testFolder } from "./test-folder.ts";

const users = { app: { roles: [], password: { kind: "generated" } } } as const;

function machine(isSigned = true) {
  const auth = { enabled: true, exclusive: false, roles: {}, users };
  const spec = { ...sampleSpec(), stateDir: join(testFolder(), "state"), auth };
  const passwords = openPasswords(spec, {});
  const value = usersValue(spec, isSigned);
  async function setPassword(hash: string, revision: bigint): Promise<void> {
    const renewing = openPasswords(spec, { anew: ["app"] });
    const password = await renewing.of("app", true);
    await renewing.beginChange("app", "creation");
    await renewing.record("app", password);
    await renewing.settle({ revision, hashes: new Map([["app", btoa(hash)]]) });
  }
  async function remove(revision: bigint): Promise<void> {
    await passwords.recordRemoval("app");
    await passwords.settle({ revision, hashes: new Map() });
  }
  /** @returns the hash that `app` has after a restore of a backup with this auth revision */
  async function restored(revision: bigint): Promise<string | undefined> {
    const app = { name: Buffer.from("app"), password: Buffer.from("of the backup"), roles: [], options: undefined };
    const backup: AuthData = { revision, users: new Map([["app", app]]), roles: new Map() };
    const later = changesAfter(await passwords.changes(), revision, { at: 1 });
    const user = withChanges(backup, later, new Map()).users.get("app");
    return user && Buffer.from(user.password).toString();
  }
  return { spec, passwords, value, setPassword, remove, restored };
}

test("the records amend a backup only where they are later", async () => {
  const [a, b] = [machine(), machine()];
  await a.setPassword("new", 10n);
  await b.value.adopt(await a.value.read());
  expect([await b.restored(9n), await b.restored(10n)]).toEqual(["new", "of the backup"]);
  await a.remove(12n);
  await b.value.adopt(await a.value.read());
  expect([await b.restored(11n), await b.restored(12n)]).toEqual([undefined, "of the backup"]);
});

test("an older copy takes no removal back", async () => {
  const a = machine();
  await a.setPassword("new", 10n);
  const older = await a.value.read();
  await a.remove(12n);
  await a.value.adopt(older);
  await a.value.adopt(undefined);
  expect(await a.passwords.created()).toEqual([{ user: "app", isRemoved: true }]);
});

test("a password that another machine has replaced is neither given out nor applied again", async () => {
  const [a, b] = [machine(), machine()];
  await a.setPassword("first", 10n);
  await b.value.adopt(await a.value.read());
  await b.setPassword("second", 11n);
  await a.value.adopt(await b.value.read());
  expect([await a.passwords.of("app"), await a.passwords.isCurrent("app")]).toEqual([undefined, true]);
  expect(await b.passwords.of("app")).toBeDefined();
});

test("a run that is killed before etcd has a new password sets it the next time", async () => {
  const a = machine();
  await a.setPassword("first", 10n);
  const killed = openPasswords(a.spec, { anew: ["app"] });
  const password = await killed.of("app", true);
  await killed.beginChange("app", "password");
  expect(await a.passwords.isCurrent("app")).toBe(false);
  expect((await a.passwords.of("app", true))?.reveal()).toBe(password?.reveal());
});

test("records that nobody has signed take a password or a user away, and give neither", async () => {
  const [forger, b] = [machine(), machine(false)];
  await forger.setPassword("forged", 10n);
  await b.value.adopt(await forger.value.read());
  expect(await b.restored(9n)).toBe("");
  await forger.remove(11n);
  await b.value.adopt(await forger.value.read());
  await forger.setPassword("forged", 12n);
  await b.value.adopt(await forger.value.read());
  expect(await b.restored(9n)).toBeUndefined();
});

test("the hashes can be left out of the shared value, and are in no export", async () => {
  const a = machine();
  await a.setPassword("canary", 10n);
  const values = { users: { generation: 1, value: await a.value.read() } };
  const files = {
    "users.json": readFileSync(join(a.spec.stateDir, "users.json"), "utf8"),
    "shared.json": JSON.stringify({ values, agreed: { users: "digest" } }),
  };
  for (const text of Object.values(files)) expect(text).toContain(btoa("canary"));
  const entries = entriesWithoutHashes(Object.entries(files).map(([path, text]) => ({ path, base64: btoa(text) })));
  const exported = entries.map((entry) => ("base64" in entry ? atob(entry.base64) : ""));
  for (const text of [...exported, JSON.stringify(valuesWithoutHashes(values))])
    expect(text).not.toContain(btoa("canary"));
  expect(exported[0]).toContain('"app"');
});

test("the users that 0.5.0 has created and removed are shared, and stay out of a restore", async () => {
  const [a, b] = [machine(), machine()];
  mkdirSync(a.spec.stateDir);
  const stored = { format: 2, users: { flannel: "none" }, created: ["flannel", "gone"] };
  writeFileSync(join(a.spec.stateDir, "users.json"), JSON.stringify(stored));
  await b.value.adopt(await a.value.read());
  expect(await b.passwords.created()).toEqual([
    { user: "flannel", isRemoved: false },
    { user: "gone", isRemoved: true },
  ]);
  expect([...changesAfter(await b.passwords.changes(), 99n, { at: Date.now() }).keys()]).toEqual(["gone"]);
});
