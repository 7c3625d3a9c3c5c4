/** Joins what several sources show of the same members. Pure. */
import type { ClusterEvidence, MemberEvidence, SourceReport } from "./cluster-evidence.js";

/** What one kind of source has given. */
export interface Collected {
  readonly members: readonly MemberEvidence[];
  readonly sources: readonly SourceReport[];
}

/** A member is recognised by its ID, or else by its name. What the evidence has already wins. */
export function withCollected(evidence: ClusterEvidence, collected: Collected): ClusterEvidence {
  const members = [...evidence.members];
  for (const added of collected.members) {
    const index = indexOf(added, members, evidence.listed ?? []);
    const known = members[index];
    if (known === undefined) members.push({ ...added, name: unusedName(added.name, members) });
    else members[index] = merged(known, added);
  }
  return { ...evidence, members, sources: [...evidence.sources, ...collected.sources] };
}

function indexOf(
  added: MemberEvidence,
  members: readonly MemberEvidence[],
  listed: NonNullable<ClusterEvidence["listed"]>,
): number {
  const id = added.id ?? listed.find(({ name }) => name === added.name)?.id;
  const byId = members.findIndex((member) => id !== undefined && member.id === id);
  return byId === -1 ? members.findIndex(({ name }) => name === added.name) : byId;
}

function unusedName(name: string, members: readonly MemberEvidence[]): string {
  return members.some((member) => member.name === name) ? unusedName(`${name}'`, members) : name;
}

function merged(known: MemberEvidence, added: MemberEvidence): MemberEvidence {
  const defined = Object.fromEntries(Object.entries(known).filter(([, value]) => value !== undefined));
  const member: MemberEvidence = { ...added, ...defined };
  if (known.hasAllSettings === true || added.settings === undefined) return member;
  return { ...member, settings: { ...added.settings, ...known.settings }, hasAllSettings: added.hasAllSettings };
}
