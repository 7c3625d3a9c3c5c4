/** What the causes have in common for which etcd ends: each is shown by its last lines, or by its files. */
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Finding, Found, Judge } from "../../finding.ts";
import { platformOf } from "../../site-of.ts";
import { eventsOf, lastEvent, spanOf } from "../log-events.ts";
import { isOver, isServing, lastingEnd } from "./runs.ts";
import { othersOf } from "./others.ts";
import { inThePresent } from "./present.ts";

export interface Ended {
  readonly evidence: ClusterEvidence;
  readonly member: MemberEvidence;
  /** The line with which it ended; absent when only its files show the cause. */
  readonly event: LogEvent | undefined;
  /** What starts it once the cause is gone. */
  readonly start: Remedy;
}

export interface Reason extends Pick<Finding, "what" | "remedies" | "test" | "loses" | "prevent" | "restoreIsUseless"> {
  /** Continues a sentence about the member, such as "its data is damaged". */
  readonly clause: string;
  /** certain by default. */
  readonly certainty?: Finding["certainty"];
  /** Replaces the text of a line that is too long to be read. */
  readonly quote?: string | undefined;
  /** Further evidence. */
  readonly signs?: readonly string[];
  /** It does not rest on the line alone: the host shows how things are now. */
  readonly isOfPresent?: boolean;
}

export interface Ending extends Omit<Judge, "judge"> {
  /** IDs of the findings about the same member that it leads to. */
  readonly leadsTo?: readonly string[];
  /** It follows from another fault, and so accounts for none. */
  readonly isSymptom?: boolean;
  /** The cause is in the member's data. damage: reading its files finds it, as a rule. */
  readonly liesIn?: "data" | "damage";
  /** What shows it in a member's files, as a clause. In a log, the events have its ID as their kind. */
  inFiles?(member: MemberEvidence, evidence: ClusterEvidence): string | undefined;
  explain(ended: Ended): Reason;
}

export const startOf = ({ name }: MemberEvidence): Remedy => ({ kind: "start", members: [name] });

/** Without a quorum, the requests of the members that run look slow, and their elections fail. */
const waitsForOthers: readonly string[] = ["slow-network", "waiting-for-others", "timeouts-too-short"];

/** These say only that a member does not run. */
const onlyAbsence: readonly string[] = [
  "no-answer",
  "peer-down",
  "quorum-lost",
  "peer-port-refused",
  "voter-never-started",
];

/** How a member that does not run affects the cluster. */
export function outageOf(
  evidence: ClusterEvidence,
  member: MemberEvidence,
): Pick<Finding, "members" | "symptom" | "impact" | "explains"> {
  const { name } = member;
  const others = othersOf(evidence, member);
  // Its own member list may be from before a recovery, and the cluster may serve without a quorum of those.
  const isServed = evidence.verdict?.state === "degraded" || evidence.verdict?.state === "healthy";
  // The cluster needs no vote of a member that it has removed.
  const isRemoved = member.data?.files?.isRemoved === true || lastingEnd(member)?.kind === "member-removed";
  const isDown = !isServed && !isRemoved && (others === "none" || others === "no-quorum");
  // The name of a container or a pod resolves only while that runs.
  const lostName = platformOf(evidence).plans === "containers" ? ["peer-name-unresolved"] : [];
  return {
    members: [name],
    symptom: isDown ? `the cluster is down: ${name} does not serve` : `${name} does not serve`,
    impact: isDown ? "down" : "member",
    explains: [
      ...["waits-for-quorum", "peer-backlog", ...(isDown ? waitsForOthers : [])].map((id) => ({ id })),
      ...[...onlyAbsence, ...lostName].map((id) => ({ id, members: [name] })),
    ],
  };
}

export function judgeOf(ending: Ending): Judge {
  const { id, texts, cause, remedy, outranksSlowness } = ending;
  return {
    id,
    texts,
    cause,
    remedy,
    ...(outranksSlowness && { outranksSlowness }),
    judge: (evidence) => evidence.members.flatMap((member) => findingsOf(ending, evidence, member)),
  };
}

export function findingsOf(ending: Ending, evidence: ClusterEvidence, member: MemberEvidence): Found[] {
  const event = lastEvent(member, ending.id);
  const inFiles = isServing(member) ? undefined : ending.inFiles?.(member, evidence);
  if (event === undefined && inFiles === undefined) return [];
  const isPast = inFiles === undefined && event !== undefined && isOver(member, event);
  const ended: Ended = { evidence, member, event, start: startOf(member) };
  const said = ending.explain(ended);
  const explained = isPast || inFiles !== undefined ? said : inThePresent(ending, ended, said);
  const { clause: _, isOfPresent: _isOfPresent, quote, signs = [], ...reason } = explained;
  const outage = outageOf(evidence, member);
  const consequences = (ending.leadsTo ?? []).map((id) => ({ id, members: outage.members }));
  const certainty = reason.certainty ?? "certain";
  // What was done about it meanwhile is not known, and a line that is cut or ambiguous proves nothing.
  const isUnsure = isPast || (inFiles === undefined && event?.fields["unsure"] !== undefined);
  return [
    {
      ...outage,
      ...reason,
      ...spanOf(eventsOf(member, ending.id)),
      ...(isPast && { isPast, symptom: `${member.name} did not serve` }),
      certainty: isUnsure && certainty === "certain" ? "likely" : certainty,
      explains: ending.isSymptom === true ? [] : [...(outage.explains ?? []), ...consequences],
      evidence: [
        ...(event === undefined ? [] : [`log of ${member.name}: ${quote ?? shortened(event.text)}`]),
        ...(inFiles === undefined ? [] : [`files of ${member.name}: ${inFiles}`]),
        ...signs,
      ],
    },
  ];
}

/** The cause of an error is at its end. */
export const shortened = (text: string): string =>
  text.length > 160 ? `${text.slice(0, 70)} … ${text.slice(-85)}` : text;
