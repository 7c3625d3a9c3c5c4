/** Reads the JSON lines of `exportKeys`. The whole input is checked before any key is used. */
import * as z from "zod/mini";
import { QuorateError } from "../../base/errors/errors.js";
import { nameOf, type KeyIndex } from "../../adapters/etcd/database/key-index.js";
import { KeyValue } from "../../adapters/etcd/proto/kv.js";
import { jsonIn } from "../../base/files/json.js";
import { inWorkFolder } from "../../base/files/work-folder.js";
import { indexedKeys } from "./indexed-keys.js";
import type { KeySet } from "./key-set.js";
import { Spool } from "./spool.js";

const leaseId = z.string().check(z.regex(/^[\da-f]{1,16}$/));
const text = z.optional(z.string());
const shape = z.discriminatedUnion("type", [
  z.object({
    type: z.literal("keys"),
    format: z.literal(1),
    revision: z.string().check(z.regex(/^\d+$/)),
    prefixBase64: z.base64(),
  }),
  z.strictObject({ type: z.literal("lease"), id: leaseId, ttl: z.int().check(z.positive()) }),
  z.strictObject({
    type: z.literal("key"),
    key: text,
    keyBase64: text,
    value: text,
    valueBase64: text,
    lease: z.optional(leaseId),
  }),
  z.strictObject({ type: z.literal("end"), keys: z.int() }),
]);

const idOf = (hex = "0"): bigint => BigInt.asIntN(64, BigInt(`0x${hex}`));

/** undefined unless exactly one of the two is there and valid. */
function bytesIn(plain?: string, base64?: string): Buffer | undefined {
  if (plain !== undefined) return base64 === undefined ? Buffer.from(plain) : undefined;
  const bytes = Buffer.from(base64 ?? "", "base64");
  return bytes.toString("base64") === base64 ? bytes : undefined;
}

/**
 * @param options source: the name of the input. partial: accept it without its first or last line, or with fewer keys
 * @throws QuorateError E_KEYS_FILE
 */
export const withExportedKeys = <T>(
  lines: AsyncIterable<string> | Iterable<string>,
  { source, partial = false }: { readonly source: string; readonly partial?: boolean | undefined },
  work: (keys: KeySet) => Promise<T>,
): Promise<T> =>
  inWorkFolder(async (folder) => {
    const spool = new Spool(folder);
    const index: KeyIndex = new Map();
    const leases = new Map([[0n, 0n]]);
    let header: Pick<KeySet, "revision" | "scope"> | undefined;
    let count: number | undefined;
    let line = 0;
    // A line is never quoted: it may contain a secret.
    const invalid = (message: string): QuorateError =>
      new QuorateError("E_KEYS_FILE", `${source}, line ${line}: ${message}`);
    try {
      for await (const json of lines) {
        line += 1;
        if (json.trim() === "") continue;
        const { data } = shape.safeParse(jsonIn(json));
        if (data === undefined) throw invalid("this is not a line of `quorate export keys` in format 1");
        if (data.type === "keys")
          header = { revision: BigInt(data.revision), scope: Buffer.from(data.prefixBase64, "base64") };
        else if (data.type === "lease") leases.set(idOf(data.id), BigInt(data.ttl));
        else if (data.type === "end") count = data.keys;
        else {
          const [key, value] = [bytesIn(data.key, data.keyBase64), bytesIn(data.value, data.valueBase64)];
          if (key === undefined || key.length === 0 || value === undefined)
            throw invalid("expected one key and one value");
          if (index.has(nameOf(key))) throw invalid("an earlier line has the same key");
          if (!leases.has(idOf(data.lease))) throw invalid("no earlier line has the lease of this key");
          index.set(nameOf(key), spool.add(KeyValue.create({ key, value, lease: idOf(data.lease) })));
        }
      }
      if (!partial && (header === undefined || count === undefined))
        throw invalid("the first or the last line of the export is missing");
      if (!partial && count !== index.size) throw invalid(`expected ${count} keys, found ${index.size}`);
      return await work({ source, revision: 0n, ...header, ...indexedKeys(index, leases) });
    } finally {
      spool.close();
    }
  });
