/**
 * etcd before 3.7 leaves out the reads of a transaction whose client it does not answer, and so at every replay. A
 * transaction that it has refused for a read, such as one of a compacted revision, is then applied (etcd-io/etcd#18667).
 */
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { TxnRequest, type RequestOp } from "../proto/rpc.ts";
import { bytesAt, fieldsOf, numberAt, type Fields } from "./fields.ts";
import type { EntryContent } from "./write-log.ts";

const transactionField = 6;
const headerField = 100;

/** The entry in a form that a replay applies as this member did. The reads of a nested transaction stay. */
export function asAnsweredBy(memberId: string, entry: EntryContent): EntryContent {
  const fields = entry.isChange ? undefined : fieldsOf(entry.data);
  if (fields?.has(transactionField) !== true || !isOwnRequest(fields, memberId)) return entry;
  const { compare, success, failure } = TxnRequest.decode(bytesAt(fields, transactionField));
  const nested = TxnRequest.encode({ compare, success: success.map(nestRead), failure: failure.map(nestRead) });
  return { isChange: false, data: encoded(new Map([...fields, [transactionField, nested.finish()]])) };
}

/** A request's ID begins with the last 16 bits of the ID of the member that took it. */
const isOwnRequest = (fields: Fields, memberId: string): boolean =>
  numberAt(fieldsOf(bytesAt(fields, headerField)), 1) >> 48n === BigInt.asUintN(16, BigInt(`0x${memberId}`));

const nestRead = (op: RequestOp): RequestOp =>
  op.request?.$case === "requestRange"
    ? { request: { $case: "requestTxn", value: { compare: [], success: [op], failure: [] } } }
    : op;

function encoded(fields: Fields): Uint8Array {
  const writer = new BinaryWriter();
  for (const [field, value] of fields) {
    if (value instanceof Uint8Array) writer.tag(field, WireType.LengthDelimited).bytes(value);
    else writer.tag(field, WireType.Varint).uint64(numberAt(fields, field));
  }
  return writer.finish();
}
