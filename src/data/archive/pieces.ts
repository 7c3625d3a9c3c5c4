/**
 * A piece is the content of one segment as a writer stored it. A merged segment is a row of pieces, each behind a line
 * `NAME SIZE PLAIN_SIZE`. Their bytes are not changed, so a merge needs no identity, and every time is kept.
 */
import { gunzipSync } from "node:zlib";
import { decrypted } from "../backup/age-payload.ts";
import type { Store } from "../backup/store.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { wholeOf } from "../../adapters/vault/whole.ts";
import { parseName, type Span } from "./segment-name.ts";
import { decodeContent, type Content } from "./transactions.ts";

export interface Piece extends Span {
  /** Of the object that it was, without the folder. */
  readonly name: string;
  readonly epoch: number;
  /** Compressed and encrypted as the name says. */
  readonly stored: Buffer;
  readonly plainSize: number;
}

const damaged = (name: string, how: string): QuorateError => new QuorateError("E_BACKUP_DAMAGED", `${name} ${how}`);

/** @throws QuorateError E_BACKUP_DAMAGED */
export function pieceOf(name: string, stored: Buffer, plainSize: number): Piece {
  const parsed = parseName(name);
  if (parsed?.ending.startsWith(".events") !== true) throw damaged(name, "is not the name of a segment's content");
  return { name, epoch: parsed.epoch, first: parsed.first, last: parsed.last, stored, plainSize };
}

export const joinPieces = (pieces: readonly Piece[]): Buffer =>
  Buffer.concat(
    pieces.flatMap(({ name, stored, plainSize }) => [Buffer.from(`${name} ${stored.length} ${plainSize}\n`), stored]),
  );

/** @param name of the merged object, for errors @throws QuorateError E_BACKUP_DAMAGED */
export function* splitPieces(name: string, bytes: Buffer): Generator<Piece> {
  for (let at = 0; at < bytes.length;) {
    const start = bytes.indexOf("\n", at) + 1;
    const [, own, size, plainSize] = /^([\w.-]+) (\d+) (\d+)\n$/.exec(bytes.toString("latin1", at, start)) ?? [];
    at = start + Number(size);
    if (own === undefined || at > bytes.length) throw damaged(name, "cannot be parsed");
    yield pieceOf(own, bytes.subarray(start, at), Number(plainSize));
  }
}

/** @throws QuorateError E_BACKUP_KEY, E_BACKUP_DAMAGED */
export async function decodePiece({ keys }: Store, { name, stored, plainSize, first, last }: Piece): Promise<Content> {
  let content: Content;
  try {
    const opened = name.endsWith(".age") ? await wholeOf(decrypted([stored], keys), stored.length) : stored;
    const chunkSize = Math.max(64, plainSize + 1);
    content = decodeContent(
      name.includes(".gz") ? gunzipSync(opened, { chunkSize, maxOutputLength: plainSize }) : opened,
    );
  } catch (error) {
    throw error instanceof QuorateError ? error : damaged(name, `cannot be read: ${(error as Error).message}`);
  }
  if (content.transactions[0]?.revision === first && content.transactions.at(-1)?.revision === last) return content;
  throw damaged(name, "does not contain the revisions of its name");
}
