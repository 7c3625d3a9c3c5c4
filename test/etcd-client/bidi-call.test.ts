import type { ServerHttp2Stream } from "node:http2";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { Connection } from "../../src/adapters/etcd/transport/connection.ts";
import { textMethod } from "../etcd/transport/text-method.ts";
import { answer, fakeGrpcServer, framed, type FakeGrpcServer } from "../support/fake-grpc-server.ts";
import { until } from "../support/until.ts";
import { BidiCall } from "../../src/adapters/etcd/transport/bidi-call.ts";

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

describe("a bidirectional call", () => {
  it("sends and receives in turn", async () => {
    server.handler = (stream) => {
      stream.respond({ ":status": 200, "content-type": "application/grpc" }, { waitForTrailers: true });
      stream.once("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
      stream.on("data", (chunk: Buffer) => stream.write(framed(`you said ${chunk.subarray(5).toString()}`)));
      stream.on("end", () => stream.end());
    };
    const call = new BidiCall(connection, textMethod, {});
    const responses = call.responses();
    await call.send("one");
    expect((await responses.next()).value).toBe("you said one");
    await call.send("two");
    expect((await responses.next()).value).toBe("you said two");
    await call.end();
    expect((await responses.next()).done).toBe(true);
  });

  it("refuses to send after its end", async () => {
    server.handler = (stream) => answer(stream, [], 5, "gone");
    const call = new BidiCall(connection, textMethod, {});
    await call.send("one");
    await expect(collect(call.responses())).rejects.toMatchObject({ status: 5 });
    await expect(call.send("two")).rejects.toMatchObject({ status: 5, message: "gone" });
  });

  it("can be cancelled while it waits for a response", async () => {
    server.handler = respond;
    const call = new BidiCall(connection, textMethod, {});
    const reading = collect(call.responses());
    await until(() => server.requests.length === 1);
    call.cancel();
    await expect(reading).rejects.toMatchObject({ kind: "status", status: 1 });
  });
});
