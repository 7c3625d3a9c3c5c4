/** How the users and roles of two databases differ. It shows no hash. Pure. */
import type { Role, User } from "../../adapters/etcd/proto/auth.ts";

export interface UserDifference {
  readonly kind: "user" | "role";
  readonly name: string;
  /** In the later state. rights: the roles of a user, or the permissions of a role. */
  readonly change: "added" | "removed" | "password" | "rights";
}

interface UsersAndRoles {
  readonly users: ReadonlyMap<string, User>;
  readonly roles: ReadonlyMap<string, Role>;
}

type Aspects = Partial<Record<UserDifference["change"], string>>;

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");

const ofUser = ({ password, roles }: User): Aspects => ({
  password: hex(password),
  rights: JSON.stringify(roles.toSorted()),
});

function ofRole({ keyPermission }: Role): Aspects {
  const grants = keyPermission.map(({ permType, key, rangeEnd }) => `${permType} ${hex(key)} ${hex(rangeEnd)}`);
  return { rights: grants.sort().join() };
}

export const userDifferences = (earlier: UsersAndRoles, later: UsersAndRoles): UserDifference[] => [
  ...differencesOf("user", earlier.users, later.users, ofUser),
  ...differencesOf("role", earlier.roles, later.roles, ofRole),
];

function differencesOf<T>(
  kind: UserDifference["kind"],
  earlier: ReadonlyMap<string, T>,
  later: ReadonlyMap<string, T>,
  aspectsOf: (entry: T) => Aspects,
): UserDifference[] {
  function changesOf(before: T | undefined, after: T | undefined): UserDifference["change"][] {
    if (before === undefined) return ["added"];
    if (after === undefined) return ["removed"];
    return (["password", "rights"] as const).filter((one) => aspectsOf(before)[one] !== aspectsOf(after)[one]);
  }
  return [...new Set([...earlier.keys(), ...later.keys()])]
    .sort()
    .flatMap((name) => changesOf(earlier.get(name), later.get(name)).map((change) => ({ kind, name, change })));
}
