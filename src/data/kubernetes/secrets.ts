import { objectAt, textAt, type Json, type JsonObject } from "./json.ts";

/** It is no base64, so the API server refuses a masked Secret. */
const mask = "[redacted]";

/** A shorter value is in many texts by chance. */
const shortestCopy = 6;

export const isSecret = (object: JsonObject | undefined): boolean =>
  object?.["kind"] === "Secret" && object["apiVersion"] === "v1";

/** Masks the data of a Secret, and the annotations in which `kubectl apply` and others keep a copy of it. */
export function maskSecret(object: JsonObject): JsonObject {
  if (!isSecret(object)) return object;
  const data = objectAt(object, "data");
  const copies = Object.keys(data)
    .flatMap((name) => [textAt(data, name), Buffer.from(textAt(data, name), "base64").toString()])
    .filter(({ length }) => length >= shortestCopy);
  const hasCopy = (text: Json): boolean =>
    typeof text === "string" && (/"(data|stringData)"/.test(text) || copies.some((copy) => text.includes(copy)));
  const metadata = maskedAt(objectAt(object, "metadata"), "annotations", hasCopy);
  return ["data", "stringData"].reduce<JsonObject>((secret, name) => maskedAt(secret, name, () => true), {
    ...object,
    metadata,
  });
}

function maskedAt(object: JsonObject, field: string, isMasked: (value: Json) => boolean): JsonObject {
  if (object[field] === undefined) return object;
  const entries = Object.entries(objectAt(object, field)).map(([name, value]) => [
    name,
    isMasked(value) ? mask : value,
  ]);
  return { ...object, [field]: Object.fromEntries(entries) as JsonObject };
}
