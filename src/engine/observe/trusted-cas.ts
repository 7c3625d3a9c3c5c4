/** Sets of CAs in the format of facts: sorted fingerprints, joined with "+". */
import type { MemberFacts } from "./facts.ts";

export const joinCas = (cas: readonly string[]): string => [...new Set(cas)].sort().join("+");

export const casIn = (joined: string | undefined): string[] =>
  joined === undefined || joined === "" ? [] : joined.split("+");

export const includesAll = (some: readonly string[], others: readonly string[]): boolean =>
  others.every((root) => some.includes(root));

/**
 * CAs that a member's process has loaded, or will load when it is started; undefined when unknown.
 * @param first CAs with which the cluster was made: a process whose configuration names no CAs has loaded these
 */
export function loadedCas(member: MemberFacts, first: readonly string[]): readonly string[] | undefined {
  if (member.reachable !== "yes" || member.process === "unknown") return undefined;
  if (member.process !== "up") return casIn(member.trustedCas);
  if (member.config === "") return undefined;
  const [, noted] = member.config.split(".");
  return noted === undefined ? first : casIn(noted);
}
