import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { frame, Unframer } from "../../../src/adapters/etcd/transport/request.ts";

describe("gRPC frames", () => {
  it("consist of a zero byte, the length and the message", () => {
    expect(frame(Buffer.from("abc"))).toEqual(Buffer.from([0, 0, 0, 0, 3, 97, 98, 99]));
  });

  it("are read completely for any chunk boundaries", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.uint8Array({ maxLength: 40 })),
        fc.array(fc.integer({ min: 1, max: 9 })),
        fc.boolean(),
        (messages, cuts, reusesMemory) => {
          const wire = Buffer.concat(messages.map(frame));
          const unframer = new Unframer(1000, { reusesMemory });
          const received: Uint8Array[] = [];
          let at = 0;
          for (let turn = 0; at < wire.length; turn += 1) {
            const step = cuts[turn % Math.max(1, cuts.length)] ?? 7;
            const completed = unframer.push(wire.subarray(at, at + step));
            received.push(...(reusesMemory ? completed.map((message) => Buffer.from(message)) : completed));
            at += step;
          }
          expect(received.map((message) => [...message])).toEqual(messages.map((message) => [...message]));
          expect(unframer.empty).toBe(true);
        },
      ),
    );
  });

  it("that are truncated leave the unframer non-empty", () => {
    const unframer = new Unframer(1000);
    expect(unframer.push(frame(Buffer.from("abc")).subarray(0, 7))).toEqual([]);
    expect(unframer.empty).toBe(false);
  });

  it("longer than the limit are refused as soon as their length is known", () => {
    const prefix = Buffer.from([0, 0, 0, 0, 11]);
    expect(() => new Unframer(10).push(prefix)).toThrowError(expect.objectContaining({ kind: "status", status: 8 }));
    expect(new Unframer(11).push(prefix)).toEqual([]);
  });

  it("that are compressed are refused, because the client offers no compression", () => {
    expect(() => new Unframer(10).push(Buffer.from([1, 0, 0, 0, 1, 0]))).toThrowError(
      expect.objectContaining({ status: 13 }),
    );
  });
});
