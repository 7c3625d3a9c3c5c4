/** Checks the shape of a cluster file. Problems are in quorate's words; for an unknown name, the nearest is suggested. */
import type * as Zod from "zod/mini";
import { forbiddenFlag } from "../flags/forbidden.ts";
import { everyFlag } from "../flags/lines.ts";
import { quoted, type Problem, type YamlPath } from "../problem.ts";
import { nearest } from "../text/nearest.ts";
import { oddSpaceAdvice } from "../text/spelling.ts";
import { clusterFileSchema, type ClusterFile } from "./schema.ts";
import { packageText } from "../../base/files/package-file.ts";

type Issue = Zod.core.$ZodIssue;

export type Checked<T> = { readonly file: T } | { readonly problems: readonly Problem[] };

export const checkShape = (value: unknown): Checked<ClusterFile> =>
  checkAgainst(clusterFileSchema, clusterJsonSchema, value);

/** @param described the same schema as JSON Schema, in which the known keys are looked up */
export function checkAgainst<T>(schema: Zod.ZodMiniType<T>, described: () => object, value: unknown): Checked<T> {
  const result = schema.safeParse(value, { reportInput: true, jitless: true });
  return result.success ? { file: result.data } : { problems: zodProblems(described(), result.error.issues, value) };
}

function zodProblems(root: JsonSchema, issues: readonly Issue[], input: unknown, base: YamlPath = []): Problem[] {
  return issues.flatMap((issue) => problemsOf(root, issue, input, [...base, ...yamlPath(issue.path)], base.length));
}

function problemsOf(root: JsonSchema, issue: Issue, input: unknown, path: YamlPath, skip: number): Problem[] {
  const value = path
    .slice(skip)
    .reduce<unknown>((at, part) => (at as Record<string | number, unknown> | undefined)?.[part], input);
  if (issue.code === "unrecognized_keys") return issue.keys.map((key) => unknownKey(root, [...path, key]));
  if (issue.code === "invalid_union") return unionProblems(root, issue, value, path);
  if (value === undefined) return [missing(path)];
  if (issue.code === "invalid_value") return [choiceProblem(issue.values.map(String), value, path)];
  const isKind = issue.code === "invalid_type" && issue.expected !== "string";
  const expected = isKind ? kindName(issue.expected) : issue.message;
  return [isSecret(root, path) ? invalidSecret(path, expected) : invalid(value, path, expected)];
}

/** Reports only the branch that fits the kind of the value (text, list, mapping), as the one that was meant. */
function unionProblems(
  root: JsonSchema,
  issue: Zod.core.$ZodIssueInvalidUnion,
  value: unknown,
  path: YamlPath,
): Problem[] {
  if (value === undefined) return [missing(path)];
  const fitting = issue.errors.filter(
    (branch) => !branch.some((each) => each.path.length === 0 && each.code === "invalid_type"),
  );
  const mapping =
    typeof value === "object"
      ? fitting.filter((branch) => !branch.some((each) => each.path.length === 0 && each.code === "invalid_value"))
      : fitting;
  const deepest = [...mapping].sort((a, b) => depth(b) - depth(a))[0];
  if (deepest !== undefined) return zodProblems(root, deepest, value, path);
  const kinds = issue.errors.map((branch) =>
    kindName((branch[0] as { expected?: string } | undefined)?.expected ?? "string"),
  );
  return [invalid(value, path, [...new Set(kinds)].join(" or "))];
}

const depth = (branch: readonly Issue[]): number => Math.max(...branch.map((issue) => issue.path.length));

function unknownKey(root: JsonSchema, path: YamlPath): Problem {
  const key = String(path.at(-1));
  const known = knownKeys(root, path.slice(0, -1));
  const meant = nearest(key, known);
  const next = meant === undefined ? `known here: ${known.join(", ")}` : `did you mean \`${meant}\`?`;
  return {
    code: "E_SPEC_UNKNOWN",
    path,
    atKey: true,
    message: `there is no field \`${key}\` here`,
    expected: meant ?? known.join(", "),
    found: quoted(key),
    next: oddSpaceAdvice(key) ?? (meant === undefined ? placeOfSetting(root, key) : undefined) ?? next,
  };
}

/** People write etcd's own flags, and its version, beside the fields of the cluster file. */
function placeOfSetting(root: JsonSchema, key: string): string | undefined {
  if (!knownKeys(root, []).includes("etcd")) return undefined;
  if (key === "version" || key === "settings") return `it belongs under \`etcd\`, as in \`etcd: { ${key}: … }\``;
  return everyFlag.includes(key) && forbiddenFlag(key) === undefined
    ? `this is a flag of etcd; write it as \`etcd: { settings: { ${key}: … } }\``
    : undefined;
}

function missing(path: YamlPath): Problem {
  const code = path.length === 1 && path[0] === "members" ? "E_SPEC_EMPTY" : "E_SPEC_MISSING";
  const message = code === "E_SPEC_EMPTY" ? "the file names no members" : `\`${last(path)}\` is missing`;
  return {
    code,
    path,
    message,
    expected: `a value for \`${last(path)}\``,
    found: "nothing",
    next: `add \`${last(path)}: …\``,
  };
}

function choiceProblem(values: readonly string[], value: unknown, path: YamlPath): Problem {
  // Never suggest `off` for a spelling mistake: it turns TLS off.
  const suggested = values.filter((each) => each !== "off" && each !== "true");
  const meant = typeof value === "string" ? nearest(value, suggested) : undefined;
  const next = meant === undefined ? `write ${suggested.join(" or ")}` : `did you mean \`${meant}\`?`;
  return { ...invalid(value, path, values.join(", ")), next };
}

const invalid = (value: unknown, path: YamlPath, expected: string): Problem => ({
  code: "E_SPEC",
  path,
  message: `${last(path)} cannot be ${quoted(value)}`,
  expected,
  found: quoted(value),
});

const invalidSecret = (path: YamlPath, expected: string): Problem => ({
  code: "E_SPEC",
  path,
  message: `${last(path)} cannot have this value, which is not shown since it may be a secret`,
  expected,
});

const last = (path: YamlPath): string => {
  const name = [...path].reverse().find((part) => typeof part === "string");
  return name ?? "the file";
};

const kindName = (expected: string): string =>
  ({ array: "a list", object: "a mapping", record: "a mapping", string: "text" })[expected] ?? expected;

const yamlPath = (path: readonly PropertyKey[]): YamlPath =>
  path.map((part) => (typeof part === "number" ? part : String(part)));

interface JsonSchema {
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema | boolean;
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
  readonly writeOnly?: boolean;
}

let read: JsonSchema | undefined;

/** The committed schema, schema/cluster.schema.json; a test keeps it equal to the zod schema. */
export function clusterJsonSchema(): JsonSchema {
  read ??= JSON.parse(packageText("schema", "cluster.schema.json")) as JsonSchema;
  return read;
}

function schemasAt(root: JsonSchema, path: YamlPath): JsonSchema[] {
  let here: readonly JsonSchema[] = [root];
  for (const part of path) here = here.flatMap(branches).flatMap((schema) => below(schema, part));
  return here.flatMap(branches);
}

const knownKeys = (root: JsonSchema, path: YamlPath): string[] => [
  ...new Set(schemasAt(root, path).flatMap((schema) => Object.keys(schema.properties ?? {}))),
];

const isSecret = (root: JsonSchema, path: YamlPath): boolean =>
  schemasAt(root, path).some(({ writeOnly }) => writeOnly === true);

const branches = (schema: JsonSchema): readonly JsonSchema[] => schema.anyOf?.flatMap(branches) ?? [schema];

function below(schema: JsonSchema, part: string | number): JsonSchema[] {
  if (typeof part === "number") return schema.items === undefined ? [] : [schema.items];
  const property = schema.properties?.[part];
  if (property !== undefined) return [property];
  return typeof schema.additionalProperties === "object" ? [schema.additionalProperties] : [];
}
