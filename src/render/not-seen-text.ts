/** What doctor has not read, in as few clauses as possible. */
import { namesText } from "../base/errors/advice.ts";
import type { Diagnosis } from "../engine/diagnosis/diagnosis.ts";
import type { ClusterEvidence, SourceReport } from "../engine/diagnosis/evidence/cluster-evidence.ts";

const nouns: Readonly<Record<SourceReport["kind"], string>> = {
  api: "status",
  metrics: "metrics",
  certificates: "certificates",
  hashes: "hashes",
  usage: "sizes",
  log: "log",
  data: "data",
  host: "host",
  backups: "backups",
};

/** Sources with the same reason share a clause. Failures come first, and what was never offered last. */
export function notSeenClauses({ notSeen, obstacles }: Diagnosis, { verdict }: ClusterEvidence): string[] {
  // That a member does not answer is the fault, or the obstacle, and is said there.
  const said = [
    ...obstacles.flatMap(({ members }) => members),
    ...(verdict?.members ?? []).filter(({ state }) => state === "silent").map(({ name }) => name),
  ];
  const byReason = new Map<string, SourceReport[]>();
  for (const source of notSeen) {
    if (source.kind === "api" && source.of !== undefined && (said.includes(source.of) || source.of.includes(":")))
      continue;
    const reason = `${source.state} ${source.why ?? ""}`;
    byReason.set(reason, [...(byReason.get(reason) ?? []), source]);
  }
  const rankOf = ([first]: readonly SourceReport[]): number =>
    ["failed", "read", "skipped"].indexOf(first?.state ?? "");
  return [...byReason.values()].sort((a, b) => rankOf(a) - rankOf(b)).map(clauseOf);
}

function clauseOf(sources: readonly SourceReport[]): string {
  const owners = [...new Set(sources.flatMap(({ of }) => of ?? []))];
  const plural = (noun: string): string => (owners.length !== 1 && ["log", "host"].includes(noun) ? `${noun}s` : noun);
  const kinds = namesText([...new Set(sources.map(({ kind }) => plural(nouns[kind] ?? kind)))]);
  const [first] = sources;
  const subject = owners.length === 0 ? kinds : `${kinds} of ${namesText(owners)}`;
  const what = first?.state === "read" ? `part of the ${subject}` : subject;
  return first?.why === undefined ? what : `${what} (${first.why})`;
}
