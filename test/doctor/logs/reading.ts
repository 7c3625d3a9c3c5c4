/** Logs of real members, and short ways to read logs. */
import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { diagnose } from "../../../src/engine/diagnosis/diagnose.ts";
import type { Diagnosis } from "../../../src/engine/diagnosis/diagnosis.ts";
import { accessToFiles } from "../../../src/engine/diagnosis/evidence/access.ts";
import type { MemberEvidence } from "../../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { readLogs, type LogInput, type ReadLogs } from "../../../src/jobs/doctor/read-logs.ts";

/**
 * What m1 of three members logged: it starts, compacts, defragments, loses the others for a while with requests
 * pending, is stopped, starts again, and ends with a dump of its stack. Its keys begin with /secret.
 */
export const sample = (version: "3.4.23" | "3.6.16"): string => sampleNamed(`etcd-${version}`);

export const sampleNamed = (name: string): string =>
  readFileSync(new URL(`samples/${name}.txt`, import.meta.url), "utf8");

export function inputOf(content: string | Buffer, name = "etcd.log", chunkBytes = 4093): LogInput {
  const bytes = Buffer.from(content);
  const chunks = Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, index) =>
    bytes.subarray(index * chunkBytes, (index + 1) * chunkBytes),
  );
  return { name, bytes: Readable.from(chunks) };
}

export const read = (content: string | Buffer, since?: number): Promise<ReadLogs> =>
  readLogs([inputOf(content)], { since });

/** Who the member is, and what happened to it: that must not depend on the form of its log. */
export const storyOf = ({ log, ...identity }: MemberEvidence): object => ({
  ...identity,
  events: log?.events.map(({ kind, count, run, text }) => `${count} ${kind} in run ${run}: ${text}`),
});

export const linesOfKind = ({ log }: MemberEvidence, kind: string): number =>
  (log?.events ?? []).reduce((sum, event) => sum + (event.kind === kind ? event.count : 0), 0);

/** Only its level makes a line a warning for sure. */
export const withoutWarnings = ({ log, ...member }: MemberEvidence): MemberEvidence => ({
  ...member,
  log: log && { ...log, events: log.events.filter(({ kind }) => kind !== "warning" && kind !== "error") },
});

/** What `doctor --logs` answers, with one file for each text. */
export async function answerTo(...texts: readonly string[]): Promise<Diagnosis> {
  const collected = await readLogs(texts.map((text, index) => inputOf(text, `${index}.log`)));
  return diagnose({ at: Date.UTC(2027, 0), access: accessToFiles, ...collected });
}

/** A line as etcd 3.5 writes it. */
export const jsonLine = (second: number, level: string, msg: string, fields: object = {}): string =>
  JSON.stringify({
    level,
    ts: new Date(Date.UTC(2026, 2, 14, 9, 0, second)),
    caller: "etcdmain/etcd.go:1",
    msg,
    ...fields,
  });
