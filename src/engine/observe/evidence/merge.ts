/** Joins what several sources show of the same members. Pure. */
import type { ClusterEvidence, MemberEvidence, SourceReport } from "./cluster-evidence.js";

/** What one kind of source has given. */
export interface Collected {
  readonly members: readonly MemberEvidence[];
  readonly sources: readonly SourceReport[];
}

/**
 * A member is recognised by its ID, its name or its client URL, in this order. What the evidence has already wins,
 * except for a log and a data folder.
 */
export function withCollected(evidence: ClusterEvidence, collected: Collected): ClusterEvidence {
  let joined: ClusterEvidence = { ...evidence, sources: [...evidence.sources, ...collected.sources] };
  const onlyOne = evidence.members.length === 1 && collected.members.length === 1 ? evidence.members[0] : undefined;
  for (const added of collected.members) {
    const isOnlyOne = onlyOne !== undefined && (onlyOne.id === undefined || added.id === undefined);
    // Members that their source has told apart, such as one before and after a rebuild, stay apart.
    const untouched = joined.members.filter((member) => evidence.members.includes(member));
    const known = sameAs(added, untouched, evidence.listed) ?? (isOnlyOne ? onlyOne : undefined);
    joined = known === undefined ? withNew(joined, added) : withMerged(joined, known, added);
  }
  return joined;
}

function sameAs(
  added: MemberEvidence,
  members: readonly MemberEvidence[],
  listed: ClusterEvidence["listed"] = [],
): MemberEvidence | undefined {
  const id = added.id ?? listed.find(({ name }) => name === added.name)?.id;
  const urls = ["advertise-client-urls", "listen-client-urls"].flatMap(
    (flag) => added.settings?.[flag]?.split(",") ?? [],
  );
  return (
    members.find((member) => id !== undefined && member.id === id) ??
    members.find(({ name }) => name === added.name) ??
    members.find((member) => isEndpoint(member) && urls.includes(member.api?.url ?? ""))
  );
}

/** An endpoint that has not answered has no other name than its address. */
const isEndpoint = ({ name, id, api }: MemberEvidence): boolean =>
  id === undefined && api !== undefined && name.includes(":");

const withNew = (evidence: ClusterEvidence, added: MemberEvidence): ClusterEvidence => ({
  ...evidence,
  members: [...evidence.members, { ...added, name: unusedName(added.name, evidence.members) }],
});

function unusedName(name: string, members: readonly MemberEvidence[], count = 1): string {
  const candidate = count === 1 ? name : `${name}-${count}`;
  return members.some((member) => member.name === candidate) ? unusedName(name, members, count + 1) : candidate;
}

function withMerged(evidence: ClusterEvidence, known: MemberEvidence, added: MemberEvidence): ClusterEvidence {
  const isUnnamed = known.api === undefined ? known.id === undefined || known.name === known.id : isEndpoint(known);
  const isNamed = added.id !== undefined || added.settings !== undefined;
  const others = evidence.members.filter((member) => member !== known);
  const name = isUnnamed && isNamed ? unusedName(added.name, others) : known.name;
  const renamed = (old: string): string => (old === known.name ? name : old);
  const { verdict } = evidence;
  return {
    ...evidence,
    members: evidence.members.map((member) => (member === known ? { ...merged(known, added), name } : member)),
    verdict: verdict && {
      ...verdict,
      members: verdict.members.map((member) => ({ ...member, name: renamed(member.name) })),
      causes: verdict.causes.map((cause) => ({ ...cause, members: cause.members.map(renamed) })),
    },
  };
}

function merged(known: MemberEvidence, added: MemberEvidence): MemberEvidence {
  const defined = Object.fromEntries(Object.entries(known).filter(([, value]) => value !== undefined));
  const data = added.data === undefined ? known.data : { ...known.data, ...added.data };
  const member: MemberEvidence = { ...added, ...defined, log: added.log ?? known.log, data };
  if (known.hasAllSettings === true || added.settings === undefined) return member;
  return { ...member, settings: { ...added.settings, ...known.settings }, hasAllSettings: added.hasAllSettings };
}
