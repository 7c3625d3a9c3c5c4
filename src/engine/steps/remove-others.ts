import { QuorateError } from "../../base/errors/errors.ts";
import { dirname } from "node:path";
import { markerPath, type Host, type HostAction, type HostObservation } from "../../adapters/host/host.ts";
import { withMember } from "../observe/facts.ts";
import type { LogPlace, RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import { noteRecovery, type NoteRecovery } from "./note-recovery.ts";
import { isInPlace } from "../observe/in-place.ts";
import { putText } from "./put-text.ts";
import type { StepBase, StepKind } from "./step.ts";
import { exchangeGuard } from "./new-data.ts";
import { filesIn, writable } from "./needs.ts";
import { logEndOn, logFrom } from "../recovery/host-log.ts";

/**
 * Make a stopped member a cluster of one, by moving its data aside and the tried copy in. etcd is never started with
 * `--force-new-cluster`, so no reboot can repeat this.
 */
export interface RemoveOthers extends StepBase<"remove-others"> {
  /** The folder of its log. */
  readonly folder: string;
  readonly ids: readonly string[];
  /** Index (decimal) of the last entry to keep; "" when an interrupted exchange is continued. */
  readonly keep: string;
  /** "TERM/INDEX" of the last entry, as surveyed; "" when etcd cannot have written to this log since. */
  readonly last: string;
  /** Where the record of that entry begins. */
  readonly lastAt?: LogPlace;
  readonly exchanges: readonly Omit<Extract<HostAction, { do: "exchange-data" }>, "do">[];
  /** Path of the file which says that the copy is ready. */
  readonly stagedNote: string;
  /** Written first, so that a later run does not take a half-moved folder for a lost disk. */
  readonly note: NoteRecovery;
}

export const removeOthers: StepKind<RemoveOthers> = {
  kind: "remove-others",
  risk: "data",
  actsOn: "host",
  needs: () => [...filesIn(), ...writable("data")],
  changes: () => ["process", "data"],
  guardedBy: ["host"],
  timeoutMs: 30_000,
  title: ({ exchanges }) => `move the new data in, and the old to ${exchanges.map(({ aside }) => aside).join(" and ")}`,
  final: () => "any alarm, and the member IDs of any other members, which get new IDs when they join",
  guard: ({ member, note }, now) => exchangeGuard(member, note.record.copy, now),
  effect: ({ member, note }, now) =>
    withMember(noteRecovery.effect(note, now), member, {
      data: "ours",
      dataOf: undefined,
      staged: undefined,
      old: undefined,
    }),
  async run({ member, folder, last, lastAt, exchanges, stagedNote, note }, context) {
    const host = context.world.host(member);
    if (last !== "") {
      const found = await lastEntryOf(host, folder, last, lastAt);
      const message = `the log of ${member} has changed since it was surveyed`;
      if (found !== last) throw new QuorateError("E_CHANGED", message, { where: member, expected: last, found });
    }
    await noteRecovery.run(note, context, undefined);
    await host.act([
      ...markerAnew(note, context.hostOf(member)),
      ...exchanges.map((exchange) => ({ do: "exchange-data" as const, ...exchange })),
      ...[stagedNote, ...exchanges.map(({ staged }) => staged)].map((path) => ({ do: "remove" as const, path })),
    ]);
  },
};

/** The checksum of the surveyed entry covers all before it, so the log is read from there as long as nothing differs. */
async function lastEntryOf(host: Host, folder: string, surveyed: string, at: LogPlace | undefined): Promise<string> {
  const textOf = ({ lastTerm, lastIndex }: Omit<RaftLog, "trail">): string => `${lastTerm}/${lastIndex}`;
  const rest = at && (await logFrom(host, folder, at));
  const isSame = rest !== undefined && rest.damage?.torn !== false && textOf(rest) === surveyed;
  return isSame ? surveyed : textOf(await logEndOn(host, folder));
}

/** Where the owner runs the member, a cluster of one whose data is younger than the marker counts as founded by accident. */
function markerAnew({ path, owner, group }: NoteRecovery, host: HostObservation | undefined): HostAction[] {
  if (host?.reach !== "reachable" || !isInPlace(host) || host.marker === undefined) return [];
  return [putText({ path: markerPath(dirname(path)), mode: "0644", text: host.marker, owner, group })];
}
