/** Advised commands that read keys again from where they came. */
import { quorate, withBlank } from "../../base/errors/advice.ts";
import type { Command } from "../../base/errors/remedy.ts";
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import type { KeyOrigin, KeySet } from "./key-set.ts";
import { keyText } from "./key-text.ts";

/** @param origin undefined for the running cluster's own history */
export function commandOn(origin: KeyOrigin | undefined, ...args: readonly string[]): Command {
  if (origin === undefined) return quorate(...args);
  if ("backup" in origin) return quorate(...args, "--from", origin.backup);
  const words = [...args, "--snapshot", origin.file, ...(origin.skipHashCheck === true ? ["--skip-hash-check"] : [])];
  return origin.needsIdentity === true ? withBlank(quorate(...words, "--identity", "KEY_FILE")) : quorate(...words);
}

/** @returns undefined when no command prints this value, as for one that only a WAL has */
export async function printCommand(
  keys: KeySet,
  kv: KeyValue,
  ...flags: readonly string[]
): Promise<Command | undefined> {
  const place = keys.locate === undefined ? keys : await keys.locate(kv);
  if (place === undefined) return undefined;
  return commandOn(place.origin, "keys", "get", keyText(kv.key), ...flags, "--revision", String(place.revision));
}
