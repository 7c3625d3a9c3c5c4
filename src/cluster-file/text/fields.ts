/**
 * A cluster file as a flat table of the fields that describe the cluster, so that two files can be compared field by
 * field. Each entry of a list is a field of its own. No value is a secret, or differs rightly between machines.
 */
import type { ReadOptions } from "../file-context.ts";
import { parseFile } from "../load.ts";
import type { Plain } from "./document.ts";
import {
  isMapping,
  matches,
  ownFields,
  ownFiles,
  isOwnLocation,
  withMembersByName,
  type Mapping,
} from "./own-fields.ts";

/** Values by the name of the field, such as `etcd.version` or `tls.sans[etcd.example]`. */
export type Fields = Readonly<Record<string, string>>;

/** The value of a field that only says that something is there, such as a user or an entry of a list. */
export const present = "present";

/** Their variables may hold secrets, so `${NAME}` stays as it is written. */
const unsubstituted = ["service.environment", "backup"];

/** These count as a whole too, so that a message can name a member and not each of its fields. */
const wholes = ["members.*", "heal.spares.*", "auth", "auth.users.*", "auth.roles.*", "clients.*"];

/**
 * @param identify gives what a certificate's file holds, since each machine has its own path for it
 * @throws QuorateErrors when the text is not YAML
 */
export function fieldsOf(text: string, options: ReadOptions, identify: (path: string) => string): Fields {
  const fields = new Map<string, string>();
  function add(value: Plain, written: Plain | undefined, path: readonly string[], name: string): void {
    if (matches(ownFields, path)) return;
    if (written !== undefined && written !== value && matches(unsubstituted, path))
      return add(written, written, path, name);
    if (typeof value === "string") {
      const ofFile = path.at(-1) === "cert" ? identify : (): string => present;
      if (!isOwnLocation(path, value)) fields.set(name, matches(ownFiles, path) ? ofFile(value) : value);
    } else if (Array.isArray(value)) {
      for (const entry of value) addEntry(entry, path, name);
    } else {
      if (matches(wholes, path)) fields.set(name, present);
      for (const [key, inner] of Object.entries(value))
        add(inner, isMapping(written) ? written[key] : undefined, [...path, key], name === "" ? key : `${name}.${key}`);
    }
  }
  function addEntry(entry: Plain, path: readonly string[], name: string): void {
    const label = isMapping(entry) ? entry["url"] : entry;
    if (typeof label !== "string" || isOwnLocation(path, label)) return;
    fields.set(`${name}[${label}]`, present);
    if (isMapping(entry) && entry["keep"] !== undefined)
      add(entry["keep"], undefined, [...path, "keep"], `${name}[${label}].keep`);
  }
  const read = (env: ReadOptions["env"]): Mapping => withMembersByName(parseFile(text, { ...options, env }).value);
  add(read(options.env), read({}), [], "");
  return Object.fromEntries(fields);
}

/** Whether `field` lies inside `whole`, as a member's port lies inside the member. */
export const isPartOf = (field: string, whole: string): boolean =>
  field.startsWith(`${whole}.`) || field.startsWith(`${whole}[`);
