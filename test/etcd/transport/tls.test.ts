import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer } from "node:tls";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { Connection } from "../../../src/adapters/etcd/transport/connection.ts";
import type { TlsMaterial } from "../../../src/adapters/etcd/transport/dial.ts";
import { unary } from "../../../src/adapters/etcd/transport/request.ts";
import { answer, fakeGrpcServer, type FakeGrpcServer } from "../../support/fake-grpc-server.ts";
import { testAuthority, type PemPair, type TestAuthority } from "../../support/test-certificates.ts";
import { textMethod } from "./text-method.ts";

let folder: string;
let authority: TestAuthority;
let client: PemPair;
let server: FakeGrpcServer | undefined;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-tls-"));
  authority = testAuthority(folder);
  client = authority.issue("client", []);
});
afterEach(async () => {
  await server?.close();
  server = undefined;
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const material = (): TlsMaterial => ({ ca: authority.ca, cert: client.cert, key: client.key });

async function serve(pair: PemPair): Promise<FakeGrpcServer> {
  server = await fakeGrpcServer((stream) => answer(stream, ["hello"]), { ...pair, ca: authority.ca });
  return server;
}

describe("mutual TLS", () => {
  async function call(url: string, tls: () => Promise<TlsMaterial | undefined>): Promise<string> {
    const connection = new Connection(url, { tls });
    try {
      return await unary(connection, textMethod, "hi", { deadline: 5000 });
    } finally {
      await connection.close();
    }
  }

  it("accepts a server whose certificate contains its IP address", async () => {
    const { url } = await serve(authority.issue("ip", ["IP:127.0.0.1"]));
    expect(await call(url, async () => material())).toBe("hello");
  });

  it("refuses a server whose certificate does not contain its IP address", async () => {
    const { url } = await serve(authority.issue("other-ip", ["IP:127.0.0.2", "DNS:localhost"]));
    await expect(call(url, async () => material())).rejects.toMatchObject({
      kind: "tls",
      sent: false,
      cause: { code: "ERR_TLS_CERT_ALTNAME_INVALID" },
    });
  });

  it("verifies the host name in the certificate", async () => {
    const { port } = await serve(authority.issue("name", ["DNS:localhost"]));
    expect(await call(`https://localhost:${port}`, async () => material())).toBe("hello");
    await expect(call(`https://127.0.0.1:${port}`, async () => material())).rejects.toMatchObject({ kind: "tls" });
  });

  it("refuses a server with a certificate of another CA", async () => {
    const { url } = await serve(testAuthority(folder, "other-ca").issue("foreign"));
    await expect(call(url, async () => material())).rejects.toMatchObject({ kind: "tls", sent: false });
  });

  it("fails without a client certificate, before a request is sent", async () => {
    const { url, requests } = await serve(authority.issue("server"));
    await expect(call(url, async () => ({ ca: authority.ca }))).rejects.toMatchObject({ kind: "tls", sent: false });
    expect(requests).toHaveLength(0);
  });

  it("reads the certificates again for each new connection", async () => {
    const { url, sessions } = await serve(authority.issue("server"));
    let reads = 0;
    const tls = async (): Promise<TlsMaterial> => {
      reads += 1;
      return material();
    };
    const connection = new Connection(url, { tls });
    try {
      await unary(connection, textMethod, "hi", { deadline: 5000 });
      await unary(connection, textMethod, "hi", { deadline: 5000 });
      expect(reads).toBe(1);
      await new Promise<void>((resolve) => {
        sessions[0]?.once("close", resolve);
        sessions[0]?.close();
      });
      await unary(connection, textMethod, "hi", { deadline: 5000 });
      expect(reads).toBe(2);
    } finally {
      await connection.close();
    }
  });

  it("fails when the certificates cannot be read or parsed", async () => {
    const { url } = await serve(authority.issue("server"));
    await expect(call(url, () => Promise.reject(new Error("no such file")))).rejects.toMatchObject({
      kind: "tls",
      sent: false,
    });
    await expect(call(url, async () => ({ cert: "nonsense", key: "nonsense" }))).rejects.toMatchObject({
      kind: "tls",
      sent: false,
    });
  });

  it("refuses a server that does not offer HTTP/2", async () => {
    const pair = authority.issue("http1");
    const plain = createServer({ cert: pair.cert, key: pair.key }, (socket) => socket.on("error", () => undefined));
    await new Promise<void>((resolve) => plain.listen(0, "127.0.0.1", resolve));
    const address = plain.address();
    const port = typeof address === "object" ? address?.port : undefined;
    await expect(call(`https://127.0.0.1:${port}`, async () => material())).rejects.toMatchObject({
      kind: "tls",
      sent: false,
    });
    await new Promise((resolve) => plain.close(resolve));
  });
});
