/** Requests for keys, which are sent alone or as parts of a transaction. */
import { PutRequest, RangeRequest, type DeleteRangeRequest, type TxnRequest } from "../proto/rpc.js";
import type { DeleteRangeOptions, PutOptions, RangeOptions, Txn } from "./api.js";
import { bytesOf, type Bytes } from "./bytes.js";

export function rangeRequest(key: Bytes, { rangeEnd = "", ...rest }: RangeOptions = {}): RangeRequest {
  return { ...RangeRequest.create(), ...rest, key: bytesOf(key), rangeEnd: bytesOf(rangeEnd) };
}

export function putRequest(key: Bytes, value: Bytes, options: PutOptions = {}): PutRequest {
  return { ...PutRequest.create(), ...options, key: bytesOf(key), value: bytesOf(value) };
}

export function deleteRangeRequest(key: Bytes, options: DeleteRangeOptions = {}): DeleteRangeRequest {
  return { key: bytesOf(key), rangeEnd: bytesOf(options.rangeEnd ?? ""), prevKv: options.prevKv ?? false };
}

export function txnRequest({ compare = [], success = [], failure = [] }: Txn): TxnRequest {
  return { compare: [...compare], success: [...success], failure: [...failure] };
}
