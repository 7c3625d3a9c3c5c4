/** JSON as Kubernetes has it: its integers have 64 bits. */
import { randomUUID } from "node:crypto";
import { jsonIn } from "../../base/files/json.ts";

/** Only an integer that a number cannot hold is a bigint. */
export type Json = null | boolean | number | bigint | string | readonly Json[] | JsonObject;

export interface JsonObject {
  readonly [name: string]: Json;
}

export type JsonPath = readonly (string | number)[];

export const isList = (value: Json | undefined): value is readonly Json[] => Array.isArray(value);

export const isObject = (value: Json | undefined): value is JsonObject =>
  typeof value === "object" && value !== null && !isList(value);

export const integerOf = (value: bigint): number | bigint =>
  Number.isSafeInteger(Number(value)) ? Number(value) : value;

export function valueAt(value: Json | undefined, ...path: JsonPath): Json | undefined {
  return path.reduce((outer, step) => {
    if (typeof step === "number") return isList(outer) ? outer[step] : undefined;
    return isObject(outer) && Object.hasOwn(outer, step) ? outer[step] : undefined;
  }, value);
}

/** "" where there is no string. */
export function textAt(value: Json | undefined, ...path: JsonPath): string {
  const found = valueAt(value, ...path);
  return typeof found === "string" ? found : "";
}

export function listAt(value: Json | undefined, ...path: JsonPath): readonly Json[] {
  const found = valueAt(value, ...path);
  return isList(found) ? found : [];
}

export function objectAt(value: Json | undefined, ...path: JsonPath): JsonObject {
  const found = valueAt(value, ...path);
  return isObject(found) ? found : {};
}

export const without = (object: JsonObject, ...names: readonly string[]): JsonObject =>
  Object.fromEntries(Object.entries(object).filter(([name]) => !names.includes(name)));

/** As in `spec.ports[0].port` and `data["a.conf"]`. */
export const pathText = (path: JsonPath): string => path.map(stepText).join("").replace(/^\./, "");

export const stepText = (step: string | number): string =>
  typeof step === "string" && /^[\w-]+$/.test(step) ? `.${step}` : `[${JSON.stringify(step)}]`;

/** @throws SyntaxError */
export function parseJson(text: string): Json {
  const plain = jsonIn(text) as Json | undefined;
  if (plain === undefined) throw new SyntaxError("it is no JSON, or is nested too deeply");
  if (!/[:,[]\s*-?\d{16}/.test(text)) return plain;
  const mark = randomUUID();
  const marked = text.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, (token) =>
    /^-?\d{16,}$/.test(token) ? `"${mark}${token}"` : token,
  );
  return JSON.parse(marked, (_, value: unknown) =>
    typeof value === "string" && value.startsWith(mark) ? integerOf(BigInt(value.slice(mark.length))) : value,
  ) as Json;
}

export function stringifyJson(value: Json, indent?: number): string {
  const mark = randomUUID();
  const text = JSON.stringify(value, (_, one: unknown) => (typeof one === "bigint" ? `${mark}${one}` : one), indent);
  return text.includes(mark) ? text.replaceAll(new RegExp(`"${mark}(-?\\d+)"`, "g"), "$1") : text;
}
