/**
 * Every message with which etcd 3.4 to 3.7 exits has a cause, or is quoted with what explains it.
 * @module-tag slow
 */
import { expect, test } from "vitest";
import { flagsOf } from "../../../src/cluster-file/flags/lines.ts";
import type { Finding } from "../../../src/engine/diagnosis/finding.ts";
import { everyExit, logOf, type Exit } from "./exits.ts";
import { answerTo, jsonLine as line } from "./reading.ts";

const firstOf = async (text: string): Promise<Finding | undefined> => (await answerTo(text)).findings[0];
const answers = await Promise.all(everyExit.map(async (exit) => ({ exit, finding: await firstOf(logOf(exit)) })));
const quoted = answers.filter(({ finding }) => finding?.id === "process-exited");
const nameOf = ({ exit }: { readonly exit: Exit }): string => `${exit.file}: ${exit.message}`;

/** These may have a key, a value, a user or a token, or are a whole stack. */
const withheld = ["key", "value", "raft-request", "user-name", "role-name", "token-fingerprint"];
const bulky = ["stacktrace", "conf-state", "conf-state-json"];

test.each(["3.4", "3.5", "3.6", "3.7"])("the list has the exits of %s", (version) => {
  expect(everyExit.filter(({ versions }) => versions.includes(version)).length).toBeGreaterThan(300);
});

test("each exit is a fault that lasts", () => {
  const missed = answers.filter(({ finding }) => finding?.impact !== "member" && finding?.impact !== "down");
  expect(missed.map(nameOf)).toEqual([]);
});

test("an exit without a cause is quoted", () => {
  // What follows these words is cut, since it may be a key.
  const startOf = ({ message }: Exit): string => message.replace(/(keyIndex |key:).*/, "$1");
  const missed = quoted.filter(
    ({ exit, finding }) => ![finding?.what, finding?.evidence].join(" ").includes(startOf(exit).trim()),
  );
  expect(missed.map(nameOf)).toEqual([]);
});

test("the quote has the fields of the line, except for keys, values and users", () => {
  const wrong = quoted.flatMap((answer) =>
    Object.entries(answer.exit.fields)
      .filter(([name]) => !bulky.includes(name))
      .filter(([name, value]) => answer.finding?.evidence.join(" ").includes(String(value)) === withheld.includes(name))
      .map(([name]) => `${nameOf(answer)}: ${name}`),
  );
  expect(wrong).toEqual([]);
});

test("the causes of the exits are those that were reviewed", async () => {
  const rows = answers.flatMap((answer) => (quoted.includes(answer) ? [] : `${answer.finding?.id}\t${nameOf(answer)}`));
  await expect(`${rows.sort().join("\n")}\n`).toMatchFileSnapshot("exit-causes.tsv");
});

test("a setting that is to be corrected is one that some version with this message has", () => {
  const unknown = answers.flatMap((answer) => {
    const flags = answer.finding?.id === "invalid-flag" ? (answer.finding.next.match(/(?<=--)[a-z\d-]+/g) ?? []) : [];
    const known = answer.exit.versions.flatMap((minor) => flagsOf(`${minor}.99`));
    return flags
      .filter((flag) => !known.includes(flag) && flag !== "no-block")
      .map((flag) => `${nameOf(answer)}: ${flag}`);
  });
  expect(unknown).toEqual([]);
});

test.each([
  ['unexpected TLS cipher suite "X"', "--cipher-suites"],
  ['unknown auto-compaction-mode "hourly"', "--auto-compaction-mode"],
  ['invalid value "x" for ETCD_QUOTA_BACKEND_BYTES: parse error', "--quota-backend-bytes"],
  ["--election-timeout[100ms] should be at least as 5 times as --heartbeat-interval[100ms]", "--heartbeat-interval"],
])("the refusal '%s' names its setting", async (error, flag) => {
  expect((await firstOf(line(0, "warn", "failed to verify flags", { error })))?.next).toContain(flag);
});

test.each([
  ["no space left on device", "disk-full"],
  ["input/output error", "disk-failing"],
  ["too many open files", "too-many-files"],
])("every exit that passes on an error of the system has its cause: %s", async (words, id) => {
  const passing = quoted.filter(({ exit }) => "error" in exit.fields && ["fatal", "panic"].includes(exit.form));
  const causes = await Promise.all(
    passing.map(async ({ exit }) => (await firstOf(logOf({ ...exit, fields: { error: `write /d/f: ${words}` } })))?.id),
  );
  expect(new Set(causes)).toEqual(new Set([id]));
});

test("the error right before an exit is quoted with it, and an older one is not", async () => {
  const exit = line(60, "fatal", "failed to save Raft snapshot");
  const failed = (second: number): string => line(second, "error", "failed to write a snap file", { error: "odd" });
  expect((await firstOf(`${failed(60)}\n${exit}`))?.evidence).toContain("before it: failed to write a snap file: odd");
  expect((await firstOf(`${failed(10)}\n${exit}`))?.evidence).toHaveLength(1);
});
