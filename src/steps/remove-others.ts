import { join } from "node:path";
import { QuorateError } from "../errors/errors.js";
import { removalRecords } from "../etcd/wal/member-changes.js";
import { withFindings } from "../observe/facts.js";
import { logOn } from "../recovery/host-log.js";
import { unlessAtRest } from "./copy-data.js";
import type { StepBase, StepKind } from "./step.js";

/**
 * Make a stopped member a cluster of one, by committing the removal of all others in its log. etcd is never started
 * with `--force-new-cluster`, so no reboot can repeat this.
 */
export interface RemoveOthers extends StepBase<"remove-others"> {
  readonly folder: string;
  readonly ids: readonly string[];
  /** Index (decimal) of the last entry to keep. */
  readonly keep: string;
  /** "TERM/INDEX" of the last entry, as surveyed. */
  readonly last: string;
}

export const removeOthers: StepKind<RemoveOthers> = {
  kind: "remove-others",
  risk: "membership",
  sign: () => "!",
  actsOn: "host",
  guardedBy: ["host"],
  timeoutMs: 30_000,
  title: () => "remove all other members in its log",
  final: ({ keep }) => `their member IDs, and all entries after ${keep}`,
  guard: unlessAtRest,
  effect: (_step, now) => withFindings(now, { othersRemoved: true }),
  async run({ member, folder, ids, keep, last }, { world }) {
    const host = world.host(member);
    // The newest segment may have no entry yet.
    const log = await logOn(host, folder, 2);
    const found = log.damage?.torn === false ? log.damage.what : `${log.lastTerm}/${log.lastIndex}`;
    if (found !== last || log.commit > BigInt(keep))
      throw new QuorateError("E_CHANGED", `the log of ${member} has changed since it was surveyed`, {
        where: member,
        expected: last,
        found,
      });
    const { segment, offset } = log.end;
    await host.act([
      { do: "replace-end", path: join(folder, segment), offset, bytes: removalRecords(log, BigInt(keep), ids) },
    ]);
  },
};
