/** Gives for a message the JSON that Go's encoding/json gives for its struct. */
import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { integerOf, objectAt, pathText, type Json, type JsonPath } from "../json.ts";
import { conversionOf } from "./own-json.ts";
import { typeTable, type Field } from "./type-table.ts";
import { bytesAt, wireFields, type WireField } from "./wire.ts";

interface Scalar {
  readonly wireType: WireType;
  readonly zero: Json;
  read(bytes: Uint8Array): Json;
}

const varint = (bytes: Uint8Array): bigint => BigInt(new BinaryReader(bytes).int64());

const scalars: Readonly<Record<string, Scalar>> = {
  string: { wireType: WireType.LengthDelimited, zero: "", read: (bytes) => Buffer.from(bytes).toString() },
  bytes: { wireType: WireType.LengthDelimited, zero: null, read: (bytes) => Buffer.from(bytes).toString("base64") },
  bool: { wireType: WireType.Varint, zero: false, read: (bytes) => varint(bytes) !== 0n },
  int32: { wireType: WireType.Varint, zero: 0, read: (bytes) => Number(BigInt.asIntN(32, varint(bytes))) },
  int64: { wireType: WireType.Varint, zero: 0, read: (bytes) => integerOf(varint(bytes)) },
  double: { wireType: WireType.Bit64, zero: 0, read: (bytes) => new BinaryReader(bytes).double() },
};

/** Only the schema of a custom resource nests without a limit. */
const mostDepth = 200;

/**
 * @param unknown gets the fields that the table lacks, as in "spec #41"
 * @throws Error for bytes that are not of this type
 */
export function decodeMessage(type: string, bytes: Uint8Array, unknown: Set<string>, path: JsonPath = []): Json {
  if (path.length > mostDepth) throw new Error(`it has more than ${mostDepth} levels`);
  const fields = typeTable().messages[type] ?? {};
  const found = new Map<string, WireField[]>();
  for (const one of wireFields(bytes)) {
    const number = String(one.number);
    if (fields[number] === undefined) {
      // Go also writes the fields that are not set, and former releases had more of them.
      if (one.bytes.some((byte) => byte !== 0)) unknown.add(`${pathText(path)} #${number}`.trim());
    } else if (found.has(number)) found.get(number)?.push(one);
    else found.set(number, [one]);
  }
  const object: Record<string, Json> = {};
  for (const [number, field] of Object.entries(fields)) {
    const [name] = field;
    const value = decodeField(field, found.get(number) ?? [], unknown, name === "" ? path : [...path, name]);
    if (name === "") Object.assign(object, objectAt(value));
    else if (value !== undefined) object[name] = value;
  }
  const convert = conversionOf(type);
  return convert === undefined ? object : convert(object, bytes.length === 0);
}

/** @returns undefined for a field that JSON leaves out */
function decodeField(
  [, type, flags]: Field,
  found: readonly WireField[],
  unknown: Set<string>,
  path: JsonPath,
): Json | undefined {
  const scalar = scalars[type];
  const read = (one: WireField | undefined, place: JsonPath): Json => {
    if (one !== undefined && one.wireType !== (scalar?.wireType ?? WireType.LengthDelimited))
      throw new Error(`${pathText(place)} is no ${type}`);
    if (scalar === undefined) return decodeMessage(type, one?.bytes ?? new Uint8Array(), unknown, place);
    return one === undefined ? scalar.zero : scalar.read(one.bytes);
  };
  const entryOf = ({ bytes }: WireField): [string, Json] => {
    const entry = wireFields(bytes);
    const name = bytesAt(entry, 1).toString();
    const value = entry.findLast(({ number }) => number === 2);
    return [name, read(value, [...path, name])];
  };
  const omitsEmpty = flags.includes("e");
  if (found.length === 0 && /[rmp]/.test(flags)) return omitsEmpty ? undefined : null;
  if (flags.includes("r")) return found.map((one, index) => read(one, [...path, index]));
  if (flags.includes("m")) return Object.fromEntries(found.map(entryOf));
  const value = read(found.at(-1), path);
  const omitsZero = flags.includes("z") || (omitsEmpty && scalar !== undefined && !flags.includes("p"));
  return omitsZero && !value ? undefined : value;
}
