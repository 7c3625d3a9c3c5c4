import { createServer, type Server } from "node:http";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { openPeerProbe, type PeerProbe } from "../../src/adapters/etcd/peer-probe.ts";
import { freePorts } from "../support/free-ports.ts";
import { tcpProxy, type TcpProxy } from "../support/tcp-proxy.ts";

let server: Server;
let proxy: TcpProxy;
let probe: PeerProbe;
let status = 200;
let paths: (string | undefined)[];

beforeEach(async () => {
  status = 200;
  paths = [];
  server = createServer((request, response) => {
    paths.push(request.url);
    response.writeHead(status).end("[]");
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  proxy = await tcpProxy(typeof address === "object" ? (address?.port ?? 0) : 0);
  probe = openPeerProbe({ tls: async () => undefined });
});
afterEach(async () => {
  await proxy.close();
  await new Promise((resolve) => server.close(resolve));
});

const serves = (deadline = 5000): Promise<boolean> => probe.peerServes(`http://127.0.0.1:${proxy.port}`, deadline);

describe("a peer listener", () => {
  it("serves when it responds to /members", async () => {
    expect(await serves()).toBe(true);
    expect(paths).toEqual(["/members"]);
  });

  it.each([404, 500, 301])("does not serve when it responds with %d", async (answer) => {
    status = answer;
    expect(await serves()).toBe(false);
  });

  it("does not serve when the port is closed", async () => {
    const [port] = await freePorts(1);
    expect(await probe.peerServes(`http://127.0.0.1:${port}`, 5000)).toBe(false);
  });

  it.each(["", "nonsense", "ftp://127.0.0.1:1", "https://127.0.0.1:1"])(
    "does not serve at the invalid or unreachable URL %j",
    async (url) => {
      expect(await probe.peerServes(url, 5000)).toBe(false);
    },
  );

  it("does not serve when the certificates cannot be read", async () => {
    const without = openPeerProbe({ tls: () => Promise.reject(new Error("no such file")) });
    expect(await without.peerServes(`https://127.0.0.1:${proxy.port}`, 5000)).toBe(false);
  });

  it("that accepts connections but does not respond yet gets only one connection", async () => {
    proxy.mode = "hold";
    for (let turn = 0; turn < 5; turn += 1) expect(await serves(20)).toBe(false);
    expect(proxy.accepted).toBe(1);
  });

  it("is checked again after each response", async () => {
    status = 503;
    expect(await serves()).toBe(false);
    status = 200;
    expect(await serves()).toBe(true);
    expect(paths).toHaveLength(2);
  });
});
