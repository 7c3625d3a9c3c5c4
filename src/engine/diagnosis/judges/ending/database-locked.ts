import { byHand, onlyIf } from "../../../../base/errors/advice.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { eventsOfLastRun, isFollowedBy, spanOf } from "../log-events.ts";
import { fatalKinds } from "../../evidence/log/patterns/ending.ts";
import { outageOf, startOf } from "./ending.ts";
import { isAbsent, isServing, progressKinds } from "./runs.ts";

export const databaseLocked: Judge = {
  id: "database-locked",
  texts: ["db file is flocked by another process", "another etcd process is using"],
  cause: "another process has the lock of the database, or a large file opens slowly",
  remedy: "stop that process, or wait",
  judge: (evidence) =>
    evidence.members.flatMap((member) => {
      const event = eventsOfLastRun(member, "database-locked").at(-1);
      if (event === undefined || isServing(member)) return [];
      if (isFollowedBy(member, event, ...progressKinds, ...fatalKinds, "voters")) return [];
      const { name, data } = member;
      const holder = otherHolder(member);
      const path = event.fields["path"] || "member/snap/db";
      const seen = data?.lockedBy ?? holder;
      const goesOn = isAbsent(member) ? "" : "; etcd then goes on by itself";
      const stop = byHand`stop ${seen === undefined ? "it" : `process ${seen}`}${goesOn}`;
      const test =
        seen === undefined
          ? `fuser -v ${path} names who has it open; if only this etcd does, wait`
          : `if process ${seen} is this etcd itself, wait`;
      return {
        ...outageOf(evidence, member),
        ...spanOf([event]),
        ...(holder === undefined ? { certainty: "possible", test } : { certainty: "certain" }),
        what: `another process has locked the database of ${name}${holder === undefined ? ", or it opens slowly" : ""}`,
        evidence: [
          `log of ${name}: it has waited 10 s for ${path}`,
          ...(seen === undefined ? [] : [`process ${seen} has the file open`]),
        ],
        remedies: [
          holder === undefined ? onlyIf("it is another process", stop) : stop,
          ...(isAbsent(member) ? [startOf(member)] : []),
        ],
        restoreIsUseless: true,
      };
    }),
};

function otherHolder({ data, host }: MemberEvidence): number | undefined {
  const isOwnKnown = host?.state === "reached" && host.process.state !== "unknown";
  const isOther = isOwnKnown && data?.lockedBy !== host.process.pid;
  return data?.holders?.[0] ?? (isOther ? data?.lockedBy : undefined);
}
