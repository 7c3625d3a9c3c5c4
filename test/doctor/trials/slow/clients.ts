/** Clients that burden a member. They discard the answers unread, so that the work is etcd's and not the test's. */
import { once } from "node:events";
import { connect, type ClientHttp2Session, type ClientHttp2Stream } from "node:http2";
import { connect as connectTcp } from "node:net";
import { RangeRequest, TxnRequest, WatchRequest } from "../../../../src/adapters/etcd/proto/rpc.ts";
import { op, prefixEnd } from "../../../etcd-client/client.ts";
import type { Setting } from "../trial.ts";
import { repeat, type End } from "./load.ts";
import type { StagedMember } from "./staged.ts";

/** Reads all keys below a prefix at once, again and again. */
export function listAll(setting: Setting, member: StagedMember, prefix: string): End {
  const session = sessionWith(setting, member);
  const request = RangeRequest.fromPartial({ key: Buffer.from(prefix), rangeEnd: prefixEnd(prefix) });
  const frame = framed(RangeRequest.encode(request).finish());
  return repeat(setting, { clients: 1, pauseMs: 400 }, () => once(open(session, "KV/Range").end(frame), "close"));
}

/** So many clients write without a pause, each 20 keys at a time. */
export function flood(setting: Setting, member: StagedMember, clients: number): End {
  const session = sessionWith(setting, member);
  const success = Array.from({ length: 20 }, (_, index) => op.put(`/events/${index}`, "value"));
  const frame = framed(TxnRequest.encode(TxnRequest.fromPartial({ success })).finish());
  return repeat(setting, { clients, pauseMs: 0 }, () => once(open(session, "KV/Txn").end(frame), "close"));
}

/** Opens many watches at once and then some every moment, and cancels none. */
export function leakWatches(setting: Setting, member: StagedMember, atOnce: number): End {
  const session = sessionWith(setting, member);
  const stream = open(session, "Watch/Watch");
  const value = { key: Buffer.from("/routes") };
  const frame = framed(
    WatchRequest.encode(WatchRequest.fromPartial({ requestUnion: { $case: "createRequest", value } })).finish(),
  );
  const create = (count: number): boolean => stream.write(Buffer.concat(Array<Buffer>(count).fill(frame)));
  create(atOnce);
  const stop = repeat(setting, { clients: 1, pauseMs: 100 }, async () => create(10));
  return async () => {
    await stop();
    session.destroy();
  };
}

/** Opens connections, sends one request on each, and closes none. */
export async function leakConnections(setting: Setting, { client }: StagedMember, count: number): Promise<End> {
  const { hostname, port } = new URL(client.url);
  const sockets = Array.from({ length: count }, () => connectTcp(Number(port), hostname).on("error", () => undefined));
  const end: End = async () => sockets.forEach((socket) => socket.destroy());
  setting.atEnd(end);
  for (const socket of sockets) socket.write(`GET /version HTTP/1.1\r\nHost: ${hostname}\r\n\r\n`);
  await Promise.all(sockets.map((socket) => once(socket, "data")));
  return end;
}

function sessionWith(setting: Setting, { client }: StagedMember): ClientHttp2Session {
  const options = { peerMaxConcurrentStreams: 10_000, maxSessionMemory: 100, settings: { initialWindowSize: 1 << 24 } };
  const session = connect(client.url, options).on("error", () => undefined);
  session.once("connect", () => session.setLocalWindowSize(1 << 24));
  setting.atEnd(() => session.destroy());
  return session;
}

function open(session: ClientHttp2Session, method: string): ClientHttp2Stream {
  const path = `/etcdserverpb.${method}`;
  const stream = session.request({ ":method": "POST", ":path": path, "content-type": "application/grpc" });
  return stream.on("error", () => undefined).resume();
}

/** gRPC puts a flag for compression and the length before each message. */
function framed(message: Uint8Array): Buffer {
  const head = Buffer.alloc(5);
  head.writeUInt32BE(message.length, 1);
  return Buffer.concat([head, message]);
}
