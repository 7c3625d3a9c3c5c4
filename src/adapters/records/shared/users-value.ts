/** The shared value `users`: whom quorate has created and removed, and etcd's hashes of their passwords. */
import type { Spec } from "../../../cluster-file/spec.ts";
import { joinChanges, parseChanges, storedChanges, withoutHashes, type StoredChanges } from "../../pki/user-changes.ts";
import { readUserRecords, writeUserRecords } from "../../pki/user-records.ts";
import type { SharedContent } from "./content.ts";
import type { SharedValue } from "./values.ts";

/** @param isSigned otherwise no machine would take a hash, so none is stored on the hosts */
export function usersValue(spec: Spec, isSigned: boolean): SharedValue<StoredChanges> {
  return {
    isJoined: true,
    async read() {
      const stored = storedChanges(readUserRecords(spec).changes).map(({ isUnconfirmed: _own, ...change }) => change);
      if (stored.length === 0) return undefined;
      return isSigned ? stored : withoutHashes(stored);
    },
    async adopt(theirs) {
      const records = readUserRecords(spec);
      const changes = joinChanges(records.changes, parseChanges(theirs), isSigned);
      await writeUserRecords(spec.stateDir, { ...records, changes });
    },
  };
}

/** The same values for a way that must carry no hash. Whoever takes them reads the hashes from etcd at the next run. */
export function valuesWithoutHashes<Values extends SharedContent["values"]>(values: Values): Values {
  const { users } = values;
  return users === undefined ? values : { ...values, users: { ...users, value: withoutHashes(users.value) } };
}
