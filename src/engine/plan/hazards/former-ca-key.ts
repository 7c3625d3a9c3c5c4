/** While a change of the CA waits for clients, the former CA signs for the members. Its key may not be here. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { replacesCertificates } from "../../steps/kinds.ts";
import type { HazardCheck } from "../hazards.ts";
import type { Problem } from "../plan.ts";
import { isRenewalHeld, trustSteps } from "../rules/trust.ts";
import { inPhase } from "../trust-phase.ts";

export const finishCaChange: Remedy = byHand`finish the change of the CA with ${quorate("up")}, which names the clients that it waits for`;

export const formerKeyHazards: HazardCheck = ({ request, facts, observation }) => {
  const { spec } = inPhase(request, facts);
  if (spec.tls?.phase?.formerKey !== "absent") return [];
  return spec.members.flatMap((member): Problem[] => {
    const { name } = member;
    const now = facts.members[name];
    if (now?.reachable !== "yes" || spec.tls?.supplied?.[name] !== undefined) return [];
    const warning = { member: name, severity: "warn" as const, ...adviceFor(spec, finishCaChange) };
    if (isRenewalHeld(spec, now)) {
      const end = observation.trust[name]?.notAfter?.slice(0, 10) ?? "an unknown day";
      const message = `the certificates of ${name} end on ${end}, and are not renewed: awaited clients may trust only the former CA, whose key is not on this machine`;
      return [{ code: "E_CERT_DUE", message, ...warning }];
    }
    const isMoved = trustSteps(spec, member, now).some(
      (step) => replacesCertificates(step) && step.issuer === "desired",
    );
    const message = `only the new CA can sign for ${name} on this machine, so awaited clients may not reach that member`;
    return isMoved ? [{ code: "E_CLIENTS_REFUSED", message, ...warning }] : [];
  });
};
