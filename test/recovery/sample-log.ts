/** Small write-ahead logs. */
import { crc32c } from "../../src/adapters/etcd/wal/crc32c.ts";
import { messageOf } from "../../src/adapters/etcd/wal/fields.ts";
import { framed } from "../../src/adapters/etcd/wal/frames.ts";
import { readLog } from "../../src/adapters/etcd/wal/read-log.ts";

type Written = readonly [type: bigint, data: Uint8Array];

export const entry = (term: bigint, index: bigint): Written => [
  2n,
  messageOf(0n, term, index, Buffer.alloc(2_000, "x")),
];
export const state = (term: bigint, commit: bigint): Written => [3n, messageOf(term, 0n, commit)];

export function segmentsOf(...all: readonly Written[][]): Buffer[] {
  let crc = 77;
  const frame = ([type, data]: Written): Buffer => framed(messageOf(type, BigInt((crc = crc32c(data, crc))), data));
  return all.map((records) => Buffer.concat([frame([4n, new Uint8Array()]), ...records.map(frame)]));
}

export const read = (segments: readonly Buffer[]): ReturnType<typeof readLog> =>
  readLog(Object.keys(segments), async function* (name) {
    const bytes = segments[Number(name)] ?? Buffer.alloc(0);
    for (let at = 0; at < bytes.length; at += 333) yield bytes.subarray(at, at + 333);
  });

export const three = (): Buffer =>
  Buffer.concat(segmentsOf([entry(2n, 1n), state(2n, 1n), entry(2n, 2n), entry(2n, 3n)]));
