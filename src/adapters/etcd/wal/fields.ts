/** The protobuf messages of a write-ahead log, which have only numbers and bytes as fields. */
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";

export type Fields = ReadonlyMap<number, unknown>;

/** The last value of each field, by field number; undefined when the bytes are not such a message. */
export function fieldsOf(message: Uint8Array): Fields | undefined {
  const reader = new BinaryReader(message);
  const fields = new Map<number, unknown>();
  try {
    while (reader.pos < reader.len) {
      const [field, type] = reader.tag();
      if (type !== WireType.Varint && type !== WireType.LengthDelimited) return undefined;
      fields.set(field, type === WireType.Varint ? reader.uint64() : reader.bytes());
    }
    return fields;
  } catch {
    return undefined;
  }
}

export function numberAt(fields: Fields | undefined, field: number): bigint {
  const value = fields?.get(field);
  return typeof value === "bigint" ? value : 0n;
}

export function bytesAt(fields: Fields | undefined, field: number): Uint8Array {
  const value = fields?.get(field);
  return value instanceof Uint8Array ? value : new Uint8Array();
}

/** All values of a repeated field, packed or not. @throws Error unless the message has only numbers */
export function numbersIn(message: Uint8Array, wanted: number): bigint[] {
  const reader = new BinaryReader(message);
  const numbers: bigint[] = [];
  while (reader.pos < reader.len) {
    const [field, type] = reader.tag();
    const end = type === WireType.LengthDelimited ? reader.uint32() + reader.pos : reader.pos + 1;
    if (end > reader.len) throw new RangeError("a list of numbers is longer than its message");
    while (reader.pos < end) {
      const number = BigInt(reader.uint64());
      if (field === wanted) numbers.push(number);
    }
  }
  return numbers;
}

/** @param values of the fields 1, 2, 3 and so on */
export function messageOf(...values: readonly (bigint | Uint8Array)[]): Uint8Array {
  const writer = new BinaryWriter();
  for (const [index, value] of values.entries()) {
    if (typeof value === "bigint") writer.tag(index + 1, WireType.Varint).uint64(value);
    else writer.tag(index + 1, WireType.LengthDelimited).bytes(value);
  }
  return writer.finish();
}
