/** Finds which pieces of logs are of the same member, and joins them in the order of their times. */
import type { MemberEvidence } from "../../cluster-evidence.ts";
import { unnamed } from "../../log-evidence.ts";
import type { Piece } from "./piece.ts";

export const mostMembers = 32;

/** One process may still log while the next one starts. */
const overlapMs = 1000;

/** @returns one piece per member, and the number of lines of members beyond the most */
export function joinPieces(pieces: readonly Piece[]): { members: Piece[]; dropped: number } {
  const groups: Piece[][] = [];
  let dropped = 0;
  // Those that say most about their member come first, so that the others find it.
  for (const piece of [...pieces].sort((a, b) => knowledge(b) - knowledge(a))) {
    const group = groupOf(piece, groups);
    if (group !== undefined) group.push(piece);
    else if (groups.length < mostMembers) groups.push([piece]);
    else dropped += piece.lines;
  }
  const order = new Map(pieces.map((piece, index) => [piece, index]));
  const inTime = (a: Piece, b: Piece): number => beginOf(a) - beginOf(b) || (order.get(a) ?? 0) - (order.get(b) ?? 0);
  return { members: groups.flatMap((group) => joined(group.sort(inTime))), dropped };
}

const beginOf = ({ begin, isState, hasEtcdLine }: Piece): number =>
  begin ?? (isState && !hasEtcdLine ? Number.MAX_SAFE_INTEGER : 0);

const knowledge = ({ identity: { name, id }, hasEtcdLine }: Piece): number =>
  (name === undefined ? 0 : 4) + (id === undefined ? 0 : 2) + (hasEtcdLine ? 1 : 0);

function groupOf(piece: Piece, groups: readonly Piece[][]): Piece[] | undefined {
  const { name, id } = piece.identity;
  if (piece.isMixed) return groups.find(([one]) => one?.isMixed === true && one.place === piece.place);
  const fitting = groups.filter((group) => group.every((one) => !differ(one, piece)));
  const has = (test: (one: Piece) => boolean): Piece[][] => fitting.filter((group) => group.some(test));
  const [known] = [
    ...has(({ identity }) => id !== undefined && identity.id === id),
    ...has(({ identity }) => name !== undefined && identity.name === name),
  ];
  if (known !== undefined) return known;
  const isOtherMember = ({ identity }: Piece): boolean => id !== undefined && (identity.id ?? id) !== id;
  const neighbours = has(({ place }) => place === piece.place).filter((group) => !group.some(isOtherMember));
  const distance = (group: readonly Piece[]): number => Math.min(...group.map((one) => Math.abs(gapMs(one, piece))));
  // What stands around the log of one member, such as the header of `systemctl status`, is about that member.
  const isAround = !piece.hasEtcdLine && piece.label === undefined && id === undefined && groups.length === 1;
  return neighbours.sort((a, b) => distance(a) - distance(b))[0] ?? (isAround ? fitting[0] : undefined);
}

/** A member keeps its name when it is rebuilt and gets a new ID. But members with the default name run at once. */
function differ(a: Piece, b: Piece): boolean {
  const differIn = (key: "name" | "id"): boolean =>
    a.identity[key] !== undefined && b.identity[key] !== undefined && a.identity[key] !== b.identity[key];
  return a.isMixed || differIn("name") || (differIn("id") && gapMs(a, b) < -overlapMs);
}

/** Negative when they overlap. */
const gapMs = (a: Piece, b: Piece): number => Math.max((a.begin ?? 0) - (b.end ?? 0), (b.begin ?? 0) - (a.end ?? 0));

/** The same lines may be given twice, as in a file and its compressed copy. */
const isCopy = (a: Piece, b: Piece): boolean =>
  a.begin !== undefined && a.begin === b.begin && a.end === b.end && a.lines === b.lines && a.end !== a.begin;

function joined(pieces: readonly Piece[]): Piece[] {
  const distinct = pieces.filter((piece, index) => !pieces.slice(0, index).some((other) => isCopy(other, piece)));
  const [first, ...later] = distinct;
  for (const piece of later) first?.append(piece);
  return first === undefined ? [] : [first];
}

/** @param members one piece each @returns them in the order of their names, which are unique */
export function membersOf(members: readonly Piece[]): MemberEvidence[] {
  const taken = new Set<string>();
  const named = members.map((piece) => {
    const { identity } = piece;
    const wanted = nameOf(piece, members.length === 1);
    let name = taken.has(wanted) ? (identity.id ?? wanted) : wanted;
    for (let number = 2; taken.has(name); number += 1) name = `${wanted}-${number}`;
    taken.add(name);
    return { ...identity, name, log: piece.evidence(false) };
  });
  return named.sort((a, b) => a.name.localeCompare(b.name, "en"));
}

function nameOf({ identity: { name, id }, place, label, isMixed }: Piece, isAlone: boolean): string {
  if (isMixed) return `any member of ${place}`;
  return name ?? (isAlone ? unnamed : (id ?? label ?? `the member in ${place}`));
}
