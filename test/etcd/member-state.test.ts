import * as fc from "fast-check";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { alarmsIn, memberState, statusIn } from "../../src/adapters/etcd/member-state.ts";
import { AlarmResponse, AlarmType, StatusResponse } from "../../src/adapters/etcd/proto/rpc.ts";
import { Caller } from "../../src/adapters/etcd/transport/caller.ts";
import { Connection } from "../../src/adapters/etcd/transport/connection.ts";
import { answer, fakeGrpcServer, type FakeGrpcServer } from "../support/fake-grpc-server.ts";

const clock = { milliseconds: 0 };

describe("a call over a connection", () => {
  const [connecting, answering] = [1_000, 5];
  const through = async (): Promise<undefined> => void (clock.milliseconds += connecting);
  let server: FakeGrpcServer;
  let connection: Connection;

  beforeEach(async () => {
    vi.spyOn(process, "hrtime").mockImplementation(() => [0, clock.milliseconds * 1e6]);
    server = await fakeGrpcServer((stream) => {
      clock.milliseconds += answering;
      answer(stream, [""]);
    });
    connection = new Connection(server.url, { tls: async () => undefined, through });
  });
  afterEach(async () => {
    vi.restoreAllMocks();
    await connection.close();
    await server.close();
  });

  it("reports the duration of the response without that of connecting", async () => {
    const member = memberState(new Caller(connection));
    const first = clock.milliseconds;
    expect((await member.status(5_000)).tookMilliseconds).toBe(answering);
    expect(clock.milliseconds - first).toBe(connecting + answering);
    expect((await member.proveQuorum(5_000)).tookMilliseconds).toBe(answering);
  });

  it("includes the time for connecting in the deadline", async () => {
    expect(await connection.established(5_000)).toBe(5_000 - connecting);
    expect(await connection.established(5_000)).toBe(5_000);
  });
});

const unsigned = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n });
const signed = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n });

describe("a response", () => {
  it("with the status is converted completely", async () => {
    const status = fc.record({
      clusterId: unsigned,
      memberId: unsigned,
      revision: signed,
      version: fc.string(),
      dbSize: signed,
      dbSizeInUse: signed,
      dbSizeQuota: signed,
      leader: unsigned,
      raftIndex: unsigned,
      raftTerm: unsigned,
      raftAppliedIndex: unsigned,
      errors: fc.array(fc.string({ unit: "grapheme", minLength: 1 })),
      isLearner: fc.boolean(),
      downgrading: fc.boolean(),
    });
    await fc.assert(
      fc.property(status, ({ clusterId, memberId, revision, leader, downgrading, ...rest }) => {
        const sent = StatusResponse.fromPartial({
          ...rest,
          leader,
          storageVersion: "3.6.0",
          header: { clusterId, memberId, revision, raftTerm: 7n },
          downgradeInfo: { enabled: downgrading, targetVersion: "3.5.0" },
        });
        expect(statusIn(StatusResponse.decode(StatusResponse.encode(sent).finish()), 12)).toEqual({
          ...rest,
          clusterId: clusterId.toString(16),
          memberId: memberId.toString(16),
          revision,
          leaderId: leader.toString(16),
          storageVersion: "3.6",
          downgradeTarget: downgrading ? "3.5" : "",
          tookMilliseconds: 12,
        });
      }),
    );
  });

  it("with alarms is converted completely", async () => {
    const alarm = fc.record({
      memberID: unsigned,
      alarm: fc.constantFrom(AlarmType.NOSPACE, AlarmType.CORRUPT, 9 as AlarmType),
    });
    const names: Readonly<Record<number, string>> = { 1: "NOSPACE", 2: "CORRUPT", 9: "UNKNOWN" };
    await fc.assert(
      fc.property(fc.array(alarm), (alarms) => {
        const bytes = AlarmResponse.encode(AlarmResponse.fromPartial({ header: { memberId: 3n }, alarms })).finish();
        expect(alarmsIn(AlarmResponse.decode(bytes))).toEqual(
          alarms.map((one) => ({ memberId: one.memberID.toString(16), kind: names[one.alarm] })),
        );
      }),
    );
  });

  it("that is empty is converted to zero values", () => {
    const none = new Uint8Array(0);
    expect(statusIn(StatusResponse.decode(none), 0)).toMatchObject({ leaderId: "0", version: "", isLearner: false });
    expect(alarmsIn(AlarmResponse.decode(none))).toEqual([]);
  });
});
