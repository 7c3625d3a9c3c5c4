/** Changes single fields of a stored value. All others keep their bytes, also those that the table does not know. */
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { invariant } from "../../../base/errors/errors.ts";
import { isList, objectAt, parseJson, pathText, stringifyJson, without, type Json, type JsonPath } from "../json.ts";
import { protobufMagic, storedFormOf } from "./stored-form.ts";
import { messageOf, typeTable } from "./type-table.ts";
import { bytesAt, wireFields, wireMessage, type WireField } from "./wire.ts";

export interface Edit {
  /** As in JSON. It leads through no inlined message, and into a map only to a string that is there. */
  readonly path: JsonPath;
  /** Bytes in base64, and a time as in JSON. undefined removes the field or the item. */
  readonly value: string | number | undefined;
}

/** @param value one that `decodeObject` decodes @param edits applied in order */
export function editedValue(value: Uint8Array, edits: readonly Edit[]): Uint8Array {
  if (edits.length === 0) return value;
  const stored = storedFormOf(value);
  if (stored.form === "json")
    return Buffer.from(stringifyJson(edits.reduce(editedJson, parseJson(Buffer.from(value).toString()))));
  invariant(stored.form === "protobuf", "only decoded values are edited");
  const type = messageOf(stored.apiVersion, stored.kind) ?? "";
  const bytes = edits.reduce((message, edit) => editedMessage(type, message, edit), stored.message);
  const envelope = wireFields(value.subarray(protobufMagic.length));
  const fields = envelope.map((field) => (field.number === 2 ? { ...field, bytes } : field));
  return Buffer.concat([Buffer.from(protobufMagic), wireMessage(fields)]);
}

function editedJson(outer: Json, { path: [step = "", ...path], value }: Edit): Json {
  const inner = (before: Json | undefined): Json | undefined =>
    path.length === 0 ? value : editedJson(before ?? {}, { path, value });
  if (isList(outer))
    return outer.map((item, at) => (at === step ? inner(item) : item)).filter((item) => item !== undefined);
  const object = objectAt(outer);
  const changed = inner(object[step]);
  return changed === undefined ? without(object, String(step)) : { ...object, [step]: changed };
}

function editedMessage(type: string, message: Uint8Array, { path, value }: Edit): Uint8Array {
  const known = Object.entries(typeTable().messages[type] ?? {}).find(([, [name]]) => name === path[0]);
  invariant(known !== undefined, `${type} has the field ${pathText(path)}`);
  const [numberText, [, fieldType, flags]] = known;
  const number = Number(numberText);
  const fields = wireFields(message);
  const present = fields.filter((field) => field.number === number);
  if (path.length === 1 && value === undefined) return wireMessage(fields.filter((field) => !present.includes(field)));

  const [, step] = path;
  const rest = path.slice(/[rm]/.test(flags) ? 2 : 1);
  const old = flags.includes("m")
    ? present.find(({ bytes }) => bytesAt(wireFields(bytes), 1).toString() === step)
    : present.at(flags.includes("r") ? Number(step) : -1);
  function replacement(): WireField[] {
    if (rest.length > 0)
      return [delimited(number, editedMessage(fieldType, old?.bytes ?? new Uint8Array(), { path: rest, value }))];
    if (value === undefined) return [];
    if (!flags.includes("m")) return [scalarField(number, fieldType, value)];
    return [delimited(number, wireMessage([scalarField(1, "string", step ?? ""), scalarField(2, fieldType, value)]))];
  }
  if (old === undefined) return wireMessage([...fields, ...replacement()]);
  return wireMessage(fields.flatMap((field) => (field === old ? replacement() : [field])));
}

const delimited = (number: number, bytes: Uint8Array): WireField => ({
  number,
  wireType: WireType.LengthDelimited,
  bytes,
});

function scalarField(number: number, type: string, value: string | number): WireField {
  if (type === "meta.v1.Time")
    return delimited(number, wireMessage([scalarField(1, "int64", Date.parse(String(value)) / 1000)]));
  if (typeof value === "string") return delimited(number, Buffer.from(value, type === "bytes" ? "base64" : "utf8"));
  return { number, wireType: WireType.Varint, bytes: new BinaryWriter().int64(value).finish() };
}
