/** The history of one key. */
import type { HistoryEntry } from "../data/keys/history-entry.ts";
import type { ObjectChanges } from "../data/kubernetes/object-changes.ts";
import type { TextLayout } from "./error-text.ts";
import { changesJson, fieldLines } from "./field-lines.ts";
import { size } from "./size.ts";

function changeOf(entry: HistoryEntry): string {
  if (entry.type !== "change") return entry.type;
  if (entry.kv === undefined) return "deleted";
  return entry.kv.version === 1n ? "created" : "changed";
}

export function historyLines(entry: HistoryEntry, changes: ObjectChanges | undefined, layout: TextLayout): string[] {
  const { revision } = entry;
  const { dim } = layout.style;
  if (entry.type === "end") return [dim(`(read up to revision ${revision})`)];
  if (entry.type === "compacted") return [dim(`(up to revision ${revision}, other changes may have been compacted)`)];
  if (entry.type === "gone") return [`deleted at revision ${revision} or before`];
  const { kv, seenAt } = entry;
  const details = [seenAt && `archived ${seenAt}`, kv && size(kv.value.length)].filter(Boolean);
  const line = [`${changeOf(entry)} at revision ${revision}`, ...details].join(", ");
  return [line, ...(changes === undefined ? [] : fieldLines(changes, layout))];
}

export function historyJson(entry: HistoryEntry, changes: ObjectChanges | undefined): object {
  const { kv, seenAt } = entry.type === "change" ? entry : {};
  return {
    type: "key-history",
    change: changeOf(entry),
    revision: String(entry.revision),
    seenAt: seenAt ?? null,
    bytes: kv?.value.length ?? null,
    ...changesJson(changes ?? { fields: [], problem: undefined }),
  };
}
