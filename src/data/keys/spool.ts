/** A temporary file for keys and values, which may not fit into memory. */
import { closeSync, openSync, unlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Place } from "../../adapters/etcd/database/key-index.ts";
import { readingAhead } from "../../adapters/etcd/database/read-ahead.ts";
import { KeyValue } from "../../adapters/etcd/proto/kv.ts";
import { encode } from "../../adapters/etcd/transport/method.ts";
import { roomIn } from "../../base/files/free-space.ts";
import { noScratchRoom } from "../backup/scratch-room.ts";

const mostUnwrittenBytes = 256 * 1_024;

export class Spool {
  readonly #descriptor: number;
  readonly #folder: string;
  readonly #subject: string;
  readonly #room: number;
  readonly #readAhead: Place["file"]["read"];
  #unwritten: Uint8Array[] = [];
  #writtenBytes = 0;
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
    this.#readAhead = readingAhead(this.#descriptor);
  }

  /** @throws QuorateError E_NO_SPACE */
  add(kv: KeyValue, revision = kv.modRevision, order = 0): Place {
    const encoded = encode(KeyValue, kv);
    if (this.#bytes + encoded.length > this.#room)
      throw noScratchRoom(this.#folder, { room: this.#room }, { code: "E_NO_SPACE", subject: this.#subject });
    this.#unwritten.push(encoded);
    const position = this.#bytes;
    this.#bytes += encoded.length;
    if (this.#bytes - this.#writtenBytes > mostUnwrittenBytes) this.#write();
    return { file: this, position, length: encoded.length, revision, order, lease: kv.lease, version: kv.version };
  }

  read(position: number, length: number): Buffer {
    if (position + length > this.#writtenBytes) this.#write();
    return Buffer.from(this.#readAhead(position, length));
  }

  #write(): void {
    writeFileSync(this.#descriptor, Buffer.concat(this.#unwritten));
    this.#unwritten = [];
    this.#writtenBytes = this.#bytes;
  }

  close(): void {
    closeSync(this.#descriptor);
  }
}
