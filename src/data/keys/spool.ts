/** A temporary file for keys and values, which may not fit into memory. */
import { closeSync, openSync, unlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readAt } from "../../adapters/etcd/database/bolt-file.js";
import type { Place } from "../../adapters/etcd/database/key-index.js";
import { KeyValue } from "../../adapters/etcd/proto/kv.js";

export class Spool {
  readonly #descriptor: number;
  #bytes = 0;

  /** The file loses its name at once, so not even a killed process leaves values behind. */
  constructor(folder: string) {
    this.#descriptor = openSync(join(folder, "spool"), "wx+", 0o600);
    unlinkSync(join(folder, "spool"));
  }

  add(kv: KeyValue, revision = kv.modRevision, order = 0): Place {
    const encoded = KeyValue.encode(kv).finish();
    writeFileSync(this.#descriptor, encoded);
    const position = this.#bytes;
    this.#bytes += encoded.length;
    return { file: this, position, length: encoded.length, revision, order, lease: kv.lease, version: kv.version };
  }

  read(position: number, length: number): Buffer {
    return readAt(this.#descriptor, position, length);
  }

  close(): void {
    closeSync(this.#descriptor);
  }
}
