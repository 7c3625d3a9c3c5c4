/** Recognizes a file by its first bytes, since names say little after a disaster. */
import { DamagedDatabase, headBytes, metaIn } from "../../../adapters/etcd/database/bolt-meta.js";

export type Form = "database" | "gzip" | "zip" | "tar" | "other";

/** Bytes that `formOf` needs. */
export const formBytes = headBytes;

export function formOf(head: Buffer): Form {
  if (beginsWith(head, "1f8b08")) return "gzip";
  if (beginsWith(head, "504b0304") || beginsWith(head, "504b0506")) return "zip";
  // Before the database: a tar may have a database's first page where a database has its second.
  if (head.toString("latin1", 257, 262) === "ustar") return "tar";
  return isDatabase(head) ? "database" : "other";
}

const otherForms: Readonly<Record<string, string>> = {
  "28b52ffd": "is compressed with zstd",
  fd377a585a00: "is compressed with xz",
  "425a68": "is compressed with bzip2",
  "377abcaf271c": "is a 7z archive",
  "2d2d2d2d2d424547494e20414745": "is encrypted with age in its armored form",
};

export const isEncrypted = (head: Buffer): boolean => head.toString("latin1", 0, 14) === "age-encryption";

/** What a file of another form is, such as "is compressed with xz"; undefined when that is not known. */
export const describeOther = (head: Buffer): string | undefined =>
  Object.entries(otherForms).find(([signature]) => beginsWith(head, signature))?.[1];

const beginsWith = (head: Buffer, hex: string): boolean => head.toString("hex", 0, hex.length / 2) === hex;

function isDatabase(head: Buffer): boolean {
  try {
    metaIn(head);
    return true;
  } catch (error) {
    if (error instanceof DamagedDatabase) return error.damage === "unknown-format";
    throw error;
  }
}

/** The first bytes of a stream, and the whole stream again. */
export async function peek(content: AsyncIterable<Buffer>): Promise<{ head: Buffer; whole: AsyncIterable<Buffer> }> {
  const iterator = content[Symbol.asyncIterator]();
  const first: Buffer[] = [];
  for (let length = 0; length < formBytes;) {
    const next = await iterator.next();
    if (next.done === true) break;
    first.push(next.value);
    length += next.value.length;
  }
  const head = Buffer.concat(first);
  async function* whole(): AsyncGenerator<Buffer> {
    try {
      yield head;
      yield* { [Symbol.asyncIterator]: () => iterator };
    } finally {
      await iterator.return?.();
    }
  }
  return { head, whole: whole() };
}
