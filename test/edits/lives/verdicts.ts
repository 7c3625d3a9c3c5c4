/** Compares what was seen with what must be. Each function returns its complaints. Pure. */
import { Complaint } from "../../cases/kind.ts";
import { reportsIn, textOf, type Answer } from "./answer.ts";
import { dataOf, urlOf, walOf, type LifeFile, type Member } from "./cluster-file.ts";
import type { Running } from "./processes.ts";

export function complain(complaints: readonly string[]): void {
  if (complaints.length > 0) throw new Complaint(complaints.join("; "));
}

export function lostWrites(member: string, owed: readonly string[], present: ReadonlySet<string>): string[] {
  const lost = owed.filter((key) => !present.has(key));
  return lost.length === 0 ? [] : [`${member} lacks ${lost.length} acknowledged writes, such as ${lost[0]}`];
}

/** @param list the output of `etcdctl member list` */
export function otherMembers({ members }: LifeFile, list: string): string[] {
  const rows = list
    .trim()
    .split("\n")
    .map((line) => line.split(", "));
  const listed = rows.map(
    ([, , name, peerUrl, , isLearner]) => `${name} ${peerUrl}${isLearner === "true" ? " (learner)" : ""}`,
  );
  const wanted = members.map((member) => `${member.name} ${urlOf(member, "peer")}`);
  return listed.sort().join() === wanted.sort().join() ? [] : [`the member list is ${listed.join(", ")}`];
}

/** A flag that an edit may set, by hand or in the file, must be absent unless the file has it. */
const editedFlags = ["quota-backend-bytes", "snapshot-count", "tls-min-version", "max-txn-ops"];

export function unmetSettings(file: LifeFile, member: Member, running: Running | undefined): string[] {
  if (running === undefined) return [`${member.name} does not run`];
  const { user = "etcd", environment = {}, "open-files": openFiles = 65_536 } = file.service ?? {};
  const wal = walOf(file, member);
  const variable = running.environment.find((line) => line.startsWith("GOGC="))?.slice("GOGC=".length);
  const compared: readonly (readonly [string, unknown, unknown])[] = [
    ...editedFlags.map((flag) => [`--${flag}`, running.flags[flag], file.etcd.settings?.[flag]] as const),
    ["--data-dir", running.flags["data-dir"], dataOf(file, member)],
    ["--wal-dir", running.flags["wal-dir"], wal === undefined ? undefined : `${wal}/wal`],
    ["--listen-metrics-urls", running.flags["listen-metrics-urls"], file.metrics?.join()],
    ["the user", running.user, user],
    ["GOGC", variable, environment["GOGC"]],
    // A host of the lab cannot raise the limit above this machine's own.
    ["the limit of open files", running.openFiles, Math.min(openFiles, running.mostOpenFiles)],
  ];
  return compared
    .filter(([, found, wanted]) => found !== wanted)
    .map(([what, found, wanted]) => `${member.name} runs with ${what} ${found ?? "unset"}, not ${wanted ?? "unset"}`);
}

/** How a plan speaks of each run whose effect no cluster file takes back. */
export const lastingRuns = {
  restore: /\brestor/i,
  recover: /\brecover/i,
  "rotate-ca": /\bCA\b/,
  revoke: /\brevo[kc]/i,
} as const;

export type LastingRun = keyof typeof lastingRuns;

export function silentUndo(of: LastingRun, { code, documents }: Answer): string[] {
  const isSaid = documents.flatMap(reportsIn).some((report) => lastingRuns[of].test(textOf(report)));
  return code !== 0 || isSaid ? [] : [`the undo of \`${of}\` exits with 0, and does not say that its effect stays`];
}
