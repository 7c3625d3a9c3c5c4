import { dueHazards } from "../hazards/own-certificate.js";
import { ownerHazards, unitHazards } from "../hazards/places.js";
import { reachHazards } from "../hazards/reach.js";
import { foreignListLeft, tlsOffHazards, trustHazards } from "../hazards/trust.js";
import { listNext } from "../rules/revoke.js";
import type { GoalKind } from "./goal.js";
import type { Rule } from "../request.js";
import { getsNewKeys, trustSteps } from "../rules/trust.js";
import { inTurn } from "../rules/replace-certificates.js";
import { updateClients } from "../clients/client-stages.js";
import { forClients } from "../clients/with-clients.js";

/** Renews certificates that are due, and nothing else: `quorate certs renew`. */
const renew: Rule = (request, now) => {
  const { spec, only } = request;
  const steps = spec.members.flatMap((member) => {
    const facts = now.members[member.name];
    if (facts?.reachable !== "yes" || only?.includes(member.name) === false) return [];
    const steps = trustSteps(spec, member, facts);
    if (getsNewKeys(spec, facts)) return steps;
    // Supplied certificates that have expired count as wrong.
    const isReplaced = facts.superseded === "same-ca" || (facts.trust === "wrong" && facts.issuer === "desired");
    const isSupplied = spec.tls?.supplied?.[member.name] !== undefined;
    return isSupplied && isReplaced ? steps : steps.filter(({ kind }) => kind === "renew-trust");
  });
  return inTurn(request, now, { title: "renew certificates in place", steps });
};

/** All certificates that were due have been renewed. */
export const renewed: GoalKind<"renewed"> = {
  goal: "renewed",
  rules: [renew, listNext],
  clients: { rules: [forClients(updateClients("certificate"))], updates: "certificate" },
  hazards: [unitHazards, reachHazards, tlsOffHazards, ownerHazards, trustHazards, dueHazards],
  unmended: foreignListLeft,
  nothingToDo: (cluster, but) =>
    `Nothing to do: no certificate of a member of ${cluster} is due${but}; --force renews them anyway.`,
};
