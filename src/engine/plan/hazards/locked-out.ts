/** quorate must be able to ask the members before it changes them, and the cluster file names its certificate. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { connectionText, type NewConnection } from "../../observe/new-connections.ts";
import { servingIn } from "../../observe/observation.ts";
import { firstCheckpoint } from "../connections/simulate.ts";
import type { HazardCheck } from "../hazards.ts";
import { refuse } from "../plan.ts";
import { replacesExpiredCa } from "../trust-phase.ts";

const threeRuns = byHand`run ${quorate("up")} three times: with both CAs in the CA's file and the old certificates, then with the new certificates, then with the new CA alone (docs/certificates.md#use-your-companys-ca)`;

export const lockedOutHazards: HazardCheck = (context) => {
  const { spec, request, observation, facts, outlook } = context;
  if (outlook === undefined || servingIn(observation.etcd).length > 0 || replacesExpiredCa(request, facts)) return [];
  const own = firstCheckpoint({ ...context, outlook })
    .connections.filter(({ port, listener }) => port === "client" && facts.members[listener.name]?.process === "up")
    .map(withOwnObstacles);
  const [first] = own;
  if (first === undefined) return [];
  const hasNoCertificate = observation.etcd[first.listener.name]?.state === "not-asked";
  if (hasNoCertificate && facts.signing !== facts.trusted) {
    const message = "the members do not trust the CA of the cluster file yet, and quorate has no certificate of theirs";
    return [refuse("E_TRUST_REPLACED", undefined, message, adviceFor(spec, threeRuns))];
  }
  if (own.some(({ obstacles }) => obstacles.length === 0)) return [];
  if (first.obstacles[0]?.kind === "issuer") {
    const message =
      "the members do not trust the CA of the cluster file yet, so they refuse quorate's supplied certificate";
    // For a person's records, the check of the members' CA says all.
    const isIssued = outlook.isClientIssued || observation.own?.person !== undefined;
    return isIssued ? [] : [refuse("E_TRUST_REPLACED", undefined, message, adviceFor(spec, threeRuns))];
  }
  const remedy = byHand`name a certificate that the members accept as \`tls.client\`, and keep it until ${quorate("up")} has changed their settings`;
  return [refuse("E_CUT_OFF", undefined, connectionText(first, "cannot"), adviceFor(spec, remedy))];
};

/** The members' own certificates are no reason to refuse, since a plan may replace them. */
const withOwnObstacles = (connection: NewConnection): NewConnection => ({
  ...connection,
  obstacles: connection.obstacles.filter(({ certificateOf }) => certificateOf === "dialler"),
});
