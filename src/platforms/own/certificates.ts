/** The repairs of certificates, which depend on who issues them. */
import { byHand, onlyIf, otherwise, quorate } from "../../base/errors/advice.ts";
import type { Remedy, RemedyOf } from "../../base/errors/remedy.ts";
import type { Site } from "../site.ts";
import { say } from "../words.ts";

type OfCertificates = RemedyOf<"renew-certificates" | "add-certificate-address" | "replace-ca">;

export function certificateWay(remedy: OfCertificates, site: Site): Remedy[] {
  const { issuer } = site;
  const [issued, supplied] = bothWays(remedy, site);
  const ofCa = remedy.kind === "replace-ca";
  if (issuer === undefined)
    return [
      onlyIf(ofCa ? "quorate has created the CA" : "quorate issues the certificates", issued),
      otherwise(supplied),
    ];
  return [(ofCa ? issuer.hasOwnCa : issuer.canIssue) ? issued : supplied];
}

/** The way where quorate issues what is needed, and the way where the operator supplies it. */
function bothWays(remedy: OfCertificates, { isRestoring }: Site): readonly [Remedy, Remedy] {
  if (remedy.kind === "replace-ca")
    return [
      byHand`run ${quorate("certs", "rotate-ca")}`,
      byHand`get a new CA from its issuer, name it under \`tls.ca\`, and run ${quorate("up")}; or let quorate create one with ${quorate("certs", "rotate-ca", "--replace-supplied")}`,
    ];
  if (remedy.kind === "renew-certificates")
    return [
      byHand`run ${quorate("certs", "renew")}`,
      byHand`get new ones from their issuer, name them under \`tls\`, and run ${quorate("up")}`,
    ];
  const address = remedy.address ?? "that address";
  // `up` refuses until the restore has finished.
  const install = quorate(isRestoring === true ? "restore" : "up");
  return [
    say`add ${address} to \`tls.sans\` and run ${install}`,
    say`supply a peer certificate that also names ${address}`,
  ];
}
