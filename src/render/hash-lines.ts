/** A comparison of hashes, as lines and as data. */
import { quorateText } from "../base/errors/instructions.ts";
import type { HashComparison } from "../engine/observe/hashes.ts";
import { table } from "./table.ts";
import { wrap } from "./wrap.ts";
import type { Invocation } from "../base/errors/advised-command.ts";

export function hashLines(
  compared: HashComparison,
  width: number,
  invocation: Invocation = {},
  hasHosts = true,
): string[] {
  const { members, odd } = compared;
  const hasRevisions = members.some(({ own }) => own !== undefined && own.lacks.length > 0);
  const rows = members.map(({ name, hash, compactRevision, own, why }) => [
    name,
    hash === undefined ? "-" : hash.toString(16).padStart(8, "0"),
    compactRevision === -1n ? "never" : (compactRevision?.toString() ?? "-"),
    ...(hasRevisions ? [own?.revision.toString() ?? "-"] : []),
    why ?? (odd.includes(name) ? "differs from the majority" : ""),
  ]);
  return [
    ...table([["MEMBER", "HASH", "COMPACTED", ...(hasRevisions ? ["REVISION"] : []), ""], ...rows], width),
    ...(hasRevisions ? wrap("They have applied the same Raft entries, and have different revisions.", width) : []),
    ...hashSummary(compared, hasHosts, invocation).flatMap((sentence) => wrap(sentence, width)),
  ];
}

function hashSummary(
  { revision, members, verdict: is, odd, majority }: HashComparison,
  hasHosts: boolean,
  invocation: Invocation,
): string[] {
  if (is === "equal" && members.length === 1) return ["There is no other member to compare its data with."];
  if (is === "equal") return [`All ${members.length} members have the same data at revision ${revision}.`];
  if (is === "open") return ["Not every member could be compared; no difference between members was proven."];
  if (!majority) return ["The members have different data, and no majority of them agrees on any."];
  if (members.some(({ own }) => odd.some((name) => own?.lacks.includes(name))))
    return [`${odd.join(", ")} has revisions that the majority lacks. Save its data before you replace it.`];
  if (!hasHosts)
    return [
      `${odd.join(", ")} differs from the majority; remove it from the cluster, and add it again with an empty data directory.`,
    ];
  return [
    `${odd.join(", ")} differs from the majority; ${quorateText(invocation, "rebuild", odd[0] ?? "MEMBER")} takes its data from the others.`,
  ];
}

/** Numbers of 64 bits are strings, so that no reader rounds them. */
export const hashJson = (
  cluster: string,
  { revision, members, verdict: is, odd, majority }: HashComparison,
): object => ({
  cluster,
  verdict: is,
  odd,
  majority,
  revision: revision?.toString() ?? null,
  members: members.map(({ name, url, memberId, version, hash, compactRevision, own, why }) => ({
    member: name,
    url,
    memberId: memberId ?? null,
    version: version ?? null,
    hash: hash ?? null,
    compactRevision: compactRevision?.toString() ?? null,
    revision: own?.revision.toString() ?? null,
    ...(why !== undefined && { why }),
  })),
});
