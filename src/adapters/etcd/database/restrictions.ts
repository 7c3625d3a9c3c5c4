/** What a database has that makes etcd refuse requests: alarms, users and roles. */
import { AlarmMember } from "../proto/rpc.ts";
import type { BoltFile } from "./bolt-file.ts";
import { decoded } from "./bolt-tree.ts";
import { authIn, type StoredAuth } from "./stored-auth.ts";

export interface Restrictions {
  readonly alarms: readonly AlarmMember[];
  readonly auth: StoredAuth;
  /** This revision begins at 1, and rises with each change of users or roles. */
  readonly authRevision: bigint;
}

/** @throws DamagedDatabase */
export function restrictionsIn(file: Pick<BoltFile, "entries">): Restrictions {
  const revision = [...file.entries("auth")].find(({ key }) => key.toString() === "authRevision");
  return {
    alarms: Array.from(file.entries("alarm"), (one) => decoded(one, "an alarm", () => AlarmMember.decode(one.key))),
    auth: authIn(file),
    authRevision: revision === undefined ? 1n : decoded(revision, "a revision", () => revision.value.readBigUInt64BE()),
  };
}
