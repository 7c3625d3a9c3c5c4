/**
 * Long and damaged logs give a result of bounded size that loses no count.
 * @module-tag slow
 */
import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readLogs } from "../../../src/jobs/doctor/read-logs.ts";
import { inputOf, linesOfKind, read, sample } from "./reading.ts";
import { logOf, runtimes, writtenBy } from "./runtimes.ts";

const settings = { numRuns: Number(process.env["QUORATE_LAW_RUNS"] ?? 100) };

const begin = Date.parse("2026-12-01T00:00:00Z");
const line = (minute: number, msg: string, fields: object = {}): string =>
  `${JSON.stringify({ level: "info", ts: new Date(begin + minute * 60_000), caller: "embed/etcd.go:1", msg, ...fields })}\n`;
const repeated = (count: number, make: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => make(index)).join("");

test("of thousands of events, the newest stay exact and a rare old one stays", async () => {
  const common = (minute: number): string =>
    line(minute, "finished scheduled compaction", { took: minute === 77 ? "9s" : "1ms" }) +
    line(minute, `raft.node: a1 elected leader b2 at term ${minute}`);
  const [member] = (await read(line(0, "finished defragmenting directory") + repeated(3000, common))).members;
  const events = member?.log?.events ?? [];
  expect(events.length).toBeLessThanOrEqual(1 + 2 * 128);
  expect(member && ["defragmentation", "compaction", "election"].map((kind) => linesOfKind(member, kind))).toEqual([
    1, 3000, 3000,
  ]);
  expect(Math.max(...events.map(({ longestMs = 0 }) => longestMs))).toBe(9000);
  const newest = events.filter(({ kind }) => kind === "election").slice(-32);
  expect(newest.map(({ fields }) => Number(fields["term"]))).toEqual(Array.from({ length: 32 }, (_, n) => 2968 + n));
});

test("a burst is one event, which tells in how many seconds it had lines", async () => {
  const burst = repeated(30, (index) => line(Math.floor(index / 10) / 60, "finished scheduled compaction"));
  expect((await read(burst)).members[0]?.log?.events).toMatchObject([{ count: 30, seconds: 3 }]);
});

test("a thousand processes of one member are a thousand runs", async () => {
  const run = (minute: number): string =>
    [line(minute, "starting an etcd server", { name: "m1" }), line(minute, "ready to serve client requests")]
      .map((text) => `Dec 01 00:00:00 host etcd[${minute + 1}]: ${text}`)
      .join("");
  const { members } = await read(repeated(1000, run));
  expect(members).toMatchObject([{ name: "m1", log: { starts: 1000, lines: 2000 } }]);
  expect(members[0]?.log?.events.filter((event) => event.run === 1000)).toMatchObject([
    { kind: "start", count: 1, first: begin + 999 * 60_000 },
    { kind: "ready", count: 1 },
  ]);
});

test("of a thousand members, 32 are read, and that is reported", async () => {
  const pod = (n: number): string => `[pod/p${n}/etcd] ${line(n, "starting an etcd server", { name: `m${n}` })}`;
  const { members, sources } = await read(repeated(1000, pod));
  expect(members).toHaveLength(32);
  expect(sources[0]?.why).toBe("only 32 of the members were read");
});

const logs = (["3.4.23", "3.6.16"] as const).flatMap((version) => {
  const written = writtenBy("host", sample(version));
  return Object.values(runtimes).map((runtime) => Buffer.from(logOf(written.slice(0, 150), runtime)));
});

const inserted = fc.oneof(
  fc.uint8Array({ maxLength: 12 }).map((bytes) => Buffer.from(bytes)),
  fc.constantFrom("\n", '"', "{", "\\", "\r", "\u001b[2J", "\u202e", "9".repeat(30)).map((text) => Buffer.from(text)),
);

/** A part of a log, in which some places are replaced. */
const damagedLog = fc
  .tuple(fc.constantFrom(...logs), fc.array(fc.tuple(fc.nat(), fc.nat(300), inserted), { maxLength: 60 }), fc.nat(2000))
  .map(([log, edits, cut]) =>
    edits.reduce((bytes, [place, removed, added]) => {
      const at = place % bytes.length;
      return Buffer.concat([bytes.subarray(0, at), added, bytes.subarray(at + removed)]);
    }, log.subarray(cut)),
  );

const ownReasons =
  /^(?:(?:skipped \d+ lines? \(cut, huge or binary\)|\d+ lines? could be read only in part|it mixes members[\w ,]+)(?:; |$))*$/;

test("a damaged log gives plain JSON with printable texts, however its bytes arrive", async () => {
  const holds = async (bytes: Buffer, chunkBytes: number): Promise<void> => {
    const result = await read(bytes);
    expect(result.sources[0]?.why ?? "").toMatch(ownReasons);
    expect(JSON.parse(JSON.stringify(result))).toEqual(result);
    const texts = result.members.flatMap(({ log }) => [
      ...(log?.tail ?? []),
      ...(log?.events ?? []).map((e) => e.text),
    ]);
    expect(texts.filter((text) => text.length > 450 || /[\p{Cc}\p{Cf}]/u.test(text))).toEqual([]);
    expect(await readLogs([inputOf(bytes, "etcd.log", chunkBytes)])).toEqual(result);
  };
  await fc.assert(fc.property(damagedLog, fc.integer({ min: 500, max: 9000 }), holds), settings);
});

const records = sample("3.6.16")
  .split("\n")
  .filter((text) => text.startsWith("{"))
  .map((text) => JSON.parse(text) as Record<string, unknown>);

test("a field of any type ends no reading", async () => {
  const value = fc.oneof(fc.jsonValue({ maxDepth: 2 }), fc.constantFrom({ toString: 1 }, [{ toString: 1 }], 1e300));
  const holds = async (place: number, other: unknown): Promise<void> => {
    const changed = records.map((record) => {
      const names = Object.keys(record);
      return JSON.stringify({ ...record, [names[place % names.length] ?? ""]: other });
    });
    const { sources } = await read(`${line(0, "ready")}${changed.join("\n")}`);
    expect(sources[0]?.why ?? "").toMatch(ownReasons);
  };
  const examples = Array.from({ length: 30 }, (_, place): [number, object] => [place, { toString: 1 }]);
  await fc.assert(fc.property(fc.nat(60), value, holds), {
    numRuns: settings.numRuns + examples.length,
    examples,
  });
});

test("a gzip that unpacks to zeros without end is given up within its first megabyte", async () => {
  const member = gzipSync(Buffer.alloc(16 << 20));
  let sent = 0;
  async function* endless(): AsyncGenerator<Buffer> {
    for (; ; sent += member.length) yield member;
  }
  const { sources } = await readLogs([{ name: "etcd.log.gz", bytes: endless() }]);
  expect(sources).toMatchObject([{ state: "failed", why: expect.stringContaining("more than 200 times its size") }]);
  expect(sent).toBeLessThan(1 << 20);
});

test("etcd 3.7's texts for a trace and for a damaged log are read", async () => {
  const steps = ["'process raft request'  (duration: 359.218342ms)"];
  const log =
    line(0, "trace", { caller: "traceutil/trace.go:195", operation: "put", duration: "359.624554ms", steps }) +
    line(1, "discovery failed", { level: "fatal", error: "proto:\u00a0cannot parse invalid wire-format data" });
  const [member] = (await read(log)).members;
  expect(member && ["raft-wait", "damaged-log"].map((kind) => linesOfKind(member, kind))).toEqual([1, 1]);
});
