/** Takes the hashes of etcd's passwords out of the records that are exported. The importing machine asks the hosts. */
import { jsonIn } from "../../base/files/json.ts";
import { withoutHashes } from "../pki/user-changes.ts";
import type { RecordsEntry } from "./bundle.ts";

type Json = Readonly<Record<string, unknown>>;

const withoutUsers = (byName: unknown): Json => {
  const { users: _users, ...others } = (byName ?? {}) as Json;
  return others;
};

const cleaners: ReadonlyMap<string, (record: Json) => Json> = new Map([
  [
    "users.json",
    (record: Json): Json =>
      Array.isArray(record["changes"]) ? { ...record, changes: withoutHashes(record["changes"]) } : record,
  ],
  // Without its generation, the value is taken from the hosts again.
  [
    "shared.json",
    (record: Json): Json => ({
      ...record,
      values: withoutUsers(record["values"]),
      agreed: withoutUsers(record["agreed"]),
    }),
  ],
]);

/** A file that is damaged may still show hashes, so it is left out. */
export const entriesWithoutHashes = (entries: readonly RecordsEntry[]): RecordsEntry[] =>
  entries.flatMap((entry) => {
    const clean = cleaners.get(entry.path);
    if (clean === undefined || !("base64" in entry)) return entry;
    const record = jsonIn(Buffer.from(entry.base64, "base64").toString());
    if (typeof record !== "object" || record === null) return [];
    const text = `${JSON.stringify(clean(record as Json), undefined, 2)}\n`;
    return { path: entry.path, base64: Buffer.from(text).toString("base64") };
  });
