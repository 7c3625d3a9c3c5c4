/** The keys of JSON as flat lists of paths, so that two lists can be compared. */

/** Paths of a value, with the type of each. Steps and events are told apart by `kind` and `type`. */
export function valuePaths(value: unknown, path = ""): string[] {
  if (value === null) return [];
  if (typeof value !== "object") return [`${path}: ${typeof value}`];
  if (Array.isArray(value)) return value.flatMap((entry) => valuePaths(entry, `${path}[]`));
  const { kind, type } = value as { kind?: string; type?: string };
  const own = (kind ?? type) === undefined ? path : `${path}(${kind ?? type})`;
  return Object.entries(value).flatMap(([key, field]) => [`${own}.${key}`, ...valuePaths(field, `${own}.${key}`)]);
}

interface Schema {
  $ref?: string;
  $defs?: Record<string, Schema>;
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | boolean;
  items?: Schema;
  anyOf?: Schema[];
  oneOf?: Schema[];
  type?: string | string[];
  enum?: unknown[];
  const?: unknown;
}

/** Paths that a JSON schema allows, with their types and their fixed values. */
export function schemaPaths(document: object): string[] {
  const { $defs = {} } = document as Schema;
  const walk = (schema: Schema, path: string): string[] => {
    const tag = schema.properties?.["type"]?.const;
    const own = typeof tag === "string" ? `${path}(${tag})` : path;
    const { additionalProperties: values, items } = schema;
    const referred = $defs[schema.$ref?.split("/").at(-1) ?? ""];
    return [
      ...[schema.type ?? []].flat().map((type) => `${own}: ${type}`),
      ...(schema.enum ?? [schema.const ?? []].flat()).map((value) => `${own} = ${JSON.stringify(value)}`),
      ...Object.entries(schema.properties ?? {}).flatMap(([key, field]) => [
        `${own}.${key}`,
        ...walk(field, `${own}.${key}`),
      ]),
      ...(items === undefined ? [] : walk(items, `${own}[]`)),
      ...(typeof values === "object" ? walk(values, `${own}.*`) : []),
      ...[...(schema.anyOf ?? []), ...(schema.oneOf ?? []), referred ?? []].flat().flatMap((one) => walk(one, own)),
    ];
  };
  const named = Object.entries($defs).flatMap(([name, schema]) => walk(schema, name));
  return [...new Set([...walk(document, ""), ...named])];
}

/** The last release called these deprecated: a plan's facts, its steps' own fields, and what only repeated a newer name. */
const deprecated: readonly RegExp[] = [
  /(^|^\[\]|plan\)?)\.(before|after)\b/,
  /\.stages\[\]\.steps\[\](\([\w-]+\))?\.(?!(kind|member|title|risk|files)\b)/,
  /^(hash-check|\[\]|(event)?\(hashes\))?\.members\[\]\.endpoint\b/,
  /^backup (ls|cat|diff|history)\b/,
];

export const isCurrent = (path: string): boolean => !deprecated.some((pattern) => pattern.test(path));

/** The values of a command's output with `--json`: one document, or one on each line. */
export const valuesIn = (output: string): unknown[] =>
  output.startsWith("{\n")
    ? [JSON.parse(output)]
    : output
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line));

/** The current keys of a release's output that today's output lacks, or has with another type. */
export function lostKeys(released: string, today: string): string[] {
  const keys = new Set(valuePaths(valuesIn(today)));
  return [...new Set(valuePaths(valuesIn(released)))].filter((key) => isCurrent(key) && !keys.has(key));
}
