/** Reads the JSON lines of `exportKeys`. The whole input is checked before any key is used. */
import { getHeapStatistics } from "node:v8";
import { QuorateError } from "../../base/errors/errors.ts";
import { nameOf } from "../../adapters/etcd/database/key-index.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import { bytesIn, parseEntry } from "./export-entry.ts";
import { indexedKeys } from "./indexed-keys.ts";
import { hasPrefix } from "./key-selection.ts";
import type { KeySet } from "./key-set.ts";
import { keyText } from "./key-text.ts";
import { PlaceIndex } from "./place-index.ts";
import { Spool } from "./spool.ts";

/** Estimate of the heap that an import needs for a key, besides its name. Values stay on disk. */
const bytesPerKey = 256;

const idOf = (hex: string | undefined): bigint => (hex === undefined ? 0n : BigInt.asIntN(64, BigInt(`0x${hex}`)));

const tooManyKeys = (source: string, count: number): QuorateError =>
  new QuorateError("E_KEYS_FILE", `${source} has more keys than fit into memory: about ${count} do`, {
    next: "export and import one --prefix at a time, or raise Node's limit with NODE_OPTIONS=--max-old-space-size=MiB",
  });

/** `--delete-extra` deletes within the header's prefix, so that must be the prefix of the keys. */
const outsideOfPrefix = (place: string, scope: Uint8Array): QuorateError =>
  new QuorateError("E_KEYS_FILE", `${place}: a key does not begin with the export's prefix "${keyText(scope)}"`, {
    next: "to change the prefix, import the unchanged export with --to-prefix PREFIX",
  });

/**
 * @param options source: the name of the input. partial: accept it without its first or last line, or with fewer keys
 * @throws QuorateError E_KEYS_FILE, E_NO_SPACE
 */
export const withExportedKeys = <T>(
  lines: AsyncIterable<string> | Iterable<string>,
  { source, partial = false }: { readonly source: string; readonly partial?: boolean | undefined },
  work: (keys: KeySet) => Promise<T>,
): Promise<T> =>
  inWorkFolder(async (folder) => {
    const spool = new Spool(folder, `reading ${source}`);
    const index = new PlaceIndex();
    const leases = new Map([[0n, 0n]]);
    let header: Pick<KeySet, "revision" | "scope"> | undefined;
    let count: number | undefined;
    let line = 0;
    // The other half is for the comparison with the cluster. No Map has more than 2²⁴ entries.
    let room = Math.min(getHeapStatistics().heap_size_limit / 2, 2 ** 24 * bytesPerKey);
    // A line is never quoted: it may contain a secret.
    const invalid = (message: string): QuorateError =>
      new QuorateError("E_KEYS_FILE", `${source}, line ${line}: ${message}`);
    const demandWithin = (key: Uint8Array, scope: Uint8Array | undefined): void => {
      if (scope !== undefined && !hasPrefix(key, scope)) throw outsideOfPrefix(`${source}, line ${line}`, scope);
    };
    try {
      for await (const json of lines) {
        line += 1;
        if (json.trim() === "") continue;
        // `trim` removes a byte order mark too.
        const data = parseEntry(json.trim());
        if (typeof data === "string") throw invalid(data);
        if (data.type === "keys") {
          const scope = Buffer.from(data.prefixBase64, "base64");
          if (!partial) for (const name of index.names()) demandWithin(Buffer.from(name, "latin1"), scope);
          header = { revision: BigInt(data.revision), scope };
        } else if (data.type === "lease") leases.set(idOf(data.id), BigInt(data.ttl));
        else if (data.type === "end") count = data.keys;
        else {
          const key = bytesIn("key", data.key, data.keyBase64);
          const value = bytesIn("value", data.value, data.valueBase64);
          if (typeof key === "string") throw invalid(key);
          if (typeof value === "string") throw invalid(value);
          if (key.length === 0) throw invalid("the key is empty");
          demandWithin(key, header?.scope);
          room -= bytesPerKey + key.length;
          if (room < 0) throw tooManyKeys(source, index.size);
          const lease = idOf(data.lease);
          if (index.get(key) !== undefined) throw invalid("an earlier line has the same key");
          if (!leases.has(lease)) throw invalid("no earlier line has the lease of this key");
          index.set(key, spool.add({ key, value, lease, createRevision: 0n, modRevision: 0n, version: 0n }));
        }
      }
      if (!partial && line === 0) throw new QuorateError("E_KEYS_FILE", `${source} is empty`);
      if (!partial && header === undefined) throw invalid("the first line of the export, of type `keys`, is missing");
      if (!partial && count === undefined) throw invalid("the last line of the export, of type `end`, is missing");
      if (!partial && count !== index.size) throw invalid(`expected ${count} keys, found ${index.size}`);
      const start = nameOf(header?.scope ?? Buffer.of());
      const exceedsScope = partial && index.names().some((name) => !name.startsWith(start));
      return await work({ source, revision: 0n, ...header, exceedsScope, ...indexedKeys(index, leases) });
    } finally {
      spool.close();
    }
  });
