/** The steps for one member's certificates: install them, renew them in place, or change the trusted CAs. */
import type { MemberFacts } from "../../observe/facts.js";
import { joinCas, casIn } from "../../observe/trusted-cas.js";
import { trustRoot } from "../../observe/question.js";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.js";
import type { Step } from "../../steps/kinds.js";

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

export function trustSteps(spec: Spec, member: MemberSpec, facts: MemberFacts): Step[] {
  const { tls } = spec;
  if (tls === undefined) return [];
  const where = placeOfSets(spec, member, facts);
  const { phase } = tls;
  const isSupplied = tls.supplied?.[member.name] !== undefined;
  const install = (why: string): Step[] => [
    {
      ...{ kind: "install-trust", ...where, keysOn: tls.keysOn, algorithm: tls.algorithm, why },
      ...(phase !== undefined && { cas: phase.cas, issuer: isSupplied ? "desired" : phase.issuer }),
    },
  ];
  if (facts.trust === "none") return install("none installed yet");
  if (facts.trust === "wrong") return install("its certificates cannot be used");
  const others = phase?.renew === true && facts.issuer === "former";
  if (others && isSupplied) return install("the present ones are of another CA");
  if (isSuperseded(spec, facts)) return install("the supplied ones have changed");
  if (getsNewKeys(spec, facts)) return install(`with new ${tls.algorithm} keys`);
  const why = others ? "of the new CA" : isSupplied ? undefined : reasons[facts.trust];
  return [
    ...caSteps(spec, member, facts),
    ...(why === undefined ? [] : [{ kind: "renew-trust" as const, ...where, issuer: phase?.issuer, why }]),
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
