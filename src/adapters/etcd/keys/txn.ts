/** The parts of a transaction. */
import { Compare_CompareResult, Compare_CompareTarget, type Compare, type RequestOp } from "../proto/rpc.ts";
import { bytesOf, noBytes, type Bytes } from "./bytes.ts";
import type { DeleteRangeOptions, PutOptions, RangeOptions, Txn } from "./api.ts";
import { deleteRangeRequest, putRequest, rangeRequest, txnRequest } from "./requests.ts";

export type Comparison = "=" | "!=" | ">" | "<";

const results: Record<Comparison, Compare_CompareResult> = {
  "=": Compare_CompareResult.EQUAL,
  "!=": Compare_CompareResult.NOT_EQUAL,
  ">": Compare_CompareResult.GREATER,
  "<": Compare_CompareResult.LESS,
};

function comparing(
  target: Compare_CompareTarget,
  key: Bytes,
  comparison: Comparison,
  targetUnion: Compare["targetUnion"],
): Compare {
  return { target, result: results[comparison], key: bytesOf(key), targetUnion, rangeEnd: noBytes };
}

/** Comparisons. A key that does not exist has version, createRevision and modRevision 0. */
export const compare = {
  version: (key: Bytes, comparison: Comparison, value: bigint): Compare =>
    comparing(Compare_CompareTarget.VERSION, key, comparison, { $case: "version", value }),
  createRevision: (key: Bytes, comparison: Comparison, value: bigint): Compare =>
    comparing(Compare_CompareTarget.CREATE, key, comparison, { $case: "createRevision", value }),
  modRevision: (key: Bytes, comparison: Comparison, value: bigint): Compare =>
    comparing(Compare_CompareTarget.MOD, key, comparison, { $case: "modRevision", value }),
  value: (key: Bytes, comparison: Comparison, value: Bytes): Compare =>
    comparing(Compare_CompareTarget.VALUE, key, comparison, { $case: "value", value: bytesOf(value) }),
  lease: (key: Bytes, comparison: Comparison, value: bigint): Compare =>
    comparing(Compare_CompareTarget.LEASE, key, comparison, { $case: "lease", value }),
};

/** Operations. */
export const op = {
  range: (key: Bytes, options?: RangeOptions): RequestOp => ({
    request: { $case: "requestRange", value: rangeRequest(key, options) },
  }),
  put: (key: Bytes, value: Bytes, options?: PutOptions): RequestOp => ({
    request: { $case: "requestPut", value: putRequest(key, value, options) },
  }),
  deleteRange: (key: Bytes, options?: DeleteRangeOptions): RequestOp => ({
    request: { $case: "requestDeleteRange", value: deleteRangeRequest(key, options) },
  }),
  txn: (nested: Txn): RequestOp => ({ request: { $case: "requestTxn", value: txnRequest(nested) } }),
};
