/**
 * Reading or issuing quorate's own certificate can take seconds. That says nothing about a member.
 * @module-tag slow
 */
import { mkdtempSync, rmSync } from "node:fs";
import { createSecureServer, type Http2SecureServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { Cluster } from "../../src/adapters/etcd/cluster.ts";
import { openCluster, type ClusterOptions } from "../../src/adapters/etcd/grpc-cluster.ts";
import { Connection } from "../../src/adapters/etcd/transport/connection.ts";
import type { TlsMaterial } from "../../src/adapters/etcd/transport/dial.ts";
import { unary } from "../../src/adapters/etcd/transport/request.ts";
import { Secret } from "../../src/adapters/pki/secret.ts";
import { framed } from "../support/fake-grpc-server.ts";
import { testAuthority } from "../support/test-certificates.ts";
import { textMethod } from "./transport/text-method.ts";

/** Milliseconds. Long enough for an answer on a busy machine. */
const deadline = 3_000;

let folder: string;
let material: TlsMaterial;
let server: Http2SecureServer;
let url: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "quorate-slow-identity-"));
  const authority = testAuthority(folder);
  const { cert, key } = authority.issue("both");
  material = { ca: authority.ca, cert, key };
  server = createSecureServer({ cert, key, allowHTTP1: true }, (request, response) => {
    if (request.httpVersion !== "2.0") response.end("etcd_server_quota_backend_bytes 1024\n");
    else if (request.url.startsWith("/etcdserverpb.")) {
      response.setHeader("content-type", "application/grpc");
      response.addTrailers({ "grpc-status": "0" });
      // An empty message is a valid response of every call.
      response.end(framed(""));
    }
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true, force: true });
});

const slowly = (): Promise<TlsMaterial> => pause(deadline + 100, material);

const userLogin = { name: "ann", password: new Secret("password") };
const calls: readonly [string, (cluster: Cluster) => Promise<unknown>, unknown, Partial<ClusterOptions>?][] = [
  ["a status", (cluster) => cluster.member(url).status(deadline), expect.objectContaining({ errors: [] })],
  ["a member list", (cluster) => cluster.member(url).memberList(deadline), { clusterId: "0", members: [] }],
  ["a call with a login", (cluster) => cluster.member(url).alarms(deadline), [], { userLogin }],
  ["metrics", async (cluster) => (await cluster.member(url).metrics?.(deadline))?.quotaBytes, 1024n],
  ["a peer listener", (cluster) => cluster.peerServes(url, deadline), true],
];

it("does not count against the deadline of any request", async () => {
  const answers = await Promise.all(
    calls.map(async ([title, call, , options]) => {
      const cluster = openCluster({ tls: slowly, ...options });
      onTestFinished(() => cluster.close());
      return [title, await call(cluster).catch((error: Error) => error.message)];
    }),
  );
  expect(answers).toEqual(calls.map(([title, , expected]) => [title, expected]));
});

it("leaves a member that does not answer its deadline, and no more", async () => {
  const connection = new Connection(url, { tls: () => pause(400, material) });
  onTestFinished(() => connection.close());
  await expect(unary(connection, textMethod, "hi", { deadline: 200 })).rejects.toMatchObject({ kind: "deadline" });
});

it("does not keep a call from being cancelled", async () => {
  const connection = new Connection(url, { tls: () => new Promise(() => undefined) });
  const call = unary(connection, textMethod, "hi", { deadline, signal: AbortSignal.timeout(10) });
  await expect(call).rejects.toMatchObject({ message: "the call was cancelled", sent: false });
});
