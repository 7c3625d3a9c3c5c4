/** A request for keys, with its keys as names. */
import { nameOf } from "../../../adapters/etcd/database/key-index.ts";
import type { Compare, PutRequest, RequestOp } from "../../../adapters/etcd/proto/rpc.ts";
import type { KeyRange } from "../history.ts";

export interface Condition {
  readonly range: KeyRange;
  readonly compare: Compare;
}

export interface Put {
  readonly kind: "put";
  readonly range: KeyRange;
  readonly request: PutRequest;
}

export interface Delete {
  readonly kind: "delete";
  readonly range: KeyRange;
  readonly prevKv: boolean;
}

export interface Read {
  readonly kind: "read";
  readonly range: KeyRange;
  readonly revision: bigint;
}

export interface Transaction {
  readonly kind: "transaction";
  readonly conditions: readonly Condition[];
  readonly success: readonly Operation[];
  readonly failure: readonly Operation[];
}

export type Operation = Put | Delete | Read | Transaction;

const rangeIn = ({ key, rangeEnd }: Pick<Compare, "key" | "rangeEnd">): KeyRange => ({
  start: nameOf(key),
  end: rangeEnd.length === 0 ? "" : nameOf(rangeEnd),
});

export function operationOf({ request }: RequestOp): Operation {
  if (request === undefined) return { kind: "transaction", conditions: [], success: [], failure: [] };
  const { $case, value } = request;
  if ($case === "requestPut") return { kind: "put", range: { start: nameOf(value.key), end: "" }, request: value };
  if ($case === "requestDeleteRange") return { kind: "delete", range: rangeIn(value), prevKv: value.prevKv };
  if ($case === "requestRange") return { kind: "read", range: rangeIn(value), revision: value.revision };
  return {
    kind: "transaction",
    conditions: value.compare.map((compare) => ({ range: rangeIn(compare), compare })),
    success: value.success.map(operationOf),
    failure: value.failure.map(operationOf),
  };
}

export const branchesOf = ({ success, failure }: Transaction): Operation[] => [...success, ...failure];
