/** The fields of a cluster file that belong to one machine: its paths, its SSH logins, and its sources of etcd. */
import { isDeepStrictEqual } from "node:util";
import { stringify } from "yaml";
import { withLineFeeds } from "../../base/files/user-text.ts";
import { parseYaml } from "../../base/files/yaml.ts";
import type { Plain } from "./document.ts";

export type Mapping = Record<string, Plain>;

/** A machine may have these or not, with any value. `*` is any name. */
export const ownFields: readonly string[] = [
  "state",
  "release",
  "ssh",
  "members.*.ssh",
  "heal.spares.*.ssh",
  "clients.*.ssh",
  "tls.client",
  "tls.ca.key",
  "backup.ping",
  "backup.trust",
  "backup.encrypt.identity",
];

/** The cluster decides whether there is such a file, and each machine where it lies. */
export const ownFiles: readonly string[] = [
  "tls.ca.cert",
  "tls.peer-ca.cert",
  "tls.peer-ca.key",
  "tls.certificates.cert",
  "tls.certificates.key",
  "tls.certificates.*.cert",
  "tls.certificates.*.key",
  "auth.users.*.password.file",
  "backup.encrypt.passphrase-file",
];

export const matches = (patterns: readonly string[], path: readonly string[]): boolean =>
  patterns.some((pattern) => {
    const parts = pattern.split(".");
    return parts.length === path.length && parts.every((part, index) => part === "*" || part === path[index]);
  });

export const isMapping = (value: Plain | undefined): value is Mapping =>
  typeof value === "object" && !Array.isArray(value);

/** Whether this entry of `backup.to` is a directory of the machine that reads the file. */
export const isOwnLocation = (path: readonly string[], url: string): boolean =>
  matches(["backup.to"], path) && !/^(ssh|s3):\/\//.test(url);

/** The file with its members and spares in one form: a mapping of mappings. */
export function withMembersByName(file: Plain): Mapping {
  if (!isMapping(file)) return {};
  const { members, heal } = file;
  const spares = isMapping(heal) && heal["spares"] !== undefined && { ...heal, spares: byName(heal["spares"]) };
  return { ...file, ...(members !== undefined && { members: byName(members) }), ...(spares && { heal: spares }) };
}

function byName(members: Plain): Plain {
  if (typeof members === "string") return members;
  const entries = Array.isArray(members)
    ? members
        .filter(isMapping)
        .map(({ name, ...rest }): [string, Plain] => [typeof name === "string" ? name : "", rest])
    : Object.entries(members);
  const longForm = (member: Plain): Plain =>
    member === "" ? {} : typeof member === "string" ? { address: member } : member;
  return Object.fromEntries(entries.map(([name, member]) => [name, longForm(member)]));
}

/** The values as they are written, so that they can be written again. A field without a value is left out. */
function writtenValues(text: string): Mapping {
  const values: unknown = parseYaml(withLineFeeds(text), { schema: "failsafe" }).toJS({ maxAliasCount: -1 });
  const withoutEmpty = (_key: string, value: unknown): unknown => (value === "" || value === null ? undefined : value);
  return JSON.parse(JSON.stringify(withMembersByName(values as Plain), withoutEmpty)) as Mapping;
}

/** `text`, unless `edit` changes its values. Then it has no comments. */
function edited(text: string, edit: (values: Mapping) => Mapping): string {
  const values = edit(writtenValues(text));
  return isDeepStrictEqual(values, writtenValues(text))
    ? text
    : stringify(values, { schema: "failsafe", lineWidth: 0 });
}

/** Another machine's cluster file, with the fields of `own` that belong to this machine. Both must be valid. */
export const withOwnFields = (theirs: string, own: string): string =>
  edited(theirs, (values) => merged(values, writtenValues(own), []));

function merged(theirs: Mapping, own: Mapping, path: readonly string[]): Mapping {
  // This machine's way to a member's earlier address would lead to the wrong host.
  const isSameHost = theirs["address"] === own["address"];
  const entries = [...new Set([...Object.keys(theirs), ...Object.keys(own)])].flatMap((key) => {
    const value = mergedValue(theirs[key], isSameHost ? own[key] : theirs[key], [...path, key]);
    return value === undefined ? [] : [[key, value] as const];
  });
  return Object.fromEntries(entries);
}

function mergedValue(theirs: Plain | undefined, own: Plain | undefined, path: readonly string[]): Plain | undefined {
  if (matches(ownFields, path)) return own;
  if (matches(["backup.to"], path)) return mergedLocations(theirs, own, path);
  if (theirs === undefined) return undefined;
  if (matches(ownFiles, path)) return own ?? theirs;
  if (!isMapping(theirs)) return theirs;
  // Only the other machine knows how a new member's host is reached, but its key for that is not here.
  if (own === undefined && isMapping(theirs["ssh"])) {
    const { identity: _theirs, ...ssh } = theirs["ssh"];
    return { ...theirs, ssh };
  }
  return merged(theirs, isMapping(own) ? own : {}, path);
}

function mergedLocations(
  theirs: Plain | undefined,
  own: Plain | undefined,
  path: readonly string[],
): Plain | undefined {
  if (isDeepStrictEqual(theirs, own)) return theirs;
  const isOwn = (entry: Plain): boolean => {
    const url = isMapping(entry) ? entry["url"] : entry;
    return typeof url === "string" && isOwnLocation(path, url);
  };
  const listed = (locations: Plain | undefined): Plain[] =>
    Array.isArray(locations) ? locations : locations === undefined ? [] : [locations];
  const locations = [...listed(own).filter(isOwn), ...listed(theirs).filter((entry) => !isOwn(entry))];
  return locations.length === 0 ? undefined : locations;
}

/** `text` with these users and roles as `source` has them. */
export const withUsersOf = (
  text: string,
  source: string,
  names: Readonly<Record<"users" | "roles", readonly string[]>>,
): string =>
  edited(text, (values) => {
    const mappingIn = (parent: Mapping, key: string): Mapping => (isMapping(parent[key]) ? parent[key] : {});
    const auth = mappingIn(values, "auth");
    const from = mappingIn(writtenValues(source), "auth");
    const joined = (kind: "users" | "roles"): Mapping => ({
      ...mappingIn(auth, kind),
      ...Object.fromEntries(Object.entries(mappingIn(from, kind)).filter(([name]) => names[kind].includes(name))),
    });
    return { ...values, auth: { ...auth, users: joined("users"), roles: joined("roles") } };
  });
