/** The members and this machine refuse each other's certificates. The members may serve all other clients. */
import { byHand, joined, namesText, onlyIf, otherwise, quorate, withBlank } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { newExport, ownCertificateText, whyInvalid } from "../../observe/own-certificate.ts";
import type { ClusterEvidence } from "../evidence/cluster-evidence.ts";
import { platformOf } from "../site-of.ts";
import { firstWhy, judgeBySight, namesIn, silentMembers, type Sighting, type SilentMember } from "./of-observed.ts";
import { underExpiredCa } from "./tls/expiry.ts";
import { closingAfterHandshake, refusesQuorate, underUnknownCa } from "./tls/own-handshakes.ts";
import { timeText } from "./tls/refusals.ts";

export const importRecords = withBlank(quorate("state", "import", "FILE"));

/** quorate logs in with a copy of a certificate from a member's host. */
export const hasCopiedLogin = (evidence: ClusterEvidence): boolean => platformOf(evidence).certificatesOf !== undefined;

export const clientCertificate = judgeBySight({
  id: "client-certificate",
  texts: ["tls: bad certificate", "tls: certificate required"],
  cause: "the members refuse quorate's client certificate, or it has none: it is revoked, expired, or of another CA",
  remedy: "use one that they accept, such as from a new `quorate state export --for NAME`",
  sight(evidence) {
    const alerting = silentMembers(evidence).filter(refusesQuorate);
    const [closing, strangers] = [closingAfterHandshake(evidence), underUnknownCa(evidence)];
    const affected = [...alerting, ...closing, ...strangers];
    if (affected.length === 0 || underExpiredCa(evidence).length > 0) return [];
    const told =
      (strangers.length > 0 ? ofUnknownCa(evidence, strangers) : ofRecords(evidence, affected)) ??
      (alerting.length > 0 ? ofAlerts(evidence, alerting) : ofClosing(evidence, closing));
    return [{ members: namesIn(affected), evidence: firstWhy(affected), onlyQuorate: true, ...told }];
  },
});

type Told = Pick<Sighting, "what" | "remedies">;

function ofUnknownCa({ login }: ClusterEvidence, affected: readonly SilentMember[]): Told {
  const { own } = login ?? {};
  const whose = own === undefined ? "quorate's client certificate" : ownCertificateText(own);
  return {
    what: `${whose} is of another CA than those of ${namesText(namesIn(affected))}, whose CA this machine does not know`,
    remedies: [
      onlyIf("the CA was changed", own ? newExport(own) : byHand`import the newest records with ${importRecords}`),
      joined("; ", byHand`${quorate("certs")} shows the issuers`),
    ],
  };
}

/** @returns undefined when the records know no reason */
function ofRecords({ login, at }: ClusterEvidence, affected: readonly SilentMember[]): Told | undefined {
  const { own } = login ?? {};
  const isKnown = own !== undefined && (own.revokedAt !== undefined || !own.canRenew);
  const why = isKnown ? whyInvalid(own, at) : undefined;
  if (own === undefined || why === undefined) return undefined;
  return {
    what: `${why}, so etcd on ${namesText(namesIn(affected))} refuses it`,
    remedies: [own.canRenew ? renewHere : newExport(own)],
  };
}

const renewHere = byHand`run ${quorate("certs", "renew")}, which gives this machine a new one`;

/** etcd sends no alert for a serial on its CRL. It does the same to every client while it cannot read that file. */
function ofClosing(evidence: ClusterEvidence, affected: readonly SilentMember[]): Told {
  const { own } = evidence.login ?? {};
  const whose = own === undefined ? "quorate's client certificate" : ownCertificateText(own);
  const anew = own?.person === undefined && own?.canRenew === true ? renewHere : own && newExport(own);
  return {
    what: `etcd on ${namesText(namesIn(affected))} refuses ${whose} after the handshake, as it does when that is revoked`,
    remedies: [
      onlyIf("other clients are served", anew ?? byHand`get a new certificate from its issuer`),
      otherwise(byHand`check that the members can read their CRL, and that any proxy on the way reaches them`),
    ],
  };
}

function ofAlerts(evidence: ClusterEvidence, affected: readonly SilentMember[]): Told {
  const members = namesIn(affected);
  const own = evidence.login?.certificate;
  const hasFile = evidence.access.kind === "cluster-file";
  if (own === undefined || own.notAfter >= evidence.at) {
    const refusal = own || hasFile ? "refuses quorate's client certificate" : "requires a client certificate";
    return { what: `etcd on ${namesText(members)} ${refusal}`, remedies: toBeAccepted(evidence) };
  }
  const whose = hasCopiedLogin(evidence)
    ? "healthcheck-client, with which quorate logs in,"
    : "quorate's own client certificate";
  const remedy: Remedy = hasFile ? { kind: "renew-certificates", members } : byHand`get a new one from its issuer`;
  return { what: `${whose} expired on ${timeText(own.notAfter)}`, remedies: [remedy] };
}

function toBeAccepted(evidence: ClusterEvidence): Remedy[] {
  if (evidence.access.kind !== "cluster-file")
    return [byHand`name a client certificate of a CA that the members trust, with --cert and --key`];
  if (hasCopiedLogin(evidence))
    return [
      byHand`see the issuers with ${quorate("certs")}`,
      onlyIf(
        "the nodes have a new CA",
        byHand`run ${quorate("certs", "renew")}, which also copies the nodes' client certificate to this machine again`,
      ),
    ];
  const { own } = evidence.login ?? {};
  const importing = byHand`import the cluster's state file with ${importRecords}`;
  return [
    onlyIf("the CA was rotated from another machine", own?.person === undefined ? importing : newExport(own)),
    joined("; ", byHand`${quorate("certs")} shows the issuers`),
  ];
}
