/** Users and roles, when the file names any. */
import type { Observation } from "../observe/observation.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { deviates, notSeen, transient, type Deviation } from "./deviation.ts";

export function userDeviations({ auth: desired }: Spec, { auth: observed }: Observation): Deviation[] {
  if (desired === undefined) return [];
  // Rebuilt records cannot see users until the CA is changed, and the plan says so.
  if (observed?.state === "refused" && observed.isBorrowed === true) return [];
  if (observed?.state !== "seen") {
    const why = observed?.state === "refused" ? "etcd does not show them to this user" : "no member could be asked";
    return [transient(notSeen(undefined, "the users and roles of the file", why))];
  }
  const users = Object.entries(desired.users).flatMap(([user, { roles, password }]) => {
    const has = observed.users[user];
    if (has === undefined) return [deviates(undefined, `the user ${user}`, "none")];
    // The plan names a password that cannot be read. A restore compares the others by a login, where it can.
    const isStale = observed.stale.includes(user) && observed.unreadable[user] === undefined;
    const expected = `the password of ${user} as given`;
    const differs =
      observed.enabled && password?.kind !== "prompt"
        ? deviates(undefined, expected, "another")
        : notSeen(undefined, expected, "the records do not show that it was set");
    const stale = isStale ? [differs] : [];
    return isSame(has, roles)
      ? stale
      : [...stale, deviates(undefined, `${user} with ${listText(roles)}`, listText(has))];
  });
  const roles = Object.entries(desired.roles).flatMap(([role, grants]) => {
    const has = observed.roles[role];
    if (has === undefined) return [deviates(undefined, `the role ${role}`, "none")];
    return isSame(has, grants) ? [] : [deviates(undefined, `the role ${role} with ${listText(grants)}`, listText(has))];
  });
  const extra = [
    ...Object.keys(observed.users).filter((user) => desired.users[user] === undefined && user !== observed.self),
    ...Object.keys(observed.roles).filter((role) => desired.roles[role] === undefined),
  ];
  return [
    ...(observed.enabled === desired.enabled
      ? []
      : [deviates(undefined, `authentication ${onOff(desired.enabled)}`, onOff(observed.enabled))]),
    ...users,
    ...roles,
    ...(desired.exclusive
      ? extra.map((name) => deviates(undefined, "the users and roles of the file alone", name))
      : []),
  ];
}

const isSame = (a: readonly string[], b: readonly string[]): boolean =>
  JSON.stringify(a.toSorted()) === JSON.stringify(b.toSorted());

const listText = (all: readonly string[]): string => (all.length === 0 ? "nothing" : all.join(", "));

const onOff = (enabled: boolean): string => (enabled ? "on" : "off");
