/** A certificate, key or CRL that quorate has installed is gone from its host, or cannot be used. */
import { byHand, namesText, quorate } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { hasLostData } from "../ending/data-missing.ts";
import { absence, effectIn, givenMembers, installedOf, isSilent } from "../of-observed.ts";

const consequences = [...absence, "file-missing", "unusable-certificate", "certificate-refused", "wrong-scheme"];

export const tlsFileUnusable: Judge = {
  id: "tls-file-unusable",
  texts: ["tls: internal error"],
  cause: "a certificate, key or CRL that quorate has installed is missing, empty or damaged",
  remedy: "`quorate up` installs it again",
  judge: (evidence) => givenMembers(evidence).flatMap((member) => findingAbout(evidence, member)),
};

function findingAbout(evidence: ClusterEvidence, member: MemberEvidence): Found[] {
  const { tlsFaults = [], isStopped, lacksLog } = installedOf(member) ?? {};
  // The repair of the data installs the certificates as well, and `up` is refused before it.
  if (tlsFaults.length === 0 || hasLostData(member) || lacksLog === true) return [];
  const members = [member.name];
  const found: Omit<Found, "symptom" | "impact"> = {
    members,
    what: `on ${member.name}, ${namesText(tlsFaults.map(({ path, fault }) => `${path} is ${fault}`))}`,
    certainty: "certain",
    evidence: isSilent(member) ? [member.api.why] : [],
    remedies: [
      isStopped === true ? { kind: "start", members } : byHand`run ${quorate("up")}, which installs what is needed`,
    ],
    restoreIsUseless: true,
  };
  if (isSilent(member))
    return [{ ...found, ...effectIn(evidence), explains: consequences.map((id) => ({ id, members })) }];
  // Open connections last, and etcd reads its CAs only at its start.
  const symptom = `${member.name} serves, but may fail at a new connection or at its next start`;
  return [{ ...found, symptom, impact: "risk", breaksRestart: true }];
}
