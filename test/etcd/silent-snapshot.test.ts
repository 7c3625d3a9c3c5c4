import { afterEach, expect, it, vi } from "vitest";
import { memberChanges } from "../../src/adapters/etcd/member-changes.ts";
import { SnapshotResponse } from "../../src/adapters/etcd/proto/rpc.ts";
import { Caller } from "../../src/adapters/etcd/transport/caller.ts";
import { Connection } from "../../src/adapters/etcd/transport/connection.ts";
import { fakeGrpcServer, framed } from "../support/fake-grpc-server.ts";

afterEach(() => void vi.useRealTimers());

it("fails a snapshot when the member stays connected but sends no data for 60 seconds", async () => {
  const part = SnapshotResponse.encode(SnapshotResponse.create({ blob: Buffer.from("data") })).finish();
  const server = await fakeGrpcServer((stream) => {
    stream.respond({ ":status": 200, "content-type": "application/grpc" });
    stream.write(framed(Buffer.from(part).toString("latin1")));
  });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const timeouts = { connect: 600_000, keepalive: 600_000, answer: 600_000 };
  const connection = new Connection(server.url, { tls: async () => undefined, timeouts });
  const parts = memberChanges(new Caller(connection)).snapshot()[Symbol.asyncIterator]();
  expect(Buffer.from((await parts.next()).value as Uint8Array).toString()).toBe("data");
  const ended = expect(parts.next()).rejects.toMatchObject({
    kind: "deadline",
    message: "no data for 60 s",
  });
  await vi.advanceTimersByTimeAsync(60_000);
  await ended;
  vi.useRealTimers();
  await connection.close();
  await server.close();
});
