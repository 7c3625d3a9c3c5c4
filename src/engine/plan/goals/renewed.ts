import { byHand, quorate } from "../../../base/errors/advice.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { HazardCheck } from "../hazards.ts";
import type { Problem } from "../plan.ts";
import { dueClockHazards } from "../hazards/clocks.ts";
import { dueHazards } from "../hazards/own-certificate.ts";
import { ownerHazards, unitHazards } from "../hazards/places.ts";
import { reachHazards } from "../hazards/reach.ts";
import { foreignListLeft, tlsOffHazards, trustHazards } from "../hazards/trust.ts";
import { isPrepared, listWherePrepared } from "../rules/revoke.ts";
import type { GoalKind } from "./goal.ts";
import type { Rule } from "../request.ts";
import { getsNewKeys, trustSteps } from "../rules/trust.ts";
import { inTurn } from "../rules/replace-certificates.ts";
import { updateClients } from "../clients/client-stages.ts";
import { forClients } from "../clients/with-clients.ts";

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

/** The cluster file may name a member, or a new host of one, that `up` has not set up yet. */
const unpreparedHazards: HazardCheck = ({ spec, request, facts }) =>
  spec.members.flatMap((member): Problem[] => {
    const { name } = member;
    const now = facts.members[name];
    if (spec.tls === undefined || now?.reachable !== "yes" || request.only?.includes(name) === false) return [];
    if (now.process === "up" || isPrepared(spec, member, now)) return [];
    const message = `${name} is not set up on ${member.peer.address} yet, so nothing of it is renewed`;
    const advice = adviceFor(spec, byHand`run ${quorate("up")}`);
    return [{ code: "E_NOT_AS_WANTED", member: name, message, severity: "degraded", ...advice }];
  });

/** All certificates that were due have been renewed. */
export const renewed: GoalKind<"renewed"> = {
  goal: "renewed",
  rules: [renew, listWherePrepared],
  clients: { rules: [forClients(updateClients("certificate"))], updates: "certificate" },
  hazards: [
    unitHazards,
    reachHazards,
    tlsOffHazards,
    ownerHazards,
    trustHazards,
    dueHazards,
    dueClockHazards,
    unpreparedHazards,
  ],
  unmended: foreignListLeft,
  nothingToDo: (cluster, but) =>
    `Nothing to do: no certificate of a member of ${cluster} is due${but}; --force renews them anyway.`,
};
