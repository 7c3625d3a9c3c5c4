/** Reads etcd's logs from files or a stream. A file that cannot be read is reported, and the others are used. */
import { createReadStream } from "node:fs";
import type { MemberEvidence, SourceReport } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { DigestOptions } from "../../engine/diagnosis/evidence/log/digest/digest-lines.ts";
import { joinPieces, membersOf, mostMembers } from "../../engine/diagnosis/evidence/log/digest/members.ts";
import type { Piece } from "../../engine/diagnosis/evidence/log/digest/piece.ts";
import { Sorter, type Sorted } from "../../engine/diagnosis/evidence/log/digest/sorter.ts";
import { splitLines } from "./log-lines.ts";

/** The path of a file, or a stream such as standard input. */
export type LogInput = string | { readonly name: string; readonly bytes: AsyncIterable<Buffer> };

export interface ReadLogs {
  /** Each has a `log`, and the name, IDs, version and settings that it shows. */
  readonly members: readonly MemberEvidence[];
  /** One for each input, and a second one where it also has the errors of a client. */
  readonly sources: readonly SourceReport[];
}

export async function readLogs(inputs: readonly LogInput[], options: DigestOptions = {}): Promise<ReadLogs> {
  const pieces: Piece[] = [];
  const sources: SourceReport[] = [];
  for (const input of inputs) {
    const name = typeof input === "string" ? input : input.name;
    const sorter = new Sorter(withoutRotation(name), { now: Date.now(), ...options });
    let failure: string | undefined;
    try {
      await splitLines(typeof input === "string" ? createReadStream(input) : input.bytes, sorter);
    } catch (error) {
      failure = whyUnread(error);
    }
    const sorted = sorter.finish();
    pieces.push(...sorted.pieces);
    sources.push({ kind: "log", of: name, ...outcomeOf(sorted, failure, options) });
    const { client } = sorted;
    if (sorted.pieces.length > 0 && client !== undefined)
      sources.push({ kind: "log", of: name, state: "read", client });
  }
  const { members, dropped } = joinPieces(pieces);
  if (dropped > 0) sources.push({ kind: "log", state: "read", why: tooMany });
  return { members: membersOf(members), sources };
}

const tooMany = `only ${mostMembers} of the members were read`;

/** Without what logrotate, etcd, Docker and kubelet add to the name of an older file. */
const withoutRotation = (path: string): string =>
  path
    .replace(/\.gz$/, "")
    .replace(/(\.log)[.-][\d.-]+$/, "$1")
    .replace(/-\d{4}-\d\d-\d\dT[\d.-]+(\.\w+)$/, "$1")
    .replace(/(\/etcd)\/\d+\.log$/, "$1");

const reasons: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file",
  EISDIR: "it is a directory; name the files in it",
  EACCES: "this user may not read it",
  Z_BUF_ERROR: "its gzip data is cut",
  Z_DATA_ERROR: "its gzip data is damaged",
};

function whyUnread(error: unknown): string {
  const { code = "", message } = error as NodeJS.ErrnoException;
  return reasons[code] ?? message;
}

function whyUseless({ lines, client }: Sorted): string {
  if (client?.program !== undefined) return `it is the log of ${client.program}, and has no error about etcd`;
  return lines === 0 ? "it is empty" : "it is no etcd log";
}

const linesText = (count: number): string => (count === 1 ? "1 line" : `${count} lines`);

function outcomeOf(
  sorted: Sorted,
  failure: string | undefined,
  { since }: DigestOptions,
): Pick<SourceReport, "state" | "why" | "client"> {
  const { pieces, skipped, dropped, unassigned, cut, client } = sorted;
  if (pieces.length === 0 && failure === undefined && client !== undefined && client.errors.length > 0)
    return { state: "read", client };
  if (pieces.length === 0) return { state: "failed", why: failure ?? whyUseless(sorted) };
  const isAllEarlier = pieces.some(({ end }) => end !== undefined) && pieces.every(({ from }) => from === undefined);
  const flaws = [
    failure,
    skipped > 0 && `skipped ${linesText(skipped)} (cut, huge or binary)`,
    cut > 0 && `${linesText(cut)} could be read only in part`,
    unassigned > 0 && `it mixes members, and nothing tells the member of ${linesText(unassigned)}`,
    dropped > 0 && tooMany,
    since !== undefined && pieces.some((piece) => piece.lacksZone) && "its times have no zone, and were read as UTC",
    isAllEarlier && "it has no line in the time that was asked for",
  ].filter((flaw) => typeof flaw === "string");
  return flaws.length === 0 ? { state: "read" } : { state: "read", why: flaws.join("; ") };
}
