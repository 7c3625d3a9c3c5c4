/** A member is down because a move of its files has held its unit. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { Judge } from "../finding.ts";
import { absence, installedOf, judgeBySight, silentMembers } from "./of-observed.ts";

export const unfinishedMove: Judge = judgeBySight({
  id: "unfinished-move",
  cause: "`quorate up` was interrupted while it moved a member's files or changed their owner",
  remedy: "`quorate up` continues it",
  isCertain: true,
  restoreIsUseless: true,
  leadsTo: [...absence, "process-failed", "process-exited", "permission-denied"],
  sight: (evidence) =>
    silentMembers(evidence)
      .filter((member) => installedOf(member)?.isHeld === true)
      .map(({ name }) => ({
        members: [name],
        what: `a move of the files of ${name} is unfinished, and its unit starts nothing until that is settled`,
        evidence: [],
        remedies: [byHand`unless it still runs, run ${quorate("up")}, which continues it`],
      })),
});
