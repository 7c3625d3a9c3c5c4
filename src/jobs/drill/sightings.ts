/** What the members' statuses have shown during a drill. Pure. Times are on the clock of the clients' history. */

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** One request for a member's status. */
export interface Sighting extends Span {
  readonly member: string;
  /** undefined: there was no answer. */
  readonly status: { readonly term: bigint; readonly index: bigint; readonly leader: string | undefined } | undefined;
}

export interface Election {
  readonly at: number;
  readonly leader: string;
  readonly term: bigint;
}

/** @param sightings in the order of their answers */
export function electionsIn(sightings: readonly Sighting[]): Election[] {
  const terms: Election[] = [];
  for (const { to: at, status } of sightings)
    if (status?.leader !== undefined && status.term > (terms.at(-1)?.term ?? 0n))
      terms.push({ at, leader: status.leader, term: status.term });
  return terms.slice(1);
}

export const within = (sightings: readonly Sighting[], member: string, { from, to }: Span): Sighting[] =>
  sightings.filter((one) => one.member === member && one.from >= from && one.to <= to);

export function wasFrozen(sightings: readonly Sighting[], member: string, fault: Span): boolean {
  const own = within(sightings, member, fault);
  return own.length > 0 && own.every(({ status }) => status === undefined);
}

/** Milliseconds for which a member must have got no entry, although the clients keep writing. */
const standstillMs = 1_000;

/** It answered, and its log stood still or it knew no leader. */
export function wasCutOff(sightings: readonly Sighting[], member: string, fault: Span): boolean {
  const answers = within(sightings, member, fault).filter(({ status }) => status !== undefined);
  const isOvertaken = ({ to, status }: Sighting): boolean =>
    sightings.some((other) => other.to < to - standstillMs && (other.status?.index ?? 0n) > (status?.index ?? 0n));
  return answers.some((one) => one.status?.leader === undefined || isOvertaken(one));
}

/** With pre-vote, a member that reaches no quorum keeps its term. */
export function raisedTermAlone(sightings: readonly Sighting[], member: string, fault: Span): boolean {
  const statuses = within(sightings, member, fault).flatMap(({ status }) => status ?? []);
  return statuses.some(({ term, leader }) => leader === undefined && term > (statuses[0]?.term ?? term));
}
