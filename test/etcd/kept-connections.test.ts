import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { gzipSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";

const metrics = 'etcd_network_active_peers{Local="a",Remote="b"} 1\n';
const links = [{ from: "a", to: "b", active: true, disconnects: 0 }];
const deadline = 20_000;

type Answer = (request: IncomingMessage, response: ServerResponse, isReused: boolean) => void;

const compressed = (response: ServerResponse, body: Buffer): void =>
  void response.writeHead(200, { "content-encoding": "gzip" }).end(body);

/** A server of metrics, its connections so far, and a cluster that reads from it. */
async function serving(answer: Answer = (_request, response) => void response.end(metrics)) {
  const sockets: Socket[] = [];
  const used = new Set<Socket>();
  const server = createServer((request, response) => {
    answer(request, response, used.has(request.socket));
    used.add(request.socket);
  });
  server.on("connection", (socket) => sockets.push(socket));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const cluster = openCluster({ tls: async () => undefined });
  onTestFinished(async () => {
    await cluster.close();
    server.close().closeAllConnections();
  });
  return { cluster, sockets, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

it("reads a member's connections again and again over one connection", async () => {
  const { cluster, sockets, url } = await serving();
  for (let look = 0; look < 3; look += 1) expect(await cluster.peerLinks(url, deadline)).toEqual(links);
  expect(sockets).toHaveLength(1);
});

it("dials again after dialAnew, for that member or for all", async () => {
  const { cluster, sockets, url } = await serving();
  for (const named of [url, undefined, "http://127.0.0.1:1"]) {
    await cluster.peerLinks(url, deadline);
    cluster.dialAnew?.(named);
  }
  await cluster.peerLinks(url, deadline);
  expect(sockets).toHaveLength(3);
});

it("dials for each probe of a peer listener, and for each other reading of the metrics", async () => {
  const { cluster, sockets, url } = await serving();
  await cluster.peerLinks(url, deadline);
  for (let look = 0; look < 2; look += 1) {
    expect(await cluster.peerServes(url, deadline)).toBe(true);
    expect(await cluster.member(url).metrics?.(deadline)).toBeDefined();
  }
  expect(sockets).toHaveLength(5);
});

it.each([
  ["is reset", (socket: Socket) => socket.resetAndDestroy()],
  ["is closed", (socket: Socket) => socket.end()],
  ["stays silent", () => undefined],
])("asks over a new connection when the kept one %s", async (_, fail) => {
  const { cluster, sockets, url } = await serving((request, response, isReused) => {
    if (isReused) fail(request.socket);
    else response.end(metrics);
  });
  await cluster.peerLinks(url, deadline);
  expect(await cluster.peerLinks(url, 4_500)).toEqual(links);
  expect(sockets).toHaveLength(2);
});

it("closes the kept connection with the cluster", async () => {
  const { cluster, sockets, url } = await serving();
  await cluster.peerLinks(url, deadline);
  await Promise.all([...sockets.map((socket) => once(socket, "end")), cluster.close()]);
  expect(sockets.map(({ readableEnded }) => readableEnded)).toEqual([true]);
});

it("asks for compressed metrics, and reads them", async () => {
  const { cluster, url } = await serving((request, response) => {
    if (request.headers["accept-encoding"] === "gzip") compressed(response, gzipSync(metrics));
    else response.writeHead(406).end();
  });
  expect(await cluster.peerLinks(url, deadline)).toEqual(links);
});

it.each([
  ["are cut off", gzipSync(metrics).subarray(0, -10)],
  ["are not gzip", Buffer.from(metrics)],
  ["unpack to more than the limit", gzipSync(metrics.repeat(200_000))],
])("knows no connections from compressed metrics that %s", async (_, body) => {
  const { cluster, url } = await serving((_request, response) => compressed(response, body));
  expect(await cluster.peerLinks(url, deadline)).toBeUndefined();
});
