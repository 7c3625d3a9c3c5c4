/** Some keys of a set: those with a prefix or those with exact names, in their own place or below another prefix. */
import { bytesOf, type Bytes } from "../../adapters/etcd/keys/bytes.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { KeySet } from "./key-set.ts";

export interface KeySelection {
  /** All selected keys begin with this. */
  readonly prefix: Uint8Array;
  /** Only these keys are selected. They are in the order of their bytes, and each occurs once. */
  readonly names?: readonly Uint8Array[] | undefined;
}

export interface SelectionChoice {
  /** All keys by default. */
  readonly prefix?: Bytes | undefined;
  /** Exactly these keys, in place of a prefix. */
  readonly names?: readonly Bytes[] | undefined;
}

export const hasPrefix = (key: Uint8Array, prefix: Uint8Array): boolean => prefix.every((byte, at) => key[at] === byte);

export function commonPrefix(keys: readonly Uint8Array[]): Uint8Array {
  let [prefix = new Uint8Array()] = keys;
  for (const key of keys) while (!hasPrefix(key, prefix)) prefix = prefix.subarray(0, -1);
  return prefix;
}

/** @throws QuorateError E_USAGE */
export function selectionOf({ prefix = "", names }: SelectionChoice): KeySelection {
  if (names === undefined) return { prefix: bytesOf(prefix) };
  if (prefix.length > 0) throw new QuorateError("E_USAGE", "name either keys or a prefix");
  if (names.length === 0) throw new QuorateError("E_USAGE", "the list of keys is empty");
  if (names.some((name) => name.length === 0)) throw new QuorateError("E_USAGE", "the key is empty");
  const texts = new Set(names.map((name) => Buffer.from(name).toString("latin1")));
  const sorted = [...texts].sort().map((text) => Buffer.from(text, "latin1"));
  return { prefix: commonPrefix(sorted), names: sorted };
}

/** An export has only keys of its own prefix, so the cluster's others need not be read. */
export const comparedPrefix = ({ scope, exceedsScope }: KeySet, prefix: Uint8Array): Uint8Array =>
  scope !== undefined && exceedsScope !== true && hasPrefix(scope, prefix) ? scope : prefix;

/** A user who may read only the selected keys may read this one. */
export const readableKey = ({ prefix, names }: KeySelection): Uint8Array => names?.[0] ?? prefix;

/** Lists only the named keys, if there are names. Each is read by itself, so no rights on other keys are needed. */
export function onlyNamed(keys: KeySet, { names }: KeySelection): KeySet {
  if (names === undefined) return keys;
  return {
    ...keys,
    async *list(prefix) {
      for (const name of names.filter((one) => hasPrefix(one, bytesOf(prefix)))) {
        const kv = await keys.get(name);
        if (kv !== undefined) yield kv;
      }
    },
  };
}

export interface SelectedKeys {
  readonly keys: KeySet;
  readonly selection: KeySelection;
}

/** `to` replaces the selection's prefix, or else that of an export. It is put before the whole of a named key. */
export function movedTo(to: Uint8Array, { keys, selection }: SelectedKeys): SelectedKeys {
  const { scope = new Uint8Array() } = keys;
  const replaced = selection.prefix.length > 0 ? selection.prefix : scope;
  const from = selection.names === undefined ? replaced : new Uint8Array();
  const forth = (key: Uint8Array): Uint8Array => Buffer.concat([to, key.subarray(from.length)]);
  const back = (key: Uint8Array): Uint8Array => Buffer.concat([from, key.subarray(to.length)]);
  const moved: KeySet = {
    ...keys,
    scope: forth(scope),
    async *list(prefix) {
      const wanted = bytesOf(prefix);
      if (!hasPrefix(wanted, to) && !hasPrefix(to, wanted)) return;
      for await (const kv of keys.list(back(wanted))) yield { ...kv, key: forth(kv.key) };
    },
    async get(name) {
      const key = bytesOf(name);
      const kv = hasPrefix(key, to) ? await keys.get(back(key)) : undefined;
      return kv && { ...kv, key };
    },
  };
  return { keys: moved, selection: { prefix: forth(selection.prefix), names: selection.names?.map(forth) } };
}
