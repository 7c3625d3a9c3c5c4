/** Whether a member's other CA is older than that of this machine's records, so that the member is what is out of date. */
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { HazardContext } from "../hazards.ts";

export const hasHostWithOwnCa = ({ observation }: HazardContext): boolean =>
  Object.values(observation.trust).some(({ foreignCa, trustedCas = [] }) => !foreignCa && trustedCas.length > 0);

/** A CA that quorate has made after the member got its certificates replaces a lost one. No rotation has dropped it. */
export function predatesOwnCa({ spec, observation, outlook }: HazardContext, { name }: MemberSpec): boolean {
  const issuedFrom = observation.certificates?.members[name]?.server?.notBefore;
  const { oldestCaFrom } = outlook ?? {};
  return (
    spec.tls?.ca.kind === "own" && issuedFrom !== undefined && oldestCaFrom !== undefined && issuedFrom < oldestCaFrom
  );
}

/** Such as a host with a disk from before a change of the CA. The others refuse it, so its restart takes nothing away. */
export function hasMissedChange(context: HazardContext, member: MemberSpec): boolean {
  const { spec, facts, observation } = context;
  const agreeing = spec.members.filter(
    ({ name }) => observation.trust[name]?.foreignCa === false && facts.members[name]?.serving === "yes",
  );
  return agreeing.length > spec.members.length / 2 && predatesOwnCa(context, member);
}
