import { randomBytes } from "node:crypto";
import type { ServerHttp2Stream } from "node:http2";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { byteStream } from "../../../src/adapters/etcd/transport/byte-stream.ts";
import { Connection } from "../../../src/adapters/etcd/transport/connection.ts";
import { answer, fakeGrpcServer, framed, type FakeGrpcServer } from "../../support/fake-grpc-server.ts";
import { textMethod } from "./text-method.ts";

let server: FakeGrpcServer;
let connection: Connection;

beforeEach(async () => {
  server = await fakeGrpcServer((stream) => answer(stream, []));
  connection = new Connection(server.url, { tls: async () => undefined });
});
afterEach(async () => {
  vi.useRealTimers();
  await connection.close();
  await server.close();
});

const method = { ...textMethod, bytesOf: (text: string) => Buffer.from(text) };
const open = (): AsyncGenerator<Uint8Array, void, undefined> => byteStream(connection, method, "", {});
const messages = (count: number): string[] => Array.from({ length: count }, () => randomBytes(16_384).toString("hex"));
const respond = (stream: ServerHttp2Stream): void =>
  stream.respond({ ":status": 200, "content-type": "application/grpc" });

async function readInto(blocks: Uint8Array[]): Promise<void> {
  for await (const block of open()) blocks.push(block);
}

it("passes on 8 MiB in few blocks, and widens the window of a quick link", async () => {
  const sent = messages(256);
  server.handler = (stream) => answer(stream, sent);
  await connection.session();
  // No time passes, however busy the machine is.
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance", "hrtime"] });
  const blocks: Uint8Array[] = [];
  await readInto(blocks);
  vi.useRealTimers();
  expect(Buffer.concat(blocks).toString() === sent.join("")).toBe(true);
  expect(blocks).toHaveLength(9);
  await expect.poll(() => server.sessions[0]?.remoteSettings.initialWindowSize).toBe(16 << 20);
});

it("passes on a block that is not full while the server sends nothing more", async () => {
  server.handler = (stream) => {
    respond(stream);
    stream.write(Buffer.concat([framed("a"), framed("b")]));
  };
  const blocks = open();
  expect([String((await blocks.next()).value), String((await blocks.next()).value)]).toEqual(["a", "b"]);
  expect(server.sessions[0]?.remoteSettings.initialWindowSize).toBe(1 << 20);
  await blocks.return();
});

it("stops the server while nobody reads, and cancels the call when the reader leaves", async () => {
  const message = framed("a".repeat(32_768));
  let written = 0;
  const closed = new Promise<number>((resolve) => {
    server.handler = (stream) => {
      stream.once("close", () => resolve(stream.rstCode));
      respond(stream);
      const writeOne = (): void => {
        written += message.length;
        if (!stream.closed) stream.write(message, (error) => error ?? writeOne());
      };
      writeOne();
    };
  });
  const blocks = open();
  await blocks.next();
  let seen = -1;
  await expect.poll(() => seen === (seen = written), { interval: 200, timeout: 20_000 }).toBe(true);
  expect(written).toBeLessThan(24 << 20);
  await blocks.return();
  expect(await closed).toBe(8);
});

it("throws the error status after the bytes that came before it", async () => {
  server.handler = (stream) => answer(stream, ["a", "b"], 14, "stopped");
  const blocks: Uint8Array[] = [];
  await expect(readInto(blocks)).rejects.toMatchObject({ status: 14, message: "stopped" });
  expect(Buffer.concat(blocks).toString()).toBe("ab");
});

it("throws when a message cannot be decoded", async () => {
  server.handler = (stream) => answer(stream, ["a", "broken", "b"]);
  await expect(readInto([])).rejects.toMatchObject({ status: 13 });
});

it("throws when the connection is lost in the middle", async () => {
  server.handler = (stream) => {
    respond(stream);
    stream.write(framed("a"));
  };
  const blocks = open();
  await blocks.next();
  server.sessions[0]?.destroy();
  await expect(blocks.next()).rejects.toMatchObject({ name: "EtcdError" });
});
