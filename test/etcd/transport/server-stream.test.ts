import type { ServerHttp2Stream } from "node:http2";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { Connection } from "../../../src/adapters/etcd/transport/connection.ts";
import { serverStream } from "../../../src/adapters/etcd/transport/request.ts";
import { answer, fakeGrpcServer, framed, type FakeGrpcServer } from "../../support/fake-grpc-server.ts";
import { textMethod } from "./text-method.ts";

let server: FakeGrpcServer;
let connection: Connection;

beforeEach(async () => {
  server = await fakeGrpcServer((stream) => answer(stream, ["a", "b", "c"]));
  connection = new Connection(server.url, { tls: async () => undefined });
});
afterEach(async () => {
  await connection.close();
  await server.close();
});

async function collect(messages: AsyncIterable<string>): Promise<string[]> {
  const received: string[] = [];
  for await (const message of messages) received.push(message);
  return received;
}

const respond = (stream: ServerHttp2Stream): void =>
  stream.respond({ ":status": 200, "content-type": "application/grpc" });

describe("a server stream", () => {
  it("yields every message in order and ends with status 0", async () => {
    expect(await collect(serverStream(connection, textMethod, "hi", {}))).toEqual(["a", "b", "c"]);
  });

  it("throws the error status that follows the messages", async () => {
    server.handler = (stream) => answer(stream, ["a"], 11, "compacted");
    const received: string[] = [];
    const reading = (async () => {
      for await (const message of serverStream(connection, textMethod, "hi", {})) received.push(message);
    })();
    await expect(reading).rejects.toMatchObject({ kind: "status", status: 11, message: "compacted" });
    expect(received).toEqual(["a"]);
  });

  it("throws when a message cannot be decoded", async () => {
    server.handler = (stream) => answer(stream, ["a", "broken"]);
    await expect(collect(serverStream(connection, textMethod, "hi", {}))).rejects.toMatchObject({ status: 13 });
  });

  it("is cancelled when the reader leaves the loop", async () => {
    const closed = new Promise<number>((resolve) => {
      server.handler = (stream) => {
        stream.once("close", () => resolve(stream.rstCode));
        respond(stream);
        stream.write(framed("a"));
      };
    });
    for await (const message of serverStream(connection, textMethod, "hi", {})) {
      expect(message).toBe("a");
      break;
    }
    expect(await closed).toBe(8);
  });

  it("fails at its deadline, also between messages", async () => {
    server.handler = (stream) => {
      respond(stream);
      stream.write(framed("a"));
    };
    await expect(collect(serverStream(connection, textMethod, "hi", { deadline: 100 }))).rejects.toMatchObject({
      kind: "deadline",
    });
  });

  it("is cancelled by its signal", async () => {
    const controller = new AbortController();
    server.handler = (stream) => {
      respond(stream);
      stream.write(framed("a"));
    };
    const received: string[] = [];
    const reading = (async () => {
      for await (const message of serverStream(connection, textMethod, "hi", { signal: controller.signal })) {
        received.push(message);
        controller.abort();
      }
    })();
    await expect(reading).rejects.toMatchObject({ kind: "status", status: 1 });
    expect(received).toEqual(["a"]);
  });

  it("applies backpressure to the server while the reader does not read", async () => {
    const message = "x".repeat(64 << 10);
    const total = 400;
    let written = 0;
    server.handler = (stream) => {
      respond(stream);
      stream.once("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
      const more = (): void => {
        while (written < total) {
          written += 1;
          if (!stream.write(framed(message))) {
            stream.once("drain", more);
            return;
          }
        }
        stream.end();
      };
      more();
    };
    // Without waitForTrailers the stream ends without a status, which this test ignores.
    const messages = serverStream(connection, textMethod, "hi", {});
    await messages.next();
    // Within this time, a client without backpressure would receive all 25 MiB over loopback.
    await new Promise((resolve) => setTimeout(resolve, 500));
    expect(written).toBeLessThan(total / 2);
    let read = 1;
    await (async () => {
      for await (const _ of messages) read += 1;
    })().catch(() => undefined);
    expect(read).toBe(total);
  });
});
