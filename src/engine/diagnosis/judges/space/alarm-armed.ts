import { byHand, namesText, quorate } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { databasesOf, fillText, hasRoom, raisersOf } from "./fullness.ts";
import { spaceExceeded } from "./wording.ts";

export const alarmArmed: Judge = {
  id: "alarm-armed",
  texts: [spaceExceeded, "alarm:NOSPACE"],
  cause: "every file has room again, but etcd never disarms the alarm by itself",
  remedy: "`etcdctl alarm disarm`",
  judge(evidence) {
    const raisers = raisersOf(evidence, "NOSPACE");
    const databases = databasesOf(evidence);
    const [largest] = databases.toSorted((a, b) => b.status.databaseBytes - a.status.databaseBytes);
    if (raisers.length === 0 || largest === undefined || !databases.every(hasRoom)) return [];
    const unseen = (evidence.listed ?? [])
      .filter(({ id }) => !databases.some(({ member }) => member.id === id))
      .map(({ id, name }) => name || id);
    return [
      {
        members: [],
        symptom: "writes are refused: the alarm NOSPACE is armed",
        impact: "down",
        certainty: unseen.length === 0 ? "certain" : "likely",
        test: unseen.length === 0 ? undefined : `ask ${namesText(unseen)} too: a file that is full raises it again`,
        what: "there is room again, but the alarm was never disarmed",
        evidence: [`the largest database file has ${fillText(largest)}`],
        remedies: [disarmStep(evidence)],
        restoreIsUseless: true,
      },
    ];
  },
};

/** `recover-space` would also drop the history. etcdctl disarms all alarms, and CORRUPT must stay. */
function disarmStep(evidence: ClusterEvidence): Remedy {
  if (raisersOf(evidence, "CORRUPT").length > 0)
    return byHand`resolve the alarm CORRUPT first: see ${quorate("hash-check")}`;
  return { kind: evidence.access.etcdctlFlags === undefined ? "recover-space" : "disarm-alarms" };
}
