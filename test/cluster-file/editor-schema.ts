/**
 * The schema for editors. The reader replaces variables, drops fields without a value and takes every value as text,
 * all before it checks the shape. An editor does none of that, so its schema must allow for each.
 */
import type { JsonSchema } from "./json-schema.ts";

const variable = String.raw`\$\{\w+\}`;

export function forEditors(schema: JsonSchema): JsonSchema {
  const { anyOf, items, properties, additionalProperties: others, required = [] } = schema;
  if (anyOf !== undefined) return { ...schema, anyOf: anyOf.map(forEditors) };
  if (items !== undefined) return { ...schema, items: forEditors(items) };
  if (schema.type !== "object") return singleValue(schema);
  const fields = Object.entries(properties ?? {}).map(([name, field]) => [
    name,
    required.includes(name) ? forEditors(field) : orNothing(forEditors(field)),
  ]);
  return {
    ...schema,
    ...(properties !== undefined && { properties: Object.fromEntries(fields) as Record<string, JsonSchema> }),
    ...(typeof others === "object" && { additionalProperties: orNothing(forEditors(others)) }),
  };
}

function singleValue(schema: JsonSchema): JsonSchema {
  const { description, ...choices } = schema;
  if (schema.enum !== undefined || schema.const !== undefined)
    return {
      ...(description !== undefined && { description }),
      anyOf: [choices, { type: "string", pattern: variable }],
    };
  if (schema.pattern === undefined) return schema;
  const pattern = new RegExp(schema.pattern, "u");
  const types = [
    ...[schema.type ?? "string"].flat(),
    ...(pattern.test("0.5") ? ["number"] : []),
    ...(pattern.test("true") ? ["boolean"] : []),
  ];
  return { ...schema, type: [...new Set(types)], pattern: `${schema.pattern}|${variable}` };
}

const orNothing = (schema: JsonSchema): JsonSchema =>
  schema.anyOf === undefined
    ? { ...schema, type: [schema.type ?? [], "null"].flat() }
    : { ...schema, anyOf: [...schema.anyOf, { type: "null" }] };
