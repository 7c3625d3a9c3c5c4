/** Visits all changes in the bucket `key` without creating an object for each, which would take most of the time. */
import { KeyValue } from "../proto/kv.ts";
import type { BoltFile } from "./bolt-file.ts";
import { corrupt, decoded } from "./bolt-tree.ts";
import { bytesIn, compareAt, copyAt, viewOf } from "./byte-view.ts";
import { EncodedKeyValue } from "./encoded-key-value.ts";
import { revisionBytes, revisionKey } from "./mvcc.ts";
import { bucketFlag, elementBytes, headerBytes } from "./pages.ts";
import { PageClaims } from "./page-claims.ts";

/** A put or a deletion. The scan changes this object and its `bytes` for the next one. */
export class ScannedChange extends EncodedKeyValue {
  deleted = false;
  /** Where the encoded KeyValue is in the file, and its bytes. */
  position = 0;
  length = 0;
  /** A visitor sets this to end the scan. */
  isLastWanted = false;
  /** Where its revision and the encoded KeyValue are in `bytes`. */
  revisionAt = 0;
  encodedAt = 0;

  get revision(): bigint {
    return this.bytes.getBigInt64(this.revisionAt);
  }

  /** Its position in the transaction. */
  get order(): number {
    return this.bytes.getUint32(this.revisionAt + revisionBytes - 4);
  }

  hasKey(key: DataView): boolean {
    return this.keyEnd - this.keyAt === key.byteLength && this.hasPrefix(key);
  }

  hasPrefix(prefix: DataView): boolean {
    const { byteLength } = prefix;
    return this.keyEnd - this.keyAt >= byteLength && compareAt(this.bytes, this.keyAt, prefix, 0, byteLength) === 0;
  }

  /** Its key and value are overwritten like `bytes`. @throws DamagedDatabase */
  keyValue(): KeyValue {
    const value = bytesIn(this.bytes, this.encodedAt, this.encodedAt + this.length);
    return decoded({ value, position: this.position }, "a key", (bytes) => KeyValue.decode(bytes));
  }
}

/**
 * The oldest change comes first. The change without a key that a revision bump leaves is not visited.
 * @param upTo the last revision; the newest by default
 * @throws DamagedDatabase, also when the revisions are out of order
 */
export function scanChanges(file: BoltFile, visit: (change: ScannedChange) => void, upTo?: bigint): void {
  const { littleEndian } = file;
  const change = new ScannedChange();
  const end = upTo === undefined ? undefined : viewOf(revisionKey(upTo + 1n));
  const previous = viewOf(Buffer.alloc(revisionBytes));
  /** @returns false when the end was reached */
  const scanLeaf = (page: DataView, position: number): boolean => {
    const elementsEnd = headerBytes + page.getUint16(10, littleEndian) * elementBytes;
    for (let at = headerBytes; at < elementsEnd; at += elementBytes) {
      const keyAt = at + page.getUint32(at + 4, littleEndian);
      const valueAt = keyAt + page.getUint32(at + 8, littleEndian);
      change.revisionAt = keyAt;
      change.encodedAt = valueAt;
      change.position = position + valueAt;
      change.length = page.getUint32(at + 12, littleEndian);
      change.deleted = valueAt - keyAt > revisionBytes;
      if (valueAt - keyAt < revisionBytes) throw corrupt(change.position, "a revision is too short");
      if (compareAt(page, keyAt, previous, 0, revisionBytes) <= 0)
        throw corrupt(change.position, "keys are out of order");
      if (end !== undefined && compareAt(page, keyAt, end, 0, revisionBytes) >= 0) return false;
      copyAt(page, keyAt, previous, 0, revisionBytes);
      const isBucket = (page.getUint32(at, littleEndian) & bucketFlag) !== 0;
      if (isBucket || !change.parse(page, valueAt, valueAt + change.length))
        throw corrupt(change.position, "a key cannot be decoded");
      if (change.keyEnd > change.keyAt) visit(change);
      if (change.isLastWanted) return false;
    }
    return true;
  };
  for (const { view, position } of file.leaves("key")) if (!scanLeaf(view, position)) return;
}

/** Reads every page in use, and decodes every change as etcd does at its start. @throws DamagedDatabase */
export function checkDatabase(file: BoltFile): void {
  const claims = new PageClaims();
  file.check("key", claims);
  scanChanges({ ...file, leaves: (bucket) => file.leaves(bucket, claims) }, () => undefined);
}
