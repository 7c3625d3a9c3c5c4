/** The steps of a CA change besides new files and restarts. */
import { joinCas } from "../../observe/trusted-cas.ts";
import type { Listener } from "../../../adapters/pki/authority.ts";
import type { ProveTrust } from "../../steps/prove-trust.ts";
import { isComplete } from "../goal-version.ts";
import { isDropped, phaseOf } from "../trust-phase.ts";
import type { Rule, PlanRequest } from "../request.ts";
import { firstOf } from "./reliable-members.ts";

/** Check all listeners and connections before anything depends on the new CA, and before the old one is dropped. */
export const proveTrust: Rule = (request, now) => {
  const phase = phaseOf(request, now);
  const cas = desiredCas(request);
  const shown = phase === "drop";
  if (!shown && phase !== "leaves") return undefined;
  if ((shown ? now.found?.shown : now.found?.accepted) === cas || !isComplete(request, now)) return undefined;
  return {
    title: shown ? "verify the new certificates on every listener" : "verify that every listener accepts the new CA",
    steps: [proof(request, { cas, shown })],
  };
};

const proof = (request: PlanRequest, what: { cas: string; shown: boolean; alone?: true }): ProveTrust => ({
  ...{ kind: "prove-trust", member: firstOf(request.spec), ...what, listeners: listenersOf(request) },
});

/** Sign with the new CA, beginning with quorate's own certificates. Members trust both CAs by now, and accept them. */
export const adoptCa: Rule = (request, now) => {
  const cas = desiredCas(request);
  if (now.found?.accepted !== cas || now.signing === cas) return undefined;
  const step = { kind: "adopt-ca", member: firstOf(request.spec), cas } as const;
  const ca = request.spec.tls?.ca;
  return ca?.kind === "given" && ca.key === undefined
    ? { title: "save the new CA in quorate's records on this machine", steps: [{ ...step, lacksKey: true }] }
    : { title: "sign with the new CA from now on", steps: [step] };
};

export const forgetCa: Rule = (request, now) => {
  const cas = desiredCas(request);
  if (phaseOf(request, now) !== "drop" || !isDropped(request, now)) return undefined;
  if (now.found?.alone !== cas)
    return {
      title: "verify that all members are connected with the new CA alone",
      steps: [proof(request, { cas, shown: true, alone: true })],
    };
  return { title: "drop the old CA", steps: [{ kind: "forget-ca" as const, member: firstOf(request.spec), cas }] };
};

const desiredCas = ({ trustAnchors }: PlanRequest): string => joinCas(trustAnchors?.desired ?? []);

const listenersOf = ({ spec }: PlanRequest): Listener[] =>
  spec.members.flatMap(({ client, peer }): Listener[] => [
    { url: client.url, kind: "client" },
    { url: peer.url, kind: "peer" },
  ]);
