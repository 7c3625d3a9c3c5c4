/** How the users and roles of a repaired cluster differ from those of its old data. */
import type { UserDifference } from "../data/salvage/user-differences.ts";
import type { RestoredUsers } from "../engine/plan/restoration.ts";
import type { Diagnosis } from "../engine/recovery/diagnosis.ts";
import { printable } from "./printable.ts";

type Texts = Readonly<Record<UserDifference["change"], string>>;

const ifKept: Texts = {
  added: "is not in the backup",
  removed: "is only in the backup, and stays out",
  password: "has another password than in the backup",
  rights: "has other rights than in the backup",
};

const ifSetBack: Texts = {
  added: "is not in the backup, and goes",
  removed: "comes back",
  password: "gets the password of the backup again",
  rights: "gets the rights of the backup again",
};

function headOf({ source, witness }: RestoredUsers): string {
  switch (source) {
    case "present":
      return `the present ones, as ${witness} has them`;
    case "records":
      return "the backup's, with what the records and the cluster file say; no member shows later ones";
    case "other":
      return "those of this data, which is another cluster's";
    case "backup":
      return "the backup's, as --auth-from-backup asks";
  }
}

/** One paragraph each. */
export function restoredUsersTexts(users: RestoredUsers): string[] {
  const { source, differences, unset } = users;
  const texts = source === "backup" ? ifSetBack : ifKept;
  const isFlagOfUse = source !== "backup" && differences.length > 0;
  return [
    headOf(users),
    ...differences.map(({ kind, name, change }) => `the ${kind} ${printable(name)} ${texts[change]}`),
    ...unset.map(
      (name) => `no password of ${printable(name)} is valid until one is set, since the present one is unknown here`,
    ),
    ...(isFlagOfUse
      ? ["to take the backup's users, roles and passwords instead, restore with --auth-from-backup"]
      : []),
  ];
}

const ifEnabled: Texts = {
  added: "is added",
  removed: "is only in the survivor's data, and stays out",
  password: "gets the present password",
  rights: "gets the present rights",
};

/** One paragraph each. */
export function recoveredUsersTexts({ userDifferences = [], enabledAuth }: Diagnosis): string[] {
  if (enabledAuth === undefined) return userDifferences.map(missedChangeText);
  return [
    `Authentication was enabled after the survivor's last entry, according to ${enabledAuth.witness}, and is on from the first start.`,
    ...userDifferences.map(({ kind, name, change }) => `The ${kind} ${printable(name)} ${ifEnabled[change]}.`),
    ...enabledAuth.unset.map(
      (name) => `No password of ${printable(name)} is valid until one is set, since the present one is unknown here.`,
    ),
  ];
}

/** While authentication stays as it is, a recovery only removes, and replaces passwords. */
const missedChangeText = ({ kind, name, change }: UserDifference): string =>
  change === "removed"
    ? `The ${kind} ${printable(name)} was removed after the survivor's last entry, and stays out.`
    : `The password of ${printable(name)} was replaced after the survivor's last entry, and the old one stays invalid.`;
