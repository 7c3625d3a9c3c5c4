/** @module-tag slow */
import { createServer, type Socket } from "node:net";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { CallOptions } from "../../../src/adapters/etcd/transport/call.ts";
import { Connection } from "../../../src/adapters/etcd/transport/connection.ts";
import { serverStream } from "../../../src/adapters/etcd/transport/request.ts";
import { unary } from "../../../src/adapters/etcd/transport/request.ts";
import type { Timeouts } from "../../../src/adapters/etcd/transport/session.ts";
import { answer, fakeGrpcServer, framed, type FakeGrpcServer } from "../../support/fake-grpc-server.ts";
import { freePorts } from "../../support/free-ports.ts";
import { tcpProxy, type TcpProxy } from "../../support/tcp-proxy.ts";
import { until } from "../../support/until.ts";
import { textMethod } from "./text-method.ts";

let server: FakeGrpcServer;
let proxy: TcpProxy;
let connection: Connection;

/** Long enough for a busy machine. Tests of a timeout set a shorter one. */
const longTimeouts: Timeouts = { connect: 60_000, keepalive: 60_000, answer: 60_000 };

/** Opens the connection that `call` uses and that is closed after each test. */
function open(timeouts: Partial<Timeouts> = {}): Connection {
  connection = new Connection(`http://127.0.0.1:${proxy.port}`, {
    tls: async () => undefined,
    timeouts: { ...longTimeouts, ...timeouts },
  });
  return connection;
}

const call = (options: CallOptions = {}): Promise<string> =>
  unary(connection, textMethod, "hi", { deadline: 60_000, ...options });

/** Repeats the call until it succeeds, for tests with a short timeout for connecting. */
async function callUntilSuccess(): Promise<string | undefined> {
  let response: string | undefined;
  await until(async () => (response = await call().catch(() => undefined)) !== undefined);
  return response;
}

beforeEach(async () => {
  server = await fakeGrpcServer((stream) => answer(stream, ["hello"]));
  proxy = await tcpProxy(server.port);
  open();
});
afterEach(async () => {
  await connection.close();
  await proxy.close();
  await server.close();
});

describe("unary calls", () => {
  describe("connecting", () => {
    it("starts at the first call, once for all waiting calls", async () => {
      expect(proxy.accepted).toBe(0);
      await Promise.all([call(), call(), call()]);
      expect(proxy.accepted).toBe(1);
    });

    it("to a closed port fails as refused, before a request is sent", async () => {
      const [port] = await freePorts(1);
      const refused = new Connection(`http://127.0.0.1:${port}`, { tls: async () => undefined });
      await expect(unary(refused, textMethod, "hi", { deadline: 5000 })).rejects.toMatchObject({
        kind: "refused",
        sent: false,
      });
      await refused.close();
    });

    it("times out when the server does not respond, and succeeds when it responds again", async () => {
      open({ connect: 300 });
      proxy.mode = "hold";
      await expect(call()).rejects.toMatchObject({ kind: "unreachable", sent: false });
      await expect(call()).rejects.toMatchObject({ kind: "unreachable", sent: false });
      proxy.mode = "pass";
      expect(await callUntilSuccess()).toBe("hello");
    });

    it("continues after the deadline of a call, and is shared with later calls", async () => {
      proxy.mode = "hold";
      await expect(call({ deadline: 50 })).rejects.toMatchObject({ kind: "deadline", sent: false });
      await expect(call({ deadline: 50 })).rejects.toMatchObject({ kind: "deadline", sent: false });
      expect(proxy.accepted).toBe(1);
    });

    it("fails immediately when the connection is closed meanwhile", async () => {
      proxy.mode = "hold";
      for (const isBegun of [true, false]) {
        const own = open({ connect: 600_000 });
        const waiting = expect(own.session()).rejects.toMatchObject({ kind: "unreachable", sent: false });
        const before = proxy.accepted;
        if (isBegun) await until(() => proxy.accepted > before);
        await own.close();
        await waiting;
      }
    }, 30_000);

    it("to a server without HTTP/2 fails", async () => {
      const open = new Set<Socket>();
      const web = createServer((socket) => {
        open.add(socket.on("error", () => undefined));
        socket.end("HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n");
      });
      await new Promise<void>((resolve) => web.listen(0, "127.0.0.1", resolve));
      const address = web.address();
      const port = typeof address === "object" ? address?.port : undefined;
      const wrong = new Connection(`http://127.0.0.1:${port}`, { tls: async () => undefined });
      await expect(unary(wrong, textMethod, "hi", { deadline: 5000 })).rejects.toMatchObject({
        kind: "unreachable",
        sent: false,
      });
      await wrong.close();
      for (const socket of open) socket.destroy();
      await new Promise((resolve) => web.close(resolve));
    });

    it("fails after the connection was closed", async () => {
      await call();
      await connection.close();
      await expect(call()).rejects.toMatchObject({ kind: "unreachable", sent: false });
    });
  });

  describe("a server that sends GOAWAY", () => {
    it("completes the open call, and receives new calls on another connection", async () => {
      server.handler = (stream) => {
        stream.session?.goaway(0);
        setTimeout(() => answer(stream, ["late"]), 50);
      };
      const open = call();
      await until(() => server.requests.length === 1);
      expect(await open).toBe("late");
      server.handler = (stream) => answer(stream, ["hello"]);
      expect(await call()).toBe("hello");
      expect(proxy.accepted).toBe(2);
    });
  });

  describe("a lost connection", () => {
    it("fails the open calls as possibly processed, and the next call opens a new connection", async () => {
      server.handler = () => undefined;
      const open = [call(), call()];
      const outcomes = Promise.allSettled(open);
      await until(() => server.requests.length === 2);
      proxy.reset();
      for (const outcome of await outcomes) {
        expect(outcome).toMatchObject({ status: "rejected", reason: { kind: "unreachable", sent: true } });
      }
      server.handler = (stream) => answer(stream, ["hello"]);
      expect(await call()).toBe("hello");
      expect(server.requests).toHaveLength(3);
    });
  });

  describe("a server that stops responding", () => {
    it("is detected after the first call that exceeds its deadline; calls succeed when it responds again", async () => {
      open({ connect: 300 });
      await callUntilSuccess();
      proxy.mode = "hold";
      await expect(call({ deadline: 100 })).rejects.toMatchObject({ kind: "deadline", sent: true });
      await until(() => connection.ready === undefined);
      await expect(call()).rejects.toMatchObject({ kind: "unreachable", sent: false });
      proxy.mode = "pass";
      expect(await callUntilSuccess()).toBe("hello");
    });

    it("for less than the timeout of the probe keeps its connection", async () => {
      await call();
      proxy.mode = "hold";
      await expect(call({ deadline: 50 })).rejects.toMatchObject({ kind: "deadline" });
      proxy.mode = "pass";
      expect(await call()).toBe("hello");
      expect(proxy.accepted).toBe(1);
    });

    it("while the connection is idle is replaced by a new connection, and the next call succeeds", async () => {
      open({ keepalive: 400 });
      await call();
      proxy.strand();
      // Wait until the connection is idle for so long that it is probed before the next call uses it.
      await until(() => connection.ready === undefined);
      expect(await call()).toBe("hello");
      expect(proxy.accepted).toBe(2);
      expect(server.requests).toHaveLength(2);
    });
  });
});

describe("a stream", () => {
  it("fails when the connection is lost between messages", async () => {
    server.handler = (stream) => {
      stream.respond({ ":status": 200, "content-type": "application/grpc" });
      stream.write(framed("a"));
    };
    const messages = serverStream(connection, textMethod, "hi", {});
    expect((await messages.next()).value).toBe("a");
    proxy.reset();
    await expect(messages.next()).rejects.toMatchObject({ kind: "unreachable" });
  });

  it("without a deadline fails when the server stops responding", async () => {
    server.handler = (stream) => {
      stream.respond({ ":status": 200, "content-type": "application/grpc" });
      stream.write(framed("a"));
    };
    const messages = serverStream(open({ keepalive: 100, answer: 2_000 }), textMethod, "hi", {});
    await messages.next();
    proxy.mode = "hold";
    await expect(messages.next()).rejects.toMatchObject({ kind: "unreachable", sent: true });
  });

  it("stays open while an idle server responds to probes", async () => {
    server.handler = (stream) => {
      stream.respond({ ":status": 200, "content-type": "application/grpc" });
      let probes = 0;
      stream.session?.on("remoteSettings", () => {
        probes += 1;
        if (probes === 3) stream.write(framed("late"));
      });
    };
    const messages = serverStream(open({ keepalive: 100 }), textMethod, "hi", {});
    expect((await messages.next()).value).toBe("late");
    await messages.return();
  });
});

it("dials the next forward when the one that it was given has just ended", async () => {
  const [ended] = await freePorts(1);
  const ports = [ended, proxy.port];
  const through = async () => `127.0.0.1:${ports.shift()}`;
  connection = new Connection("http://etcd-0.invalid:2379", { tls: async () => undefined, through });
  expect(await call()).toBe("hello");
  expect(ports).toEqual([]);
});
