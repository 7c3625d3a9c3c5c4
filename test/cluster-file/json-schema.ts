/** The committed schema of the cluster file, with the keywords that editors and the reference page use. */
import { clusterJsonSchema } from "../../src/cluster-file/shape/check.ts";

export interface JsonSchema {
  readonly type?: string | readonly string[];
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema | boolean;
  readonly propertyNames?: JsonSchema;
  readonly required?: readonly string[];
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
  readonly enum?: readonly (string | boolean)[];
  readonly const?: string;
  readonly pattern?: string;
  readonly description?: string;
}

export const wholeSchema = (): JsonSchema => clusterJsonSchema();

/** The path of the first value that does not match the schema. Like an editor, it reads YAML's numbers and booleans. */
export function misfit(schema: JsonSchema, value: unknown, path = "file"): string | undefined {
  if (schema.anyOf !== undefined) {
    return schema.anyOf.some((branch) => misfit(branch, value) === undefined) ? undefined : path;
  }
  if (!kinds(value).some((kind) => [schema.type].flat().includes(kind))) return path;
  if (schema.const !== undefined && schema.const !== value) return path;
  if (schema.enum !== undefined && !schema.enum.map(String).includes(String(value))) return path;
  if (typeof value === "string") return new RegExp(schema.pattern ?? "", "u").test(value) ? undefined : path;
  if (Array.isArray(value))
    return value
      .map((item, index) => misfit(schema.items ?? {}, item, `${path}[${index}]`))
      .find((each) => each !== undefined);
  if (typeof value !== "object" || value === null) return undefined;
  if (schema.required?.some((key) => !Object.hasOwn(value, key)) === true) return path;
  return Object.entries(value)
    .map(([key, inner]) => {
      const own = schema.properties?.[key] ?? schema.additionalProperties;
      return typeof own === "object" ? misfit(own, inner, `${path}.${key}`) : `${path}.${key}`;
    })
    .find((each) => each !== undefined);
}

function kinds(value: unknown): string[] {
  if (value === null) return ["null"];
  if (typeof value === "number") return Number.isInteger(value) ? ["integer", "number"] : ["number"];
  return [Array.isArray(value) ? "array" : typeof value];
}
