/** Reads a backup or the running cluster. It is loaded only for these, so that a file is read sooner. */
import type { KeySet } from "../../data/keys/key-set.js";
import type { Usage } from "../../data/keys/usage/usage.js";
import { du, type DuOptions } from "../../library/files/du.js";
import { readKeys, type ReadKeysOptions } from "../../library/keys/read-keys.js";
import { reachedLines } from "../../render/archive-text.js";
import type { ConnectionFlags } from "../connection/flags.js";
import { followJob, type OnEvent } from "../follow-job.js";
import type { Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { contextOf } from "../world.js";

type Flags = VaultOptions & ConnectionFlags;

export function withClusterKeys<T>(
  session: Session,
  flags: Flags,
  reading: ReadKeysOptions,
  work: (keys: KeySet) => Promise<T>,
): Promise<T> {
  const onEvent: OnEvent = (event) => event.type === "moment-reached" && session.note(...reachedLines(event.reached));
  return readKeys(contextOf(session, flags), { ...reading, onEvent }, work);
}

export const duOfCluster = (session: Session, flags: Flags, options: DuOptions): Promise<Usage> =>
  du(contextOf(session, flags), { ...options, ...followJob(session) });
