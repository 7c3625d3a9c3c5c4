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
    if (wireType === WireType.StartGroup) throw new Error("it has a group");
    const bytes = wireType === WireType.LengthDelimited ? reader.bytes() : reader.skip(wireType);
    fields.push({ number, wireType, bytes });
  }
  return fields;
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
