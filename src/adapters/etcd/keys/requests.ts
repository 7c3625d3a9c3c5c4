/** Requests for keys, which are sent alone or as parts of a transaction. */
import { RangeRequest, type DeleteRangeRequest, type PutRequest, type TxnRequest } from "../proto/rpc.ts";
import type { DeleteRangeOptions, PutOptions, RangeOptions, Txn } from "./api.ts";
import { bytesOf, type Bytes } from "./bytes.ts";

export function rangeRequest(key: Bytes, { rangeEnd = "", ...rest }: RangeOptions = {}): RangeRequest {
  return { ...RangeRequest.create(), ...rest, key: bytesOf(key), rangeEnd: bytesOf(rangeEnd) };
}

export function putRequest(key: Bytes, value: Bytes, options: PutOptions = {}): PutRequest {
  const { lease = 0n, prevKv = false, ignoreValue = false, ignoreLease = false } = options;
  return { key: bytesOf(key), value: bytesOf(value), lease, prevKv, ignoreValue, ignoreLease };
}

export function deleteRangeRequest(key: Bytes, options: DeleteRangeOptions = {}): DeleteRangeRequest {
  return { key: bytesOf(key), rangeEnd: bytesOf(options.rangeEnd ?? ""), prevKv: options.prevKv ?? false };
}

export function txnRequest({ compare = [], success = [], failure = [] }: Txn): TxnRequest {
  return { compare: [...compare], success: [...success], failure: [...failure] };
}
