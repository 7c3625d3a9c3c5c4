/**
 * Recognizes a file by its first bytes, since names say little after a disaster. file-type is wrong for a tar: it takes
 * one whose first entry is named `BM-etcd` for a picture.
 */
import { DamagedDatabase, headBytes, metaIn } from "../../../adapters/etcd/database/bolt-meta.ts";
import { packingOf } from "../../../base/files/first-bytes.ts";

export type Form = "database" | "gzip" | "zip" | "tar" | "other";

/** Bytes that `formOf` needs. */
export const formBytes = headBytes;

export async function formOf(head: Buffer): Promise<Form> {
  const packing = await packingOf(head);
  if (packing?.extension === "gz") return "gzip";
  if (packing?.extension === "zip") return "zip";
  // Before the database: a tar may have a database's first page where a database has its second.
  if (head.toString("latin1", 257, 262) === "ustar") return "tar";
  return isDatabase(head) ? "database" : "other";
}

/** What a file of another form is, such as "compressed with xz"; undefined when that is not known. */
export async function describeOther(head: Buffer): Promise<string | undefined> {
  if (head.toString("latin1", 0, 14) === "-----BEGIN AGE") return "encrypted with age in its armored form";
  return (await packingOf(head))?.name;
}

function isDatabase(head: Buffer): boolean {
  try {
    metaIn(head);
    return true;
  } catch (error) {
    if (error instanceof DamagedDatabase) return error.damage === "unknown-format";
    throw error;
  }
}
