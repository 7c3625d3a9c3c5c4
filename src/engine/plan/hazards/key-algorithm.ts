/** A change of `tls.algorithm` replaces no key by itself, and the plan says so. */
import { byHand, quorate, withBlank } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { factsAbout } from "../../observe/facts.ts";
import type { HazardCheck } from "../hazards.ts";
import type { Problem } from "../plan.ts";
import { trustSteps } from "../rules/trust.ts";

const renew: Remedy = byHand`the next renewal makes new keys; to have them now, run ${quorate("certs", "renew", "--force")}`;
const request: Remedy = byHand`quorate cannot certify new keys here; request certificates with ${withBlank(quorate("certs", "csr", "--out", "DIR"))}, or remove \`tls.algorithm\``;

export const keyAlgorithmHazards: HazardCheck = ({ spec, observation, facts }): Problem[] => {
  const kept = spec.members.flatMap((member) => {
    const { otherKeys, renewable } = observation.trust[member.name] ?? {};
    if (otherKeys === undefined) return [];
    const isReplaced = trustSteps(spec, member, factsAbout(facts, member)).some(({ kind }) => kind === "install-trust");
    return isReplaced ? [] : [{ name: member.name, otherKeys, renewable }];
  });
  if (spec.tls === undefined || kept.length === 0) return [];
  const names = kept.map(({ name }) => name).join(", ");
  const kinds = [...new Set(kept.map(({ otherKeys }) => otherKeys))].join(" and ");
  const message = `\`tls.algorithm\` is ${spec.tls.algorithm}, but the keys of ${names} are still ${kinds}`;
  const advice = adviceFor(spec, kept.some(({ renewable }) => renewable === false) ? request : renew);
  return [{ code: "E_KEY_ALGORITHM", member: undefined, message, severity: "warn", limits: true, ...advice }];
};
