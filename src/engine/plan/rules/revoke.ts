/** The CRL on every host. */
import type { MemberFacts } from "../../observe/facts.ts";
import { trustPaths, trustRoot } from "../../observe/question.ts";
import type { MemberSpec, Spec } from "../../../cluster-file/spec.ts";
import type { Step } from "../../steps/kinds.ts";
import type { Rule, PlanRequest } from "../request.ts";

/**
 * The first CRL is installed before any unit names it: with a flag whose file is absent, etcd rejects every client. No
 * process reads the file yet, so it does no harm.
 */
export const listFirst: Rule = (request, now) =>
  stage(request, (member) => {
    const facts = now.members[member.name];
    return facts?.list === undefined && isPrepared(request.spec, member, facts) ? facts : undefined;
  });

/** Update the CRL after the certificates: it may revoke a member's own certificate, which has to be replaced first. */
export const listNext: Rule = (request, now) => stage(request, (member) => now.members[member.name]);

/** For a goal that prepares no host. The file may already name one that `up` has not set up yet. */
export const listWherePrepared: Rule = (request, now) =>
  stage(request, (member) => {
    const facts = now.members[member.name];
    return isPrepared(request.spec, member, facts) ? facts : undefined;
  });

export const isPrepared = (spec: Spec, member: MemberSpec, facts: MemberFacts | undefined): boolean =>
  facts?.directories[trustRoot(spec, member)] !== undefined;

/** @param factsOf the facts of a member that may get a CRL now; undefined for others */
function stage(request: PlanRequest, factsOf: (member: MemberSpec) => MemberFacts | undefined): ReturnType<Rule> {
  const { spec, only } = request;
  if (spec.tls?.revokes !== true) return undefined;
  const steps = spec.members.flatMap((member): Step[] => {
    const facts = factsOf(member);
    if (facts?.reachable !== "yes" || only?.includes(member.name) === false) return [];
    const why = whyNew(spec, facts);
    return why === undefined ? [] : [stepOf(spec, member, why)];
  });
  return { title: "update the CRL", steps };
}

const stepOf = (spec: Spec, member: MemberSpec, why: string): Step => ({
  ...{ kind: "put-list", member: member.name, path: trustPaths(spec, member).list },
  ...{ owner: spec.service.user, group: spec.service.group, why },
  signer: spec.tls?.phase?.issuer ?? "desired",
});

function whyNew(spec: Spec, { list }: MemberFacts): string | undefined {
  if (list === undefined) return "no CRL installed yet";
  if (list === "stale") return "the installed one is out of date";
  const signer = spec.tls?.phase?.issuer ?? "desired";
  return list === "former" && signer === "desired" ? "signed by the new CA" : undefined;
}
