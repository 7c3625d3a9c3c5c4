/** Keys and values. */
import { CompactionRequest, KVDefinition } from "../proto/rpc.ts";
import type { Caller } from "../transport/caller.ts";
import { methodOf } from "../transport/method.ts";
import type { Kv } from "./api.ts";
import { deleteRangeRequest, putRequest, rangeRequest, txnRequest } from "./requests.ts";

const { methods } = KVDefinition;
const range = methodOf(KVDefinition, methods.range);
const put = methodOf(KVDefinition, methods.put);
const deleteRange = methodOf(KVDefinition, methods.deleteRange);
const txn = methodOf(KVDefinition, methods.txn);
const compact = methodOf(KVDefinition, methods.compact);

export function kvOf(caller: Caller): Kv {
  return {
    range: (key, options, call) => caller.unary(range, rangeRequest(key, options), call),
    put: (key, value, options, call) => caller.unary(put, putRequest(key, value, options), call),
    deleteRange: (key, options, call) => caller.unary(deleteRange, deleteRangeRequest(key, options), call),
    txn: (parts, call) => caller.unary(txn, txnRequest(parts), call),
    compact: (revision, options, call) =>
      caller.unary(compact, CompactionRequest.create({ revision, physical: options?.physical ?? false }), call),
  };
}
