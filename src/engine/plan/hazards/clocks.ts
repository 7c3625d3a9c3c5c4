/** A plan that signs something needs a clock that agrees with those of the hosts. */
import { clockFault, commonClockFault, commonSkew, unsignedText } from "../../../base/tls/clock-skew.ts";
import { skewsIn } from "../../observe/host-skews.ts";
import { servingIn } from "../../observe/observation.ts";
import type { Step } from "../../steps/kinds.ts";
import { signerFor } from "../connections/missing-keys.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";

/** No single host can hold up a CRL, since etcd reads none of its dates. */
export function signingClockHazards(context: HazardContext, { stages }: Plan): Problem[] {
  const { spec, observation, facts } = context;
  // A new cluster is refused for a much smaller difference.
  if (facts.formed === "no") return [];
  const signing = stages.flatMap(({ steps }) => steps).filter((step) => signs(step, context));
  if (signing.length === 0) return [];
  const skews = skewsIn(spec, observation.hosts);
  const fault = signing.every(({ kind }) => kind === "put-list") ? commonClockFault(skews) : clockFault(skews);
  return fault === undefined ? [] : [refuse("E_CLOCK_SKEW", undefined, unsignedText(fault))];
}

function signs(step: Step, context: HazardContext): boolean {
  const { outlook } = context;
  if (step.kind === "update-client" || step.kind === "restart-client") return step.user !== undefined;
  // The login to such a cluster has been signed on this machine.
  if (step.kind === "prepare-node") return true;
  if (step.kind === "prove-trust" || step.kind === "adopt-ca") return outlook?.canSign.desired === true;
  return outlook !== undefined && signerFor(step, { ...context, outlook }) !== undefined;
}

/** For a goal that has no other check of the clocks. */
export const dueClockHazards: HazardCheck = ({ spec, observation }) => {
  const fault = commonClockFault(skewsIn(spec, observation.hosts));
  const message = `${fault}, which decide what is due`;
  return fault === undefined ? [] : [{ code: "E_CLOCK_SKEW", member: undefined, message, severity: "warn" }];
};

/** Members look as if they were down when only this machine takes their certificates for expired. */
export const falseExpiryHazards: HazardCheck = ({ spec, observation: { at, hosts, trust, etcd } }) => {
  const skews = skewsIn(spec, hosts);
  const ends = Object.values(trust).map(({ notAfter = "" }) => Date.parse(notAfter));
  if (servingIn(etcd).length > 0 || !ends.some((end) => end < at && end > at + commonSkew(skews))) return [];
  const message = `${commonClockFault(skews)}, and only by that clock have the members' certificates expired`;
  return [refuse("E_CLOCK_SKEW", undefined, message)];
};
