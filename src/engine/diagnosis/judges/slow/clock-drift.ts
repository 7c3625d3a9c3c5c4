import { byHand, command, namesText } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { endOfLog, eventsOf, isExcerptOf, linesIn } from "../log-events.ts";
import { msText } from "./figures.ts";
import type { Command } from "../../../../base/errors/remedy.ts";
import { showClock } from "../host-commands.ts";
import { rosterOf } from "../peers/roster.ts";

/** Only the member whose clock is ahead logs it. */
interface Drift {
  readonly ahead: string;
  readonly behind: string;
  readonly ms: number;
  readonly first: number | undefined;
  readonly last: number | undefined;
  readonly isPast: boolean;
}

/** etcd repeats the line every 30 seconds. */
const overAfterMs = 70_000;

const turnOnNtp: Command = command("timedatectl", "set-ntp", "true");

export const clockDrift: Judge = {
  id: "clock-drift",
  texts: ["prober found high clock drift", "the clock difference against peer"],
  cause: "the clocks of two members differ by over a second, and by more than a late answer explains",
  remedy: "synchronise the clocks, for example with chrony",
  judge(evidence) {
    const all = evidence.members.flatMap((member) => driftsAt(evidence, member));
    const lasting = all.filter(({ isPast }) => !isPast);
    const drifts = lasting.length > 0 ? lasting : all;
    const latest = drifts.at(-1);
    if (latest === undefined) return [];
    const isInAll = (name: string): boolean => drifts.every(({ ahead, behind }) => name === ahead || name === behind);
    const common = [latest.ahead, latest.behind].filter(isInAll);
    const members = common.length > 0 ? common : [...new Set(drifts.flatMap(({ ahead, behind }) => [ahead, behind]))];
    const isOne = members.length === 1;
    const direction = members[0] === latest.ahead ? "ahead of" : "behind";
    return [
      {
        members,
        symptom: "the clocks of the members differ",
        what: isOne
          ? `the clock of ${namesText(members)} is ${msText(latest.ms)} ${direction} the others`
          : `the clocks of ${namesText(members)} differ by ${msText(latest.ms)}`,
        impact: "risk",
        certainty: isOne ? "likely" : "possible",
        test: isOne ? undefined : "compare each of these clocks with a time server",
        evidence: drifts.slice(-2).map(({ ahead, behind, ms }) => `${ahead} finds ${behind} ${msText(ms)} behind`),
        remedies: [
          byHand`on ${namesText(members)}, see ${showClock}, and synchronise the clock: ${turnOnNtp} starts chrony or timesyncd`,
        ],
        isPast: latest.isPast,
        since: latest.first,
        until: latest.last,
      },
    ];
  },
};

function driftsAt(evidence: ClusterEvidence, member: MemberEvidence): Drift[] {
  const end = endOfLog(evidence, member) ?? 0;
  const all = eventsOf(member, "clock-drift");
  // An answer that is only late does not come again and again.
  const events = linesIn(all) >= 4 || isExcerptOf(member, all) ? all : all.filter(({ fields }) => !fields["unsure"]);
  const latestByPeer = new Map(events.map((event) => [event.fields["peer"] ?? "", event]));
  return [...latestByPeer].map(([peer, { fields, first, last }]) => ({
    ahead: member.name,
    behind: [...evidence.members, ...rosterOf(evidence)].find(({ id }) => id === peer)?.name ?? peer,
    ms: Number(fields["driftMs"]),
    first,
    last,
    isPast: last !== undefined && end - last > overAfterMs,
  }));
}
