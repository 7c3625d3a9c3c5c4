import { byHand, quorate } from "../../../base/errors/advice.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { Facts } from "../../observe/facts.ts";
import type { Observation } from "../../observe/observation.ts";
import type { HazardCheck } from "../hazards.ts";
import type { Problem } from "../plan.ts";

/** Users and roles that cannot be read are reported, and left as they are. */
export const authHazards: HazardCheck = ({ spec, facts, observation }) => [
  ...unseen(spec, facts, observation.auth),
  ...passwordless(facts, observation.auth),
];

/** Nothing can be planned without permission to read the members' status: a member of unknown status is not down. */
export const deniedHazards: HazardCheck = ({ observation }) => {
  const [first] = Object.entries(observation.etcd).flatMap(([name, endpoint]) =>
    endpoint.state === "denied" ? [{ name, why: endpoint.why }] : [],
  );
  if (first === undefined) return [];
  const message = `authentication is on, and ${first.name} does not report its status to the user of quorate's certificate: ${first.why}`;
  return [{ code: "E_AUTH_REFUSED", member: undefined, message, severity: "refuse" }];
};

/** A restore needs no password: a user keeps that of the restored data, or cannot log in until the next `up`. */
export const uncomparedPasswordHazards: HazardCheck = ({ spec, request, observation: { auth } }) =>
  Object.entries(auth === undefined || auth.state === "refused" ? {} : auth.unreadable).map(([user, why]) => ({
    code: "E_AUTH_PASSWORD",
    member: undefined,
    message:
      request.restoration?.record.unsetPasswords?.includes(user) === true
        ? `${why}. The user cannot log in with a password yet`
        : `${why}. The user keeps the password that it has in the restored data, which is not checked`,
    ...adviceFor(
      spec,
      byHand`provide the password before you run ${quorate("up")}, which needs it; the restore does not`,
    ),
    severity: "warn",
  }));

/** Refuse when a password cannot be read: the run would fail before authentication is enabled. */
function passwordless({ auth }: Facts, observed: Observation["auth"]): Problem[] {
  if (auth === undefined || observed === undefined || observed.state === "refused") return [];
  return Object.entries(observed.unreadable)
    .filter(([user]) => auth.users[user]?.password !== "current")
    .map(([, message]) => ({ code: "E_AUTH_PASSWORD", member: undefined, message, severity: "refuse" }));
}

function unseen(spec: Spec, facts: Facts, auth: Observation["auth"]): Problem[] {
  if (auth?.state === "refused" && auth.isBorrowed === true) {
    const message = `quorate has only the certificate of ${auth.self}, which has no role: it cannot read users, take a backup or change the members`;
    const remedy = byHand`change the CA with ${quorate("certs", "rotate-ca")}, which makes quorate the user root again`;
    return [{ code: "E_AUTH_REFUSED", member: undefined, message, ...adviceFor(spec, remedy), severity: "warn" }];
  }
  if (auth?.state === "refused") {
    const message = `quorate is the user ${auth.self} in etcd, which may not read users and roles: ${auth.why}`;
    return [{ code: "E_AUTH_REFUSED", member: undefined, message, severity: "degraded" }];
  }
  if (auth?.state !== "unasked" || facts.formed === "no") return [];
  const message = "no member has answered, so users and roles could not be read and are left as they are for now";
  return [{ code: "E_AUTH_UNSEEN", member: undefined, message, severity: "warn" }];
}
