/** A bundle of an earlier release lacks the evidence for some judges, and has their results in its verdict. Pure. */
import { byHand } from "../../base/errors/advice.ts";
import type { Cause } from "../observe/verdict.ts";
import type { ClusterEvidence } from "./evidence/cluster-evidence.ts";
import type { Finding, Judge } from "./finding.ts";
import { asFound } from "./judges/of-observed.ts";
import { isOutage } from "./rank.ts";

export function withSavedCauses(evidence: ClusterEvidence, judged: Finding[], judges: readonly Judge[]): Finding[] {
  const saved = evidence.login === undefined ? (evidence.verdict?.causes ?? []) : [];
  const findings = saved.some(({ id }) => id === "ca-expired") ? judged.flatMap(underExpiredCa) : judged;
  const carried = saved
    .filter((cause) => !isFoundAgain(cause, findings))
    .map(({ id, members, what, evidence: signs, next, onlyQuorate }): Finding => {
      const sighting = {
        members,
        what,
        evidence: signs,
        remedies: [byHand`${next}`],
        ...(onlyQuorate && { onlyQuorate }),
      };
      const found = asFound(judges.find((judge) => judge.id === id) ?? {}, sighting, evidence);
      return { id, ...found, next, steps: [{ text: next, commands: [] }], commands: [] };
    });
  return [...findings, ...carried];
}

/** Logs do not tell an expired CA from an expired certificate, and such a bundle may not have the CA. */
function underExpiredCa(finding: Finding): Finding[] {
  if (finding.id === "ca-expired") return [{ ...finding, certainty: "certain", test: undefined }];
  return finding.id === "certificate-expired" && finding.certainty === "possible" ? [] : [finding];
}

function isFoundAgain({ id, members }: Cause, findings: readonly Finding[]): boolean {
  // Those releases named this cause without asking why the packets do not arrive.
  const isGeneral = id === "peer-unreachable";
  const better = findings.filter((one) => one.isPast !== true && (one.id === id || (isGeneral && isOutage(one))));
  return members.every((name) => better.some((one) => one.members.includes(name)));
}
