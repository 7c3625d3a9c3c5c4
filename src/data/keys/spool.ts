/** A temporary file for keys and values, which may not fit into memory. */
import { closeSync, openSync, unlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readAt } from "../../adapters/etcd/database/bolt-file.js";
import type { Place } from "../../adapters/etcd/database/key-index.js";
import { KeyValue } from "../../adapters/etcd/proto/kv.js";
import { roomIn } from "../../base/files/free-space.js";
import { noScratchRoom } from "../backup/scratch-room.js";

export class Spool {
  readonly #descriptor: number;
  readonly #folder: string;
  readonly #subject: string;
  readonly #room: number;
  #bytes = 0;

  /**
   * The file loses its name at once, so not even a killed process leaves values behind.
   * @param subject what needs the room, for the error
   */
  constructor(folder: string, subject: string) {
    this.#folder = folder;
    this.#subject = subject;
    this.#room = roomIn(folder);
    this.#descriptor = openSync(join(folder, "spool"), "wx+", 0o600);
    unlinkSync(join(folder, "spool"));
  }

  /** @throws QuorateError E_NO_SPACE */
  add(kv: KeyValue, revision = kv.modRevision, order = 0): Place {
    const encoded = KeyValue.encode(kv).finish();
    if (this.#bytes + encoded.length > this.#room)
      throw noScratchRoom(this.#folder, { room: this.#room }, { code: "E_NO_SPACE", subject: this.#subject });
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
