/** A member is down because of `quorate stop MEMBER`, as the record on the hosts shows. */
import { byHand, onlyIf, quorate } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { stopText } from "../../observe/stop-text.ts";
import type { MemberEvidence } from "../evidence/cluster-evidence.ts";
import type { Judge } from "../finding.ts";
import { absence, installedOf, judgeBySight, silentMembers } from "./of-observed.ts";
import { hasLostData } from "./ending/data-missing.ts";

export const stoppedOnRequest: Judge = judgeBySight({
  id: "stopped-on-request",
  cause: "an operator has stopped the member with `quorate stop MEMBER`, and it has not run since",
  remedy: "`quorate up` starts it, and so does a reboot of its host",
  isCertain: true,
  restoreIsUseless: true,
  leadsTo: absence,
  sight: (evidence) =>
    silentMembers(evidence).flatMap((member) => {
      const { name, stop } = member;
      // A start would not help a member whose data has gone meanwhile, and other judges say what does.
      if (stop === undefined || hasLostData(member) || installedOf(member)?.lacksLog === true) return [];
      const what = `${stopText(name, stop)}${installedOf(member) === undefined ? ", and its host does not answer" : ""}`;
      return { members: [name], what, evidence: [], remedies: remediesFor(member) };
    }),
});

function remediesFor(member: MemberEvidence): Remedy[] {
  if (installedOf(member) !== undefined) return [{ kind: "start", members: [member.name] }];
  return [
    byHand`when its host is back, run ${quorate("up")}`,
    onlyIf("the host is gone for good", byHand`see docs/members.md#replace-a-host`),
  ];
}
