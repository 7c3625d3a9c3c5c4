/**
 * Harmless lines change no finding. Time that passes may, so they get the times of the lines around them.
 * @module-tag slow
 */
import { readdirSync, readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import type { MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { answerTo, jsonLine } from "./logs/reading.ts";
import { everyLook } from "./recorded-evidence.ts";

/** Whether a log is too short to tell does depend on its length. */
const statementsOf = ({ findings, past, notes, unexplained }: Diagnosis): object => ({
  findings,
  past,
  notes,
  unexplained,
});

const realLogs = ["logs/samples/", "../causes/logs/"].flatMap((path) => {
  const directory = new URL(path, import.meta.url);
  return readdirSync(directory).map((name) => readFileSync(new URL(name, directory), "utf8").trimEnd().split("\n"));
});

/** No two of them make a start, and the last three are warnings of healthy members. */
const harmless = [
  ["info", "saved snapshot"],
  ["info", "triggering snapshot"],
  ["info", "compacted Raft logs"],
  ["info", "purged"],
  ["info", "storing new hash"],
  ["warn", "simple token is not cryptographically signed"],
  ["warn", "check file permission"],
  ["warn", "failed to revoke lease: lease not found"],
] as const;

const timeIn = (line: string): string | undefined =>
  /^\{"level":"\w+","ts":"([^"]+)"/.exec(line)?.[1] ?? /^([\d-]{10} [\d:.]{15}) [A-Z] \| /.exec(line)?.[1];

/** In the format of the line before which it is put, and with its time. None goes into a stack trace. */
function before(line: string, [level, msg]: (typeof harmless)[number]): string[] {
  const ts = timeIn(line);
  if (ts === undefined) return [];
  return line.startsWith("{")
    ? [JSON.stringify({ level, ts, caller: "etcdserver/server.go:1", msg })]
    : [`${ts} ${level === "info" ? "I" : "W"} | etcdserver: ${msg}`];
}

const excerpts = fc
  .tuple(fc.constantFrom(...realLogs), fc.nat(), fc.oneof(fc.integer({ min: 1, max: 12 }), fc.constant(1000)))
  .map(([lines, from, length]) => lines.slice(from % lines.length).slice(0, length));

const troubles: readonly (readonly [level: string, message: string, fields?: object])[] = [
  ["warn", "slow fdatasync", { took: "1.4s" }],
  ["warn", "apply request took too long", { took: "101ms" }],
  ["warn", "apply request took too long", { took: "900ms" }],
  ["warn", "leader failed to send out heartbeat on time", { "exceeded-duration": "700ms" }],
  ["warn", "prober found high clock drift", { "remote-peer-id": "b1", "clock-drift": "30s", rtt: "1ms" }],
  ["warn", "prober detected unhealthy status", { "remote-peer-id": "b1", error: "EOF" }],
  ["warn", "rejected connection", { "remote-addr": "10.0.0.2:4000", error: "remote error: tls: bad certificate" }],
  ["warn", "invalid auth token"],
  ["warn", "failed to find remote peer in cluster"],
  ["warn", "lost TCP streaming connection with remote peer"],
  ["info", "raft.node: a1 lost leader b1 at term 3"],
  ["info", "a1 is starting a new election at term 3"],
];

const complaints = fc
  .array(fc.tuple(fc.constantFrom(...troubles), fc.integer({ min: 1, max: 5 })), { minLength: 1, maxLength: 3 })
  .map((picked) => picked.flatMap(([trouble, count]) => Array.from({ length: count }, () => trouble)))
  .map((all) => all.map((trouble, second) => jsonLine(second, ...trouble)));

const insertions = fc.array(fc.tuple(fc.nat(), fc.constantFrom(...harmless), fc.constantFrom(1, 7, 60)), {
  minLength: 1,
  maxLength: 4,
});

test.each([
  ["parts of real logs", excerpts],
  ["a few lines of trouble", complaints],
])("harmless lines among %s change no finding", async (_, logs) => {
  const property = fc.property(logs, insertions, async (lines, added) => {
    const padded = lines.flatMap((line, index) => [
      ...added
        .filter(([place]) => place % lines.length === index)
        .flatMap(([, one, count]) => Array.from({ length: count }, () => before(line, one)).flat()),
      line,
    ]);
    expect(statementsOf(await answerTo(padded.join("\n")))).toEqual(statementsOf(await answerTo(lines.join("\n"))));
  });
  await fc.assert(property, { numRuns: Number(process.env["QUORATE_LAW_RUNS"] ?? 100) });
});

test("no finding from the files of a recorded trial depends on the number of other lines", () => {
  for (const { name, evidence } of everyLook().filter((look) => look.evidence.verdict === undefined)) {
    const withLines = (lines: number): object => {
      const members = evidence.members.map((one): MemberEvidence => ({
        ...one,
        log: one.log && { ...one.log, lines },
      }));
      return statementsOf(diagnose({ ...evidence, members }));
    };
    expect(withLines(1), name).toEqual(withLines(100_000));
  }
});
