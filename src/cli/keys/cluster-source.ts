/** Reads a backup or the running cluster. It is loaded only for these, so that a file is read sooner. */
import type { KeySet } from "../../data/keys/key-set.ts";
import type { Usage } from "../../data/keys/usage/usage.ts";
import { du, type DuOptions } from "../../jobs/keys/du.ts";
import { readKeys, type ReadKeysOptions } from "../../jobs/keys/read-keys.ts";
import { readCheckedKeys, revisionInCluster } from "../../jobs/keys/revision-source.ts";
import type { ConnectionFlags } from "../connection/flags.ts";
import { followJob, type OnEvent } from "../follow-job.ts";
import type { Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";
import { printSourceEvent } from "./source-events.ts";

type Flags = VaultOptions & ConnectionFlags;

export function withClusterKeys<T>(
  session: Session,
  flags: Flags,
  reading: ReadKeysOptions,
  work: (keys: KeySet) => Promise<T>,
): Promise<T> {
  const onEvent: OnEvent = (event) => printSourceEvent(session, event);
  return readKeys(contextOf(session, flags), { ...reading, onEvent }, work);
}

export async function withKeysOfRevision<T>(
  session: Session,
  flags: Flags,
  reading: ReadKeysOptions,
  work: Record<"live" | "stored", (keys: KeySet) => Promise<T>>,
): Promise<T> {
  const context = contextOf(session, flags);
  const options: ReadKeysOptions = { ...reading, onEvent: (event) => printSourceEvent(session, event) };
  return (await revisionInCluster(context, options)) === undefined
    ? readCheckedKeys(context, options, work.stored)
    : readKeys(context, { ...options, living: true }, work.live);
}

export const duOfCluster = (session: Session, flags: Flags, options: DuOptions): Promise<Usage> =>
  du(contextOf(session, flags), { ...options, ...followJob(session) });
