/**
 * A login that takes most of a call's deadline, as a password hash does on a busy member.
 * @module-tag slow
 */
import { once } from "node:events";
import { createServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { Secret } from "../../src/adapters/pki/secret.ts";
import { framed } from "../support/fake-grpc-server.ts";

const deadline = 4_000;

it("leaves the call its whole deadline", async () => {
  const server = createServer(async (_request, response) => {
    await pause(0.55 * deadline);
    response.setHeader("content-type", "application/grpc");
    response.addTrailers({ "grpc-status": "0" });
    // An empty message is a valid response of every call.
    response.end(framed(""));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const cluster = openCluster({ tls: async () => undefined, userLogin: { name: "ann", password: new Secret("a") } });
  onTestFinished(async () => {
    await cluster.close();
    server.close();
  });
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  expect(await cluster.member(url).alarms(deadline)).toEqual([]);
});
