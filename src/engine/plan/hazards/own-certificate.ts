/** This machine's own certificate, and what only a machine with the CA's key can renew. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { servingIn, type Observation } from "../../observe/observation.ts";
import { newExport, ownCertificateText, whyInvalid } from "../../observe/own-certificate.ts";
import type { HazardCheck } from "../hazards.ts";
import { refuse, type Problem } from "../plan.ts";

/** Members that refuse this machine look as if they were down, so all other hazards would mislead. */
export const shutOutHazards: HazardCheck = ({ spec, goal, observation }) => {
  const { own, etcd, at } = observation;
  if (own === undefined || goal === "stopped" || goal === "absent") return [];
  // Then it is this machine's clock that is wrong.
  if (own.revokedAt === undefined && servingIn(etcd).length > 0) return [];
  const isOnUnknownCrl = closedByUnknownCrl(observation).length * 2 > spec.members.length;
  const presumed = `the members refuse ${ownCertificateText(own)} after the handshake, and have a newer CRL than these records: it seems to be revoked`;
  const known = own.canRenew ? undefined : whyInvalid(own, at);
  // Where the CA's key is, the shared certificate is replaced as soon as the records know of its revocation.
  const isForGood = own.person !== undefined || !own.canRenew;
  const why = known ?? (isOnUnknownCrl && isForGood ? presumed : undefined);
  return why === undefined ? [] : [refuse("E_CERT_REFUSED", undefined, why, adviceFor(spec, newExport(own)))];
};

const closedByUnknownCrl = ({ etcd, lists }: Observation): string[] =>
  Object.entries(etcd).flatMap(([name, endpoint]) =>
    endpoint.state === "silent" && endpoint.isAfterHandshake === true && lists?.[name] === "foreign" ? [name] : [],
  );

/** A warning before the end of a certificate that this machine cannot renew. */
export function ownEndProblems(spec: Spec, { own, at }: Pick<Observation, "own" | "at">): Problem[] {
  if (own === undefined || own.canRenew || !own.isDue || whyInvalid(own, at) !== undefined) return [];
  const message = `${ownCertificateText(own)} ends on ${own.notAfter.slice(0, 10)}, and the CA's key is not here`;
  return [{ code: "E_CERT_DUE", member: undefined, message, severity: "warn", ...adviceFor(spec, newExport(own)) }];
}

/** etcd goes on using a CRL after its end, so one that is only due holds up nothing. */
export const dueHazards: HazardCheck = ({ spec, observation }) => {
  const { own, revokes } = observation;
  const ofOwn = ownEndProblems(spec, observation);
  if (own?.listDueBy === undefined || own.hasCaKey || revokes !== true) return ofOwn;
  const message = `the CRL is to be renewed by ${own.listDueBy.slice(0, 10)}, and the CA's key is not here`;
  return [
    ...ofOwn,
    { code: "E_CERT_DUE", member: undefined, message, severity: "warn", ...adviceFor(spec, upWithKey) },
  ];
};

export const upWithKey = byHand`run ${quorate("up")} on a machine that has the CA's key`;
