/** The fields of the cluster file by its schema, and the reason for each one that no edit changes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../lab/folders.ts";
import type { Edit, Value } from "./edit.ts";

interface Schema {
  readonly anyOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
}

const schema = JSON.parse(readFileSync(join(project, "schema", "cluster.schema.json"), "utf8")) as Schema;

const reaching = "it says how quorate reaches a host, and each run reads it anew";
const serving = "`quorate serve` reads it, and no member does";

/** A reason holds for the fields below its path too. */
export const notEdited: Readonly<Record<string, string>> = {
  "etcd.accept": "it lifts a refusal of an upgrade, and asks for nothing",
  "auth.accept-weak-roles": "it lifts a refusal of new users, and asks for nothing",
  "accept-logged-input": "it lifts a refusal to send secrets, and asks for nothing",
  "allow-single": "it lifts a refusal of the file, and asks for nothing",
  ssh: reaching,
  "members.ssh": reaching,
  "members.zone": serving,
  heal: serving,
  drill: serving,
  maintenance: serving,
  backup: "each backup reads it, and no member does",
  release: "it is read when a version has to be fetched",
  clients: "it needs hosts with clients, as in test/scenarios/clients and test/lab/listed-*",
  consumers: "only `quorate export env` reads it",
  state: "other records make another operator, as in test/scenarios/other-folder.test.ts",
};

export const isBelow = (field: string, parent: string): boolean => `${field}.`.startsWith(`${parent}.`);

/** A field's name has no index of a list and no key that the user chooses, as in `auth.users.roles`. */
function fieldsOf(node: Schema, path: readonly string[]): string[] {
  const { anyOf, properties, items = node.additionalProperties } = node;
  if (anyOf !== undefined) return anyOf.flatMap((form) => fieldsOf(form, path));
  if (properties !== undefined)
    return Object.entries(properties).flatMap(([key, one]) => fieldsOf(one, [...path, key]));
  return typeof items === "object" ? fieldsOf(items, path) : [path.join(".")];
}

export const schemaFields: readonly string[] = [...new Set(fieldsOf(schema, []))];

function pathsIn(path: string, value: Value): string[] {
  if (value === undefined) return [];
  return typeof value === "object"
    ? Object.entries(value).flatMap(([key, one]) => pathsIn(`${path}.${key}`, one))
    : [path];
}

function fieldAt(path: string): string {
  const isKnown = (parent: string): boolean => schemaFields.some((field) => isBelow(field, parent));
  return path.split(".").reduce((parent, key) => (isKnown(`${parent}.${key}`) ? `${parent}.${key}` : parent));
}

/** The fields to which the edit gives a value. */
export const fieldsSetBy = ({ changes }: Edit): string[] =>
  Object.entries(changes).flatMap(([path, value]) => pathsIn(path, value).map(fieldAt));
