/** Gardener's etcd-backup-restore stores the changes after a `Full-…` snapshot in `Incr-…` files beside it. */
import { listed } from "./found-file.ts";

const pattern = /^(Full|Incr)-\d{1,19}-(\d{1,19})-\d/;

function lastRevisionOf(name: string, kind: "Full" | "Incr"): bigint | undefined {
  const [, found, revision = ""] = pattern.exec(name) ?? [];
  return found === kind ? BigInt(revision) : undefined;
}

/** @param namesBeside is called only for such a snapshot @returns a note for the operator, if any */
export async function laterChangesNotes(
  name: string,
  namesBeside: () => Promise<readonly string[]>,
): Promise<string[]> {
  const own = lastRevisionOf(name, "Full");
  if (own === undefined) return [];
  const names = await namesBeside().catch(() => undefined);
  if (names === undefined)
    return ["the files beside it cannot be listed, and Incr-… files there may have later writes"];
  const later = names.filter((one) => (lastRevisionOf(one, "Incr") ?? 0n) > own).toSorted();
  if (later.length === 0) return [];
  return [
    `the writes after revision ${own} are in ${listed(later)} beside it, which quorate does not read; ` +
      "to get them, make a data directory with `etcdbrctl restore`, and name that",
  ];
}
