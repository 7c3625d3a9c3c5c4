/** The types whose JSON is not that of their fields, since Go has a `MarshalJSON` for them. */
import { listAt, parseJson, textAt, valueAt, type Json, type JsonObject } from "../json.ts";

/** @param isEmpty the message has no bytes */
type Conversion = (fields: JsonObject, isEmpty: boolean) => Json;

/** The zero of Go's time. */
const firstSecond = -62_135_596_800;

const timeWith =
  (fractionOf: (nanos: number) => string): Conversion =>
  ({ seconds, nanos }, isEmpty) =>
    isEmpty || seconds === firstSecond
      ? null
      : `${new Date(Number(seconds) * 1000).toISOString().slice(0, -5)}${fractionOf(Number(nanos))}Z`;

const embeddedJson: Conversion = (fields) => {
  const text = Buffer.from(textAt(fields, "-"), "base64").toString();
  return text === "" ? null : parseJson(text);
};

const listOrSchema =
  (list: string): Conversion =>
  (fields) =>
    listAt(fields, list).length > 0 ? listAt(fields, list) : (fields["Schema"] ?? null);

/** By the name of the type, without its package. */
const conversions: ReadonlyMap<string, Conversion> = new Map<string, Conversion>([
  ["Time", timeWith(() => "")],
  ["MicroTime", timeWith((nanos) => `.${String(Math.floor(nanos / 1000)).padStart(6, "0")}`)],
  ["Quantity", (fields) => textAt(fields, "string") || "0"],
  ["IntOrString", (fields) => valueAt(fields, fields["Type"] === 1 ? "StrVal" : "IntVal") ?? 0],
  ["RawExtension", embeddedJson],
  ["FieldsV1", embeddedJson],
  ["JSON", embeddedJson],
  ["ExtraValue", (fields) => listAt(fields, "items")],
  ["JSONSchemaPropsOrArray", listOrSchema("JSONSchemas")],
  ["JSONSchemaPropsOrStringArray", listOrSchema("Property")],
  ["JSONSchemaPropsOrBool", (fields) => fields["Schema"] ?? fields["Allows"] ?? false],
]);

export const conversionOf = (type: string): Conversion | undefined =>
  conversions.get(type.slice(type.lastIndexOf(".") + 1));
