import type { KeySet } from "../../data/keys/key-set.js";
import type { ChangeResult } from "../change/result.js";
import type { Context } from "../context.js";
import { readKeys, type ReadKeysOptions } from "./read-keys.js";
import { writeKeys, type WriteKeysOptions } from "./write-keys.js";

/** By default from the latest proven backup. */
export interface RestoreKeysOptions extends Omit<WriteKeysOptions, "keys">, ReadKeysOptions {
  /** Only the keys that begin with this; "" chooses all. */
  readonly prefix: string | Uint8Array;
}

/** Put chosen keys of a backup back into the running cluster. */
export function restoreKeys(context: Context, options: RestoreKeysOptions): Promise<ChangeResult> {
  return readKeysToRestore(context, options, (keys) => writeKeys(context, { ...options, keys }));
}

/** Like `readKeys`, but by default from the latest proven backup. */
export function readKeysToRestore<T>(
  context: Context,
  options: ReadKeysOptions,
  work: (keys: KeySet) => Promise<T>,
): Promise<T> {
  const isChosen = options.living === true || (options.snapshot ?? options.revision ?? options.time) !== undefined;
  const backup = options.backup ?? (isChosen ? undefined : "proven");
  return readKeys(context, { ...options, backup }, work);
}
