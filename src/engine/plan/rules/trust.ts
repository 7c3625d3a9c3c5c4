/** The steps for one member's certificates: install them, renew them in place, or change the trusted CAs. */
import type { MemberIssuer } from "../../../adapters/pki/authority.ts";
import type { MemberFacts } from "../../observe/facts.ts";
import { joinCas, casIn } from "../../observe/trusted-cas.ts";
import { trustRoot } from "../../observe/question.ts";
import type { MemberSpec, Spec, TrustPhase } from "../../../cluster-file/spec.ts";
import type { Step } from "../../steps/kinds.ts";

const reasons: Partial<Record<MemberFacts["trust"], string>> = {
  "renewal-due": "renewal is due",
  "renewal-forced": "forced, not due yet",
  outdated: "their content is out of date",
};

/** Whether other supplied certificates can be installed now: those of another CA wait until every member trusts it. */
const isSuperseded = ({ tls }: Spec, { superseded }: MemberFacts): boolean =>
  superseded === "same-ca" || (superseded === "other-ca" && tls?.phase?.changing !== true);

/** Whether a renewal replaces the member's keys. They stay while its names or the CA change. */
export const getsNewKeys = ({ tls }: Spec, { otherKeys, trust }: MemberFacts): boolean =>
  otherKeys === true && (trust === "renewal-due" || trust === "renewal-forced") && tls?.phase?.changing !== true;

/**
 * The CA that is to sign a member's next certificates. Without the former CA's key, a member that clients cannot use
 * anyway gets them of the desired one, so that it can be repaired.
 */
export function issuerFor({ issuer, formerKey }: TrustPhase, facts: MemberFacts): MemberIssuer {
  if (formerKey === undefined) return issuer;
  const isUsable = facts.issuer === "former" && facts.serving === "yes" && facts.trust !== "wrong";
  return formerKey === "here" || isUsable ? "former" : "desired";
}

/** Whether a renewal that is only due waits, since it would cut awaited clients off. */
export const isRenewalHeld = ({ tls }: Spec, { trust, issuer }: MemberFacts): boolean =>
  tls?.phase?.formerKey === "absent" && trust === "renewal-due" && issuer === "former";

export function trustSteps(spec: Spec, member: MemberSpec, facts: MemberFacts): Step[] {
  const { tls } = spec;
  if (tls === undefined) return [];
  const where = placeOfSets(spec, member, facts);
  const { phase } = tls;
  const isSupplied = tls.supplied?.[member.name] !== undefined;
  const issuer = phase && issuerFor(phase, facts);
  const install = (why: string): Step[] => [
    {
      ...{ kind: "install-trust", ...where, keysOn: tls.keysOn, algorithm: tls.algorithm, why },
      ...(phase !== undefined && { cas: phase.cas, issuer: isSupplied ? "desired" : issuer }),
    },
  ];
  if (facts.trust === "none") return install("none installed yet");
  if (facts.trust === "wrong") return install("its certificates cannot be used");
  const others = phase?.renew === true && facts.issuer === "former";
  if (others && isSupplied) return install("the present ones are of another CA");
  if (isSuperseded(spec, facts)) return install("the supplied ones have changed");
  if (getsNewKeys(spec, facts)) return install(`with new ${tls.algorithm} keys`);
  const why = others ? "of the new CA" : isSupplied || isRenewalHeld(spec, facts) ? undefined : reasons[facts.trust];
  return [
    ...caSteps(spec, member, facts),
    ...(why === undefined ? [] : [{ kind: "renew-trust" as const, ...where, issuer, why }]),
  ];
}

/** The step that corrects the member's file of trusted CAs, if one is needed. */
export function caSteps(spec: Spec, member: MemberSpec, facts: MemberFacts): Step[] {
  const { trustedCas } = facts;
  const cas = spec.tls?.phase?.cas;
  if (cas === undefined || trustedCas === joinCas(cas)) return [];
  return [{ kind: "trust-cas", ...placeOfSets(spec, member, facts), cas, from: casIn(trustedCas) }];
}

/** A process reads its certificates at each handshake, so they stay its user's until its restart changes the owner. */
const placeOfSets = (
  spec: Spec,
  member: MemberSpec,
  { process, otherOwner }: MemberFacts,
): Record<"member" | "path" | "owner" | "group", string> => ({
  member: member.name,
  path: trustRoot(spec, member),
  owner: spec.service.user,
  group: spec.service.group,
  ...(process === "up" && otherOwner),
});
