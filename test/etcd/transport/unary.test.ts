import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { EtcdError } from "../../../src/adapters/etcd/cluster.ts";
import { Connection } from "../../../src/adapters/etcd/transport/connection.ts";
import { unary } from "../../../src/adapters/etcd/transport/request.ts";
import type { CallOptions } from "../../../src/adapters/etcd/transport/call.ts";
import { answer, fakeGrpcServer, framed, type FakeGrpcServer } from "../../support/fake-grpc-server.ts";
import { textMethod } from "./text-method.ts";

let server: FakeGrpcServer;
let connection: Connection;

const call = (options: CallOptions = {}): Promise<string> =>
  unary(connection, textMethod, "hi", { deadline: 5000, ...options });

async function failureOf(promise: Promise<unknown>): Promise<EtcdError> {
  const error: unknown = await promise.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (error instanceof EtcdError) return error;
  throw new Error(`expected an EtcdError, got ${String(error)}`);
}

describe("on one connection", () => {
  beforeEach(async () => {
    server = await fakeGrpcServer((stream) => answer(stream, ["hello"]));
    connection = new Connection(server.url, { tls: async () => undefined, maxMessageBytes: 100 });
  });
  afterEach(async () => {
    await connection.close();
    await server.close();
  });

  describe("a unary call", () => {
    it("sends one framed message and returns the response", async () => {
      const received: Buffer[] = [];
      server.handler = (stream) => {
        stream.on("data", (chunk: Buffer) => received.push(chunk));
        stream.on("end", () => answer(stream, ["hello"]));
      };
      expect(await call({ metadata: { token: "t" } })).toBe("hello");
      expect(Buffer.concat(received)).toEqual(framed("hi"));
      expect(server.requests[0]).toMatchObject({
        ":method": "POST",
        ":path": "/test.Text/Say",
        "content-type": "application/grpc",
        te: "trailers",
        token: "t",
      });
    });

    it("shares one session with earlier and concurrent calls", async () => {
      await Promise.all([call(), call(), call()]);
      await call();
      expect(server.sessions).toHaveLength(1);
    });

    it("fails with the status in the trailers", async () => {
      server.handler = (stream) => answer(stream, [], 9, "etcdserver: not%20leader");
      expect(await failureOf(call())).toMatchObject({
        kind: "status",
        status: 9,
        message: "etcdserver: not leader",
        sent: true,
      });
    });

    it("fails with the status in the headers of a response without trailers", async () => {
      server.handler = (stream) =>
        stream.respond(
          { ":status": 200, "content-type": "application/grpc", "grpc-status": "14", "grpc-message": "no leader" },
          { endStream: true },
        );
      expect(await failureOf(call())).toMatchObject({ kind: "status", status: 14, message: "no leader" });
    });

    it("reports DEADLINE_EXCEEDED from the server as an exceeded deadline", async () => {
      server.handler = (stream) => answer(stream, [], 4, "context deadline exceeded");
      expect(await failureOf(call())).toMatchObject({ kind: "deadline", status: 4 });
    });

    it.each([
      ["an HTTP error", 503, "text/plain", 14],
      ["an HTML response", 200, "text/html", 2],
    ])("fails for %s", async (_, status, type, code) => {
      server.handler = (stream) => {
        stream.respond({ ":status": status, "content-type": type });
        stream.end("<html>");
      };
      expect(await failureOf(call())).toMatchObject({ kind: "status", status: code });
    });

    it("takes the empty response of an etcd that stops as unavailable, and not as another program", async () => {
      server.handler = (stream) => stream.respond({ ":status": 200, "content-length": "0" }, { endStream: true });
      const { status, message, sent, cause } = await failureOf(call());
      expect([status, message, sent, cause]).toEqual([
        14,
        expect.stringContaining("without an answer"),
        true,
        undefined,
      ]);
    });

    it.each([
      ["no message", []],
      ["two messages", ["a", "b"]],
      ["a message that cannot be decoded", ["broken"]],
    ])("fails for %s in a response with status OK", async (_, messages) => {
      server.handler = (stream) => answer(stream, messages);
      expect(await failureOf(call())).toMatchObject({ kind: "status", status: 13 });
    });

    it("fails for a truncated message", async () => {
      server.handler = (stream) => {
        stream.respond({ ":status": 200, "content-type": "application/grpc" }, { waitForTrailers: true });
        stream.once("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
        stream.end(framed("hello").subarray(0, 7));
      };
      expect(await failureOf(call())).toMatchObject({ kind: "status", status: 13 });
    });

    it("fails for a response that ends without a status", async () => {
      server.handler = (stream) => {
        stream.respond({ ":status": 200, "content-type": "application/grpc" });
        stream.end(framed("hello"));
      };
      expect(await failureOf(call())).toMatchObject({ kind: "status", status: 2 });
    });

    it("refuses a message over the limit and cancels the call", async () => {
      const closed = new Promise<number>((resolve) => {
        server.handler = (stream) => {
          stream.once("close", () => resolve(stream.rstCode));
          stream.respond({ ":status": 200, "content-type": "application/grpc" });
          stream.write(framed("x".repeat(101)));
        };
      });
      expect(await failureOf(call())).toMatchObject({ kind: "status", status: 8 });
      expect(await closed).toBe(8);
    });

    it.each([
      ["refuses the stream", 7, 14, false],
      ["has an internal error", 2, 13, true],
      ["limits the rate of calls", 11, 8, true],
    ])("reports a server that %s", async (_, http2, status, sent) => {
      server.handler = (stream) => stream.close(http2);
      expect(await failureOf(call())).toMatchObject({ kind: "status", status, sent });
    });

    it("is not retried", async () => {
      server.handler = (stream) => answer(stream, [], 14, "unavailable");
      await failureOf(call());
      expect(server.requests).toHaveLength(1);
    });
  });

  describe("the deadline", () => {
    it("is sent to the server, and enforced by the client", async () => {
      const closed = new Promise<number>((resolve) => {
        server.handler = (stream) => stream.once("close", () => resolve(stream.rstCode));
      });
      expect(await failureOf(call({ deadline: 150 }))).toMatchObject({
        kind: "deadline",
        status: undefined,
        sent: true,
      });
      expect(Number(/^(\d+)m$/.exec(String(server.requests[0]?.["grpc-timeout"]))?.[1])).toBeLessThanOrEqual(150);
      expect(await closed).toBe(8);
    });

    it("does not end the session of the other calls", async () => {
      await call();
      server.handler = () => undefined;
      await failureOf(call({ deadline: 50 }));
      server.handler = (stream) => answer(stream, ["hello"]);
      await call();
      expect(server.sessions).toHaveLength(1);
    });
  });

  describe("an abort signal", () => {
    it("that is already aborted prevents the call", async () => {
      const error = await failureOf(call({ signal: AbortSignal.abort("enough") }));
      expect(error).toMatchObject({ kind: "status", status: 1, sent: false, cause: "enough" });
      expect(server.requests).toHaveLength(0);
    });

    it("cancels a running call", async () => {
      const controller = new AbortController();
      const closed = new Promise<number>((resolve) => {
        server.handler = (stream) => {
          stream.once("close", () => resolve(stream.rstCode));
          controller.abort();
        };
      });
      expect(await failureOf(call({ signal: controller.signal }))).toMatchObject({ status: 1, sent: true });
      expect(await closed).toBe(8);
    });
  });
});
