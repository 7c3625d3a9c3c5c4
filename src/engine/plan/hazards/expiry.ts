/** Expired certificates make a cluster look broken in many ways. Each goal either replaces them or names the command. */
import { byHand, joined, quorate, repeating, withBlank } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { adviceFor, platformKeeps } from "../../../platforms/of-cluster.ts";
import { reachableHost, servingIn } from "../../observe/observation.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { falseExpiryHazards } from "./clocks.ts";
import { refuse, type Problem } from "../plan.ts";
import { strandedMembers } from "../rules/replace-expired-ca.ts";
import { replacesExpiredCa } from "../trust-phase.ts";

/** Refusals that make all other hazards meaningless. */
export const expiryHazards: HazardCheck = (context) => {
  const { goal, request } = context;
  if (goal === "stopped" || goal === "absent") return [];
  const byClock = falseExpiryHazards(context);
  if (byClock.length > 0) return byClock;
  const { desired = [], expired = {} } = request.trustAnchors ?? {};
  const isCaExpired = desired.length > 0 && desired.every((ca) => ca in expired);
  const isStranded = strandedMembers(request, context.facts).length > 0;
  if (!isCaExpired && !isStranded) return installsCertificates(context) ? [] : expiredLeaves(context);
  const end = expiryOf(context);
  if (isValidOnHosts(context, end)) {
    const message = `by this machine's clock the CA expired on ${end}, but by the clocks of the hosts it has not`;
    return [refuse("E_CLOCK_SKEW", undefined, message)];
  }
  if (!isCaExpired && installsCertificates(context) && goal !== "renewed") return [];
  const message = `the CA expired on ${end}, so the members accept no new connection`;
  return [refuse("E_CERT_EXPIRED", undefined, message, adviceFor(context.spec, howToReplace(context, isCaExpired)))];
};

/** What a plan that replaces an expired CA means for the clients. */
export const replacementHazards: HazardCheck = (context) => {
  const { request, facts } = context;
  const restarts = strandedMembers(request, facts).length > 0;
  const hasOld = Object.values(facts.members).some(({ issuer }) => issuer === "former");
  if (!restarts && !(hasOld && replacesExpiredCa(request, facts))) return [];
  const effect = restarts ? "; the members restart together, and open connections end" : "";
  const message = `the former CA expired on ${expiryOf(context)}${effect}`;
  const advice = adviceFor(
    context.spec,
    byHand`give every client the new ca.pem and a new certificate: ${withBlank(quorate("certs", "issue", "NAME"))}`,
  );
  return [{ code: "E_CERT_EXPIRED", member: undefined, message, severity: "warn", ...advice }];
};

/** A recovery prepares the hosts only if it continues from a survivor. */
const installsCertificates = ({ spec, goal, request }: HazardContext): boolean =>
  !platformKeeps(spec, "certificates") &&
  (["running", "renewed", "restored"].includes(goal) || request.diagnosis?.record !== undefined);

/** When the last of the expired CAs ended, ISO 8601. */
const expiryOf = ({ request }: HazardContext): string =>
  Object.values(request.trustAnchors?.expired ?? {})
    .sort()
    .at(-1) ?? "";

/** A wrong clock on this machine must not restart a cluster that works. */
function isValidOnHosts({ spec, observation }: HazardContext, end: string): boolean {
  const skews = spec.members.flatMap(({ name }) => reachableHost(observation, name)?.clockSkew ?? []);
  return skews.filter((skew) => observation.at + skew < Date.parse(end)).length * 2 > skews.length;
}

function howToReplace({ spec }: HazardContext, needsNewCa: boolean): Remedy {
  if (spec.tls?.ca.kind !== "given")
    return byHand`run ${quorate("certs", "rotate-ca")}, which restarts all members with a new CA`;
  return needsNewCa
    ? byHand`name a new CA under \`tls.ca\`, and run ${quorate("up")}; or let quorate create one with ${quorate("certs", "rotate-ca", "--replace-supplied")}`
    : byHand`run ${quorate("up")}`;
}

/** While some member serves, a goal can do its work, or finds its own reason not to. */
function expiredLeaves({ spec, observation }: HazardContext): Problem[] {
  if (servingIn(observation.etcd).length > 0) return [];
  const expired = spec.members.flatMap(({ name }) => {
    const { notAfter, renewable } = observation.trust[name] ?? {};
    return notAfter !== undefined && Date.parse(notAfter) < observation.at ? [{ name, notAfter, renewable }] : [];
  });
  const [first] = expired;
  if (first === undefined) return [];
  const message = `the certificates of ${expired.map(({ name }) => name).join(", ")} have expired, those of ${first.name} on ${first.notAfter}`;
  if (platformKeeps(spec, "certificates"))
    return [refuse("E_CERT_EXPIRED", undefined, message, adviceFor(spec, { kind: "renew-certificates", members: [] }))];
  const renew = repeating`run ${quorate("certs", "renew")}, and then this command again`;
  const missing = spec.tls?.supplied === undefined ? "put the CA's key in place" : "replace the supplied files";
  const remedies = first.renewable === false ? [byHand`${missing}`, joined("; ", renew)] : [renew];
  return [refuse("E_CERT_EXPIRED", undefined, message, adviceFor(spec, ...remedies))];
}
