/** An object while its restore is planned. */
import type { ByHand } from "../../../base/errors/remedy.ts";
import { byHand } from "../../../base/errors/advice.ts";
import { advised } from "../../../base/errors/instructions.ts";
import type { KeyValue } from "../../../adapters/etcd/keys/api.ts";
import type { KeySet } from "../../keys/key-set.ts";
import { printCommand } from "../../keys/origin-command.ts";
import { decodeObject } from "../decode/decode-object.ts";
import type { Edit } from "../decode/edit-value.ts";
import type { Encryption } from "../decode/stored-form.ts";
import { textAt, type JsonObject } from "../json.ts";
import { parseObjectKey, type ObjectKey } from "../object-key.ts";
import type { RestoredObject } from "./restored-object.ts";

export interface Item extends ObjectKey {
  readonly key: string;
  readonly kv: KeyValue;
  /** undefined for a value that is encrypted or has a `problem`. */
  readonly json: JsonObject | undefined;
  readonly encryption: Encryption | undefined;
  readonly problem: string | undefined;
  action: RestoredObject["action"];
  readonly edits: Edit[];
  readonly notes: string[];
  /** Without `next`, the object has to be created by hand. */
  shortfall?: Omit<Shortfall, "next"> & { readonly next: string | undefined };
}

/** Something of an object that the operator expects back, and will not get. */
export interface Shortfall {
  readonly message: string;
  readonly next: string;
  /** The same as `next`, where that has a command which needs the cluster's flags. */
  readonly remedy?: ByHand;
}

/** The two sides of a restore. */
export interface Sides {
  readonly root: string;
  readonly source: KeySet;
  readonly living: KeySet;
}

export function itemOf(root: string, kv: KeyValue): Item {
  const key = Buffer.from(kv.key).toString();
  const place = parseObjectKey(root, key) ?? { resource: "", namespace: undefined, name: key };
  const { object: json, encryption, problem } = decodeObject(kv.value);
  return { ...place, key, kv, json, encryption, problem, action: "restore", edits: [], notes: [] };
}

/** The objects below a prefix that `isWanted` accepts. */
export async function readItems(
  keys: KeySet,
  root: string,
  prefix: string,
  isWanted?: (object: ObjectKey) => boolean,
): Promise<Item[]> {
  const only = (key: string): boolean => {
    const object = parseObjectKey(root, key);
    return object !== undefined && isWanted?.(object) !== false;
  };
  const items: Item[] = [];
  for await (const kv of keys.list(prefix, isWanted && only))
    if (only(Buffer.from(kv.key).toString("latin1"))) items.push(itemOf(root, kv));
  return items;
}

export async function readItem(keys: KeySet, root: string, key: string): Promise<Item | undefined> {
  const kv = await keys.get(key);
  return kv && itemOf(root, kv);
}

export const isRestored = ({ action }: Item): boolean => action === "restore";

export const uidOf = ({ json }: Item): string => textAt(json, "metadata", "uid");

/** When its deletion began; "" when it has not. */
export const deletionOf = ({ json }: Item): string => textAt(json, "metadata", "deletionTimestamp");

export function leaveOut(item: Item, reason: string): void {
  item.action = "leave-out";
  item.notes.push(reason);
}

/** Leaves out an object that nothing in Kubernetes makes again, so that the restore is incomplete. */
export function giveUp(item: Item, reason: string, next?: string): void {
  leaveOut(item, reason);
  item.shortfall = { message: `${item.resource}/${item.name} is not restored: ${reason}`, next };
}

export async function shortfallsOf(items: readonly Item[], source: KeySet): Promise<Shortfall[]> {
  const shortfalls: Shortfall[] = [];
  for (const item of items) {
    if (item.shortfall === undefined) continue;
    const { next } = item.shortfall;
    shortfalls.push({ ...item.shortfall, ...(next === undefined ? await createByHand(item, source) : { next }) });
  }
  return shortfalls;
}

async function createByHand({ kv, json }: Item, source: KeySet): Promise<Omit<Shortfall, "message">> {
  const next = "create it from your own manifest";
  const print = await printCommand(source, kv, ...(json === undefined ? [] : ["-o", "yaml"]));
  return print === undefined ? { next } : advised(byHand`${next}; ${print} prints the stored value`);
}
