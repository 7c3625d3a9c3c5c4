/** Which writes are only in the data that a repair moves aside. */
import { requestIn, type LoggedRequest } from "../../adapters/etcd/wal/requests.js";
import type { RecoveryRecord } from "../observe/recovery-record.js";
import { appliedOf } from "./rank.js";
import type { StoredWrite, Survivor } from "./survivor.js";

export interface SetAside {
  readonly name: string;
  /** Its database has the revisions after the first of these, up to the second; absent when it has none of its own. */
  readonly revisions?: readonly [after: bigint, last: bigint] | undefined;
  /** The last changes in these revisions. */
  readonly stored: readonly StoredWrite[];
  /** Writes in its log that it did not know to be committed. */
  readonly logged: readonly LoggedRequest[];
  /** Why it may have more: a part of it cannot be read, or its values are not those of the others. */
  readonly doubt?: "unread" | "differs" | undefined;
}

/** How far the data reaches with which the cluster goes on. */
export interface Kept {
  readonly index: bigint;
  readonly revision: bigint;
}

/** @param recovery the latest one, which has removed the members that are called so @returns nothing for a lost disk */
export function setAsideOf(one: Survivor, kept: Kept, recovery: RecoveryRecord | undefined): SetAside[] {
  const { name, log, store, damage } = one;
  if (damage?.kind === "lost-disk" && one.id === undefined) return [];
  const isOld = damage?.kind === "removed" && recovery !== undefined;
  const shared = isOld ? { index: 0n, revision: BigInt(recovery.revision) } : kept;
  const isAhead = store !== undefined && appliedOf(one) > shared.index && store.revision > shared.revision;
  const logged = (log?.tail ?? []).filter(({ index }) => index > shared.index && index > appliedOf(one));
  const isRead = log !== undefined && log.end.segment !== "" && log.damage?.torn !== false;
  // The survey keeps no committed entry, so those that its database lacks cannot be listed.
  const isListed = isRead && (log.commit <= shared.index || log.commit <= appliedOf(one));
  const unread = isListed ? undefined : "unread";
  return [
    {
      name,
      revisions: isAhead ? [shared.revision, store.revision] : undefined,
      stored: isAhead ? (store.recent ?? []).filter(({ revision }) => revision > shared.revision) : [],
      logged: logged.map(requestIn).filter(({ keys, writes }) => writes || keys.length > 0),
      doubt: damage?.kind === "differing-data" || damage?.kind === "forked" ? "differs" : unread,
    },
  ];
}
