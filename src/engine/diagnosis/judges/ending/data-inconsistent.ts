import { byHand, namesText, quorate } from "../../../../base/errors/advice.ts";
import { hasRepairs } from "../../evidence/access.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { HashComparison } from "../../../observe/hashes.ts";
import type { Found, Judge } from "../../finding.ts";
import { advisedRepair } from "../../members/advised-repair.ts";
import { hashesIn, isWitness } from "../../members/hashes-in.ts";
import { wreckIn } from "../../members/wreck-in-evidence.ts";
import { isFollowedBy, lastEvent, ongoingEvents } from "../log-events.ts";
import { namesIn } from "../of-observed.ts";
import { findingsOf, outageOf, type Ending } from "./ending.ts";
import { replaceData } from "./replace-data.ts";

export const inconsistentAtStart: Ending = {
  id: "data-inconsistent",
  texts: ["found data inconsistency with peers", "etcdserver: corrupt cluster", "alarm:CORRUPT"],
  cause: "members have different data at the same revision",
  remedy: "rebuild those that differ from the majority",
  liesIn: "data",
  explain: ({ evidence, member }) => ({
    clause: "its data differs from that of the others",
    what: `the data of ${member.name} differs from that of the others`,
    remedies: replaceData(evidence, member),
  }),
};

/** More than the usual time between two checks. */
const checkMs = 900_000;

const { id, texts, cause, remedy } = inconsistentAtStart;

export const dataInconsistent: Judge = {
  id,
  texts,
  cause,
  remedy,
  judge(evidence) {
    const witnesses = evidence.members.filter((member) => isWitness(evidence, member));
    const others = evidence.members.filter((member) => !witnesses.includes(member));
    return [
      ...others.flatMap((member) => findingsOf(inconsistentAtStart, evidence, member)),
      ...amongRunning(evidence).map((found) =>
        witnesses.length === 0 ? found : withWitnesses(found, witnesses, evidence),
      ),
    ];
  },
};

/** The survey for a repair hashes the files of members that are down, and so may find the majority. */
function withWitnesses(found: Found, witnesses: readonly MemberEvidence[], evidence: ClusterEvidence): Found {
  const names = namesIn(witnesses);
  const outvoted = namesIn(wreckIn(evidence).members.filter(({ isOutvoted }) => isOutvoted));
  const what =
    outvoted.length > 0
      ? `the data of ${namesText(outvoted)} differs from that of the majority, so ${namesText(names)} cannot start`
      : `the running members' data differs, and the files of ${namesText(names)} can show which is right`;
  return {
    ...found,
    members: [...outvoted, ...names],
    what,
    evidence: [...found.evidence, ...names.map((name) => `log of ${name}: it exits at the check of its data`)],
    remedies: hasRepairs(evidence.access) ? advisedRepair(evidence) : found.remedies,
    explains: witnesses.flatMap((witness) => outageOf(evidence, witness).explains ?? []),
  };
}

function amongRunning(evidence: ClusterEvidence): Found[] {
  const alarm = alarmSign(evidence);
  const hashes = hashesIn(evidence);
  if (hashes.verdict !== "differ") return alarm === undefined ? [] : [onlyAlarm(evidence, alarm, hashes)];
  const each = hashes.members.flatMap(({ name, hash }) => (hash === undefined ? [] : [`${name} ${hash}`]));
  const common = {
    symptom: alarm === undefined ? "members give different answers" : refused,
    impact: alarm === undefined ? "member" : "down",
    certainty: "certain",
    evidence: [`hashes at revision ${hashes.revision}: ${each.join(", ")}`, ...(alarm === undefined ? [] : [alarm])],
  } as const;
  const odd = evidence.members.filter(({ name }) => hashes.odd.includes(name));
  if (odd.length === 0) {
    const remedies = [
      byHand`stop the clients that write, copy every data directory, and compare them; you may need a backup`,
    ];
    return [{ ...common, members: [], what: "the members' data differs, and no majority agrees", remedies }];
  }
  return odd.map((member) => ({
    ...common,
    members: [member.name],
    what: `the data of ${member.name} differs from that of the majority`,
    remedies: replaceData(evidence, member, { isAlarmed: alarm !== undefined }),
  }));
}

const refused = "writes are refused: the alarm CORRUPT is armed";

/** The alarm does not say which member is wrong. */
function onlyAlarm({ access }: ClusterEvidence, alarm: string, { verdict, revision }: HashComparison): Found {
  const common = { members: [], symptom: refused, impact: "down", certainty: "likely" } as const;
  if (verdict === "equal" && access.etcdctlFlags !== undefined)
    return {
      ...common,
      what: "etcd has once found different data, and the members agree now",
      evidence: [alarm, `all hashes at revision ${revision} are equal`],
      remedies: [{ kind: "disarm-alarms" }],
    };
  return {
    ...common,
    what: "etcd has found that the members' data differs",
    evidence: [alarm],
    remedies: [
      access.kind === "files"
        ? byHand`run doctor with the --endpoints of all members, to find the one that differs`
        : byHand`find the member that differs with ${quorate("hash-check")}`,
    ],
  };
}

/** Files tell of the alarm only where no member can be asked. */
function alarmSign(evidence: ClusterEvidence): string | undefined {
  const { members } = evidence;
  const isCorrupt = ({ kind }: { readonly kind: string }): boolean => kind === "CORRUPT";
  const asked = members.flatMap(({ api }) =>
    api?.state === "serving" && api.alarms !== undefined ? [api.alarms] : [],
  );
  if (asked.length > 0) return asked.flat().some(isCorrupt) ? "the alarm CORRUPT is armed" : undefined;
  for (const member of members) {
    if (member.data?.files?.database?.alarms.some(isCorrupt)) return `files of ${member.name}: alarm CORRUPT`;
    const raised = lastEvent(member, "corrupt-alarm");
    if (raised !== undefined && !isFollowedBy(member, raised, "corrupt-disarmed"))
      return `log of ${member.name}: alarm CORRUPT was raised, and not disarmed`;
    // 3.6 does not log the alarm. The leader that raises it logs the difference at each of its checks.
    if (raised === undefined && ongoingEvents(evidence, member, ["hash-differs"], checkMs).length > 0)
      return `log of ${member.name}: a follower has another hash`;
  }
  return undefined;
}
