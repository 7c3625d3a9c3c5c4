/** A DNS server on loopback that knows only SRV records (RFC 1035, RFC 2782). */
import { createSocket } from "node:dgram";

export interface FakeDns {
  /** ADDRESS:PORT */
  readonly server: string;
  close(): Promise<void>;
}

const shorts = (...values: number[]): Buffer => Buffer.from(values.flatMap((value) => [value >> 8, value & 0xff]));

const nameBytes = (name: string): Buffer =>
  Buffer.concat([...name.split("."), ""].map((label) => Buffer.from([label.length, ...Buffer.from(label)])));

function recordBytes(target: string): Buffer {
  const [host = "", port] = target.split(":");
  const data = Buffer.concat([shorts(0, 0, Number(port)), nameBytes(host)]);
  // A pointer to the name in the question, the type SRV, the class IN, and no time to live.
  return Buffer.concat([shorts(0xc00c, 33, 1, 0, 0, data.length), data]);
}

/** @param records HOST:PORT targets by the record's name @param port 0: a free one */
export async function fakeDns(records: Readonly<Record<string, readonly string[]>>, port = 0): Promise<FakeDns> {
  const socket = createSocket("udp4", (query, from) => {
    const nameEnd = query.indexOf(0, 12) + 1;
    const asked = query.subarray(12, nameEnd).toString("latin1").toLowerCase();
    const targets = Object.entries(records).find(([name]) => nameBytes(name).toString("latin1") === asked)?.[1];
    const noSuchName = 3;
    const head = shorts(query.readUInt16BE(0), 0x8580 | (targets ? 0 : noSuchName), 1, targets?.length ?? 0, 0, 0);
    const answer = Buffer.concat([head, query.subarray(12, nameEnd + 4), ...(targets ?? []).map(recordBytes)]);
    socket.send(answer, from.port, from.address);
  });
  await new Promise<void>((resolve) => socket.bind(port, "127.0.0.1", resolve));
  return {
    server: `127.0.0.1:${socket.address().port}`,
    close: () => new Promise((resolve) => socket.close(resolve)),
  };
}
