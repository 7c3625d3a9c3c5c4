/** The text of a cluster file, put together from its top-level fields. */
import { stringify } from "yaml";
import { acceptingWeakRoles } from "../../support/weak-roles.ts";

/** Top-level fields, as YAML or as values. The value `undefined` takes a field out. */
export type Fields = string | Readonly<Record<string, unknown>>;

/** Settings of etcd, each as it is written in the file. */
export type Settings = Readonly<Record<string, string>>;

export interface Ports {
  readonly client: number;
  readonly peer: number;
}

function textsOf(fields: Fields): (readonly [name: string, text: string])[] {
  if (typeof fields !== "string")
    return Object.entries(fields).map(([name, value]) => [
      name,
      value === undefined ? "" : stringify({ [name]: value }),
    ]);
  const texts = fields.split(/^(?=[\w-]+:)/m).filter((text) => text.trim() !== "");
  return texts.map((text) => [text.slice(0, text.indexOf(":")), `${text.trimEnd()}\n`]);
}

/** A later field replaces an earlier one of its name. Text stays as it is written, so that a test can edit it. */
export const fileOf = (...layers: readonly Fields[]): string =>
  acceptingWeakRoles([...new Map(layers.flatMap(textsOf)).values()].join(""));

export function membersField(members: Iterable<readonly [name: string, ports: Ports]>): string {
  const lines = [...members].map(
    ([name, { client, peer }]) => `  ${name}: { client: { port: ${client} }, peer: { port: ${peer} } }\n`,
  );
  return `${lines.length === 1 ? "allow-single: true\n" : ""}members:\n${lines.join("")}`;
}

export function etcdField(version: string, settings: Settings = {}): string {
  const lines = Object.entries(settings).map(([name, value]) => `    ${name}: ${value}\n`);
  return `etcd:\n  version: ${version}\n${lines.length === 0 ? "" : `  settings:\n${lines.join("")}`}`;
}
