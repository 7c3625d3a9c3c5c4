/** For whom a backup is encrypted, after other machines have decided otherwise. */
import { expect, it } from "vitest";
import { choosePolicy, type LaterPolicy } from "../../src/data/backup/policy.ts";

const later = (recipients: string[], more: Partial<LaterPolicy> = {}): LaterPolicy => ({
  source: "the last backup",
  isEncrypted: recipients.length > 0,
  isSigned: true,
  recipients,
  takenOut: [],
  ...more,
});

it.each([
  ["a first recipient", ["a"], [later([])], ["a"], []],
  ["a further one", ["a", "b"], [later(["a"])], ["a", "b"], []],
  ["one fewer", ["a"], [later(["a", "b"])], ["a"], ["b"]],
  ["none, as before", [], [later([], { takenOut: ["b"] })], [], ["b"]],
  ["one that only an unknown key has had", ["a"], [later(["x"], { isSigned: false })], ["a"], []],
])("%s is the machine's own choice", (_name, own, policies, recipients, takenOut) => {
  expect(choosePolicy(own, policies)).toEqual({ policy: { recipients, takenOut } });
});

it.each([
  ["clear", [], [later(["a"])], ["a"]],
  ["a recipient who was taken out", ["a", "b"], [later(["a", "c"], { takenOut: ["b"] })], ["a", "c"]],
  ["a passphrase that was taken out", ["passphrase"], [later(["a"], { takenOut: ["passphrase"] })], ["a"]],
  ["one whom another location has taken out", [], [later(["a", "b"]), later(["a"], { takenOut: ["b"] })], ["a"]],
  ["a list that is known to be older", ["a"], [later(["a", "b"], { supersedes: true })], ["a", "b"]],
  ["clear, beside a forged policy", [], [later(["x"], { isSigned: false }), later(["a"])], ["a"]],
])("%s gives way to the signed recipients", (_name, own, policies, recipients) => {
  expect(choosePolicy(own, policies)).toMatchObject({ policy: { recipients }, deviation: expect.any(String) });
});

it.each([
  ["a passphrase", [], later(["passphrase"])],
  ["recipients that an earlier release has not recorded", [], later([], { isEncrypted: true })],
  ["an unknown key", [], later(["x"], { isSigned: false })],
  ["an unknown key that has taken one out", ["a"], later(["x"], { isSigned: false, takenOut: ["a"] })],
])("%s can only refuse, until the flag says that it is meant", (_name, own, policy) => {
  expect(() => choosePolicy(own, [policy])).toThrow(
    expect.objectContaining({ code: "E_BACKUP_POLICY", next: expect.stringContaining("--accept-revert") }),
  );
  expect(choosePolicy(own, [policy], true)).toEqual({ policy: { recipients: own, takenOut: [] } });
});
