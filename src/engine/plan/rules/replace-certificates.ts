/**
 * etcd reads its certificates at each handshake, so new ones take effect at once. Members that serve get them one at a
 * time, and the executor tries a handshake with each before the next one follows.
 */
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { factsAbout, type Facts, type MemberFacts } from "../../observe/facts.ts";
import { replacesCertificates, type Step } from "../../steps/kinds.ts";
import type { PlanRequest, ProposedStage, Rule } from "../request.ts";
import { prepare } from "./prepare.ts";
import { leaderLast } from "./reliable-members.ts";
import { isBehind } from "./roll.ts";
import { caSteps } from "./trust.ts";

/** Prepares the hosts of a cluster that is to go on serving. */
export const prepareInTurn: Rule = (request, now) => {
  const stage = prepare(request, now);
  if (stage === undefined) return undefined;
  const held = heldMembers(request, now);
  const steps = stage.steps.flatMap((step): Step[] => {
    const member = held.find(({ name }) => name === step.member);
    if (member === undefined || !replacesCertificates(step)) return [step];
    // A whole new set would have brought the trusted CAs along.
    return step.kind === "install-trust" ? caSteps(request.spec, member, factsAbout(now, member)) : [];
  });
  return inTurn(request, now, { ...stage, steps });
};

/** The steps of a stage that no serving member notices; once these are done, the new certificates of one member. */
export function inTurn({ spec }: PlanRequest, now: Facts, stage: ProposedStage): ProposedStage | undefined {
  const serving = spec.members.filter((member) => {
    const facts = factsAbout(now, member);
    return facts.serving === "yes" && usesInstalledSet(facts);
  });
  const live = leaderLast(now, serving).flatMap(({ name }) =>
    stage.steps.filter(replacesCertificates).filter(({ member }) => member === name),
  );
  const others = stage.steps.filter((step) => !live.some((one) => one === step));
  const [next] = live;
  if (next === undefined || others.length > 0) return { ...stage, steps: others };
  return {
    title: `install new certificates for ${next.member}, and check them over TLS`,
    steps: [{ ...next, isLive: true }],
  };
}

const usesInstalledSet = ({ trust, adopted }: MemberFacts): boolean => trust !== "none" && adopted === undefined;

/** The members whose certificates wait until all run with the new settings, and until the new CA signs. */
function heldMembers(request: PlanRequest, now: Facts): readonly MemberSpec[] {
  if (request.certificatesLast !== true) return [];
  const { members, tls } = request.spec;
  const awaitsCa = tls?.phase?.changing === true && !tls.phase.renew;
  if (!awaitsCa && !members.some((member) => isBehind(request, now, member))) return [];
  return members.filter((member) => usesInstalledSet(factsAbout(now, member)));
}
