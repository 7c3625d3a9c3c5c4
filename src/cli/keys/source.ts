/** Opens the keys that the operator has named. */
import type { Moment } from "../../data/archive/moment.js";
import type { KeySet } from "../../data/keys/key-set.js";
import { readKeys, type ReadKeysOptions } from "../../library/keys/read-keys.js";
import { reachedLines } from "../../render/archive-text.js";
import type { MomentOptions } from "../moment-options.js";
import type { Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { contextOf } from "../world.js";

export interface SourceOptions extends VaultOptions, MomentOptions {
  readonly from?: string;
  readonly prefix?: string;
}

/** The name that stands for the running cluster. */
export const living = "living";

export const momentOf = ({ from, revision, time }: SourceOptions): Moment => ({ name: from, revision, time });

export const choiceOf = ({ name, revision, time }: Moment): ReadKeysOptions =>
  name === living ? { living: true, revision, time } : { backup: name, revision, time };

/** Reports on standard error what was opened. */
export function withKeys<T>(
  session: Session,
  options: VaultOptions,
  moment: Moment,
  work: (keys: KeySet) => Promise<T>,
): Promise<T> {
  const reading: ReadKeysOptions = {
    ...choiceOf(moment),
    onEvent: (event) => event.type === "moment-reached" && session.note(...reachedLines(event.reached)),
  };
  return readKeys(contextOf(session, options), reading, (keys) => {
    if (reading.living === true) session.note(`Revision ${keys.revision} of ${keys.source}`);
    return work(keys);
  });
}
