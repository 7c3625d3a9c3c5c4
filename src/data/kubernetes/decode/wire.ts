/** Protobuf's wire format, without a schema. */
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";

export interface WireField {
  readonly number: number;
  readonly wireType: WireType;
  /** Without the tag, and without the length before a string or a message. */
  readonly bytes: Uint8Array;
}

/** @throws Error for bytes that are no message */
export function wireFields(message: Uint8Array): WireField[] {
  const fields: WireField[] = [];
  for (const reader = new BinaryReader(message); reader.pos < reader.len;) {
    const [number, wireType] = reader.tag();
    const bytes = wireType === WireType.LengthDelimited ? reader.bytes() : numberBytes(message, reader, wireType);
    fields.push({ number, wireType, bytes });
  }
  return fields;
}

function numberBytes(message: Uint8Array, reader: BinaryReader, wireType: WireType): Uint8Array {
  const start = reader.pos;
  if (wireType === WireType.Varint) reader.bool();
  else if (wireType === WireType.Bit64) reader.double();
  else if (wireType === WireType.Bit32) reader.float();
  else throw new Error("it has a group");
  if (reader.pos > message.length) throw new Error("it is cut");
  return message.subarray(start, reader.pos);
}

export function wireMessage(fields: readonly WireField[]): Uint8Array {
  const writer = new BinaryWriter();
  for (const { number, wireType, bytes } of fields) {
    writer.tag(number, wireType);
    if (wireType === WireType.LengthDelimited) writer.bytes(bytes);
    else writer.raw(bytes);
  }
  return writer.finish();
}

/** Empty when the field is absent. */
export const bytesAt = (fields: readonly WireField[], number: number): Buffer => {
  const bytes = fields.findLast((field) => field.number === number)?.bytes ?? new Uint8Array();
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
};
