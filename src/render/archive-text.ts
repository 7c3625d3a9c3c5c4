/** The archive, as text. */
import { count } from "../base/errors/count.ts";
import type { ArchiveEvent, ChainRow, MergeRow, Reached } from "../data/archive/events.ts";
import { elapsed } from "./duration.ts";
import { size } from "./size.ts";
import type { TextLayout } from "./error-text.ts";
import { titledTable } from "./table.ts";
import type { Invocation } from "../base/errors/advised-command.ts";
import { quorateText } from "../base/errors/instructions.ts";

export function archiveLine(event: ArchiveEvent): string {
  if (event.type === "archive-following")
    return `Following after revision ${event.revision}: backup ${event.backup}, epoch ${event.epoch}`;
  if (event.type === "archive-snapshot") return `Taking a new backup: ${event.why}`;
  if (event.type === "archive-catching-up")
    return `Reading ${event.revisions} revisions from a snapshot, since a watch would slow etcd`;
  if (event.type === "archive-segment")
    return `Stored revisions ${event.first} to ${event.last} in ${event.vaults.join(", ")}`;
  if (event.type === "archive-problem")
    return `! ${event.code} ${event.where === undefined ? "" : `${event.where}: `}${event.message}`;
  const lag =
    event.lagRevisions === 0
      ? "no lag"
      : `lag: ${count(event.lagRevisions, "revision")}, at most ${elapsed(event.lagMs)}`;
  return `Archived to revision ${event.revision}; ${lag}`;
}

export function reachedLines(reached: Reached): string[] {
  const { backup, revision, replayed, seenAt, nextSeenAt, isOfOtherCluster } = reached;
  return [
    `Revision ${revision} of backup ${backup.name}${replayed === 0 ? "" : ` and ${count(replayed, "archived revision")}`}`,
    ...(nextSeenAt === undefined ? [] : [`Received at ${seenAt}, and the next at ${nextSeenAt}`]),
    ...(isOfOtherCluster ? [`! This backup is of another cluster, with the ID ${backup.manifest.clusterId}.`] : []),
  ];
}

export function chainLines(chains: readonly ChainRow[], layout: TextLayout, invocation: Invocation = {}): string[] {
  if (chains.length === 0) return [`There is no backup; ${quorateText(invocation, "archive")} takes one.`];
  const rows = chains.map(({ backup, first, last, lastAt, segments, bytes }) => ({
    BACKUP: backup,
    REVISIONS: `${first}-${last}`,
    UNTIL: lastAt?.replace(/\.\d+/, "") ?? "unknown",
    SEGMENTS: `${segments}`,
    SIZE: size(bytes),
  }));
  return titledTable(rows, layout);
}

export function mergedLines(chains: readonly MergeRow[]): string[] {
  if (chains.length === 0) return ["Nothing was merged: no chain has enough small segments of this signing key."];
  return [...new Set(chains.map(({ vault }) => vault))].flatMap((url) => [
    url,
    ...chains
      .filter(({ vault }) => vault === url)
      .flatMap(({ backup, read, written, removed, keptFor }) => [
        `  ${backup}: ${count(read, "segment")} became ${written}; ${count(removed, "object")} removed`,
        ...(keptFor === undefined ? [] : [`    replaced objects stay: ${keptFor}`]),
      ]),
  ]);
}
