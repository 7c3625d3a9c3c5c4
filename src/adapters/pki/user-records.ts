/** `users.json` in the records: the passwords that this machine has applied, and every machine's changes of users. */
import { join } from "node:path";
import { makeRecordsFolder } from "../../base/files/durable-file.ts";
import { readRecordFile } from "../../base/files/record-file.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { parseSwitch, type AuthSwitch } from "./auth-switch.ts";
import { writeRecord } from "./files.ts";
import type { PasswordDigest } from "./passwords.ts";
import { parseChanges, storedChanges, type UserChange, type UserChanges } from "./user-changes.ts";

/** "none": the user was created or updated without a password. `passwordAt` is that of the change that has set it. */
export type Applied = "none" | (PasswordDigest & Pick<UserChange, "passwordAt">);

export interface UserRecords {
  readonly users: Readonly<Record<string, Applied>>;
  readonly changes: UserChanges;
  readonly authentication?: AuthSwitch | undefined;
}

interface StoredUsers extends Pick<UserRecords, "users"> {
  /** Of 0.5.0, where a name without an entry in `users` is that of a removed user. */
  readonly created?: readonly string[];
  readonly changes?: unknown;
  readonly authentication?: unknown;
}

/** Format 1 has the users at the top. @throws QuorateError E_RECORD_FORMAT, E_RECORD_DAMAGED */
export function readUserRecords({ stateDir, auth }: Pick<Spec, "stateDir" | "auth">): UserRecords {
  const record = readRecordFile("users.json", join(stateDir, "users.json"));
  const stored = record?.format === 1 ? { users: record.value } : record?.value;
  const { users = {}, created = [], changes, authentication } = (stored ?? {}) as Partial<StoredUsers>;
  const earlier = created.map((user): [string, UserChange] => {
    // A restore by that release has also dropped the entry of a user whose password it has set back.
    const isRemoved = !Object.hasOwn(users, user) && !Object.hasOwn(auth?.users ?? {}, user);
    return [user, { at: 0, isCreated: true, isPending: true, ...(isRemoved && { isRemoved }) }];
  });
  return {
    users,
    changes: new Map([...earlier, ...parseChanges(changes)]),
    authentication: parseSwitch(authentication),
  };
}

export async function writeUserRecords(
  stateDir: string,
  { users, changes, authentication }: UserRecords,
): Promise<void> {
  await makeRecordsFolder(stateDir);
  await writeRecord(stateDir, "users.json", {
    users,
    ...(changes.size > 0 && { changes: storedChanges(changes) }),
    ...(authentication && { authentication }),
  });
}
