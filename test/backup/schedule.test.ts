import { expect, test } from "vitest";
import { stateOf } from "../../src/data/backup/state.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { putBackup, specWith, storeWith } from "./stores.ts";

const at = Date.parse("2026-03-02T10:00:00Z");

test.each<[object, boolean, number, string | undefined, string | undefined]>([
  [{}, false, 9_999, undefined, undefined],
  [{ every: "1h" }, true, 50, undefined, undefined],
  [{ every: "1h" }, true, 59, "backup", undefined],
  [{ every: "1h" }, true, 91, "backup", "has no backup of the last 1h"],
  [{ every: "1h" }, true, -60, "backup", "dated in the future"],
  [{ every: "1h" }, false, 1, "proof", "no backup of the last 1h is restore-tested"],
  [{ every: "1h", verify: false }, false, 1, undefined, undefined],
  [{ every: "1d", "verify-every": "1h" }, true, 60, "proof", undefined],
  [{ every: "1d", "verify-every": "1h" }, true, 91, "proof", "no test restore was made in the last 1h"],
])("%j, proven: %s, after %i minutes: due %s, overdue %s", async (settings, proven, minutes, due, overdue) => {
  const { store } = await storeWith(settings);
  await putBackup(store, 1, { at, proven });
  const state = stateOf(await readCatalogue(store), store.settings, at + minutes * 60_000);
  expect(state).toMatchObject({ due, overdue: overdue === undefined ? [] : [expect.stringContaining(overdue)] });
});

test("the RPO of a backup is the time until the next one, and each vault is overdue by itself", async () => {
  const { store, vault } = await storeWith({ every: "1h", to: ["one", "two"] });
  for (const number of [1, 3]) await putBackup({ ...store, vaults: [vault] }, number, { at: at + number * 1_000 });
  const { backups, overdue } = stateOf(await readCatalogue(store), store.settings, at + 10_000);
  expect(backups.map(({ rpoMs }) => rpoMs)).toEqual([7_000, 2_000]);
  expect(overdue).toEqual([expect.stringContaining("/two has no backup")]);
});

test.each<[object, string]>([
  [{ to: [] }, "no backup location"],
  [{ to: ["host:/srv"] }, "no directory, ssh:// or s3:// URL"],
  [{ to: ["ssh://host"] }, "names no directory"],
  [{ to: ["ssh://host/$(id)"] }, "its path"],
  [{ to: ["s3://key:secret@bucket"] }, "contains a password"],
  [{ to: ["s3://bucket?lokc=1d"] }, "unknown setting lokc"],
  [{ to: ["s3://bucket?lock=30"] }, "not a duration"],
  [{ to: ["a", "./a"] }, "listed twice"],
  [{ to: [".quorate/trial/pki/vault"] }, "`quorate destroy` removes"],
  [{ every: "0s" }, "too short"],
  [{ every: "1h", ping: "deadman.example.org/1" }, "no http or https URL"],
  [{ ping: "https://deadman.example.org/1" }, "only a schedule sends the ping"],
  [{ keep: { last: 0 } }, "no rule keeps"],
  [{ encrypt: { identity: "key" } }, "either for recipients or with a passphrase"],
  [{ encrypt: { recipients: ["AGE-SECRET-KEY-1"] } }, "not an age recipient"],
  [{ "ca-key": true }, "only in encrypted backups"],
])("the cluster file cannot have backup: %j", (backup, message) => {
  expect(() => specWith(backup)).toThrow(message);
});
