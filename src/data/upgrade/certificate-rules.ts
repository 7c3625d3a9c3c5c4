/** What a version of etcd rejects in the members' certificates. Most rules come with the Go of its official build. */
import type { X509Certificate } from "node:crypto";
import { weakSignaturesOf } from "../../adapters/pki/certificate-problems.ts";
import { leafIn, readableCertificates } from "../../adapters/pki/leaf-certificate.ts";
import { fingerprintsOf } from "../../adapters/pki/pem.ts";
import { canDial } from "../../base/tls/can-dial.ts";
import { unreadCrlForm } from "../../base/tls/crl-form.ts";
import { clientSide, memberSide } from "../../base/tls/side.ts";
import type { Range } from "../../base/versions/known-hazards.ts";
import { within } from "../../base/versions/versions.ts";
import { addressIn } from "../../cluster-file/any-address.ts";
import type { CertificateFault, MemberTls } from "./member-tls.ts";

type Flaw = Pick<CertificateFault, "reason" | "mend">;

const withGo119: readonly Range[] = [{ from: "3.4.25", below: "3.5.0" }, { from: "3.5.8" }];
const withGo123: readonly Range[] = [{ from: "3.4.36", below: "3.5.0" }, { from: "3.5.19" }];
const withGo124: readonly Range[] = [
  { from: "3.4.38", below: "3.5.0" },
  { from: "3.5.23", below: "3.6.0" },
  { from: "3.6.5" },
];

/**
 * @param now milliseconds since the epoch
 * @param client the PEM text of a certificate that the running members accept
 */
export function certificateFaults(
  members: readonly MemberTls[],
  to: string,
  now: number,
  client?: string,
): CertificateFault[] {
  return members.flatMap((member) => {
    const peers = members.filter((other) => other !== member);
    return Object.entries(member.files).flatMap(([flag, text]) => {
      const isPresented = peers.length > 0 && /^peer-(client-)?cert-file$/.test(flag);
      const [flaw] = [
        ...flawsAtLoad(flag, text, to),
        ...(flag === "trusted-ca-file" ? flawsForClient(member, client, now) : []),
        ...(isPresented ? flawsForPeers(member, flag, peers, to, now) : []),
      ];
      return flaw === undefined ? [] : { member: member.name, flag, path: member.settings[flag] ?? "", ...flaw };
    });
  });
}

function flawsAtLoad(flag: string, text: string, to: string): Flaw[] {
  if (flag.endsWith("crl-file")) {
    const form = unreadCrlForm(text, to);
    const reason = `is in ${form}, so every handshake with a certificate would fail`;
    return form === undefined ? [] : [{ reason, mend: form === "PEM" ? "convert" : "replace" }];
  }
  const certificates = readableCertificates(text);
  const [first] = certificates;
  if (first === undefined) return [{ reason: "has no certificate that can be read", mend: "replace" }];
  const isCa = flag.endsWith("ca-file");
  const flaws: Flaw[] = [];
  if (within(to, withGo123) && certificates.some(({ serialNumber }) => serialNumber.startsWith("-")))
    flaws.push({ reason: "has a negative serial number", mend: isCa ? "replace" : "renew" });
  if (!isCa && within(to, withGo124) && hasShortKey(first))
    flaws.push({ reason: "has an RSA key of less than 1024 bits", mend: "replace" });
  return flaws;
}

const hasShortKey = ({ publicKey }: X509Certificate): boolean =>
  (publicKey.asymmetricKeyDetails?.modulusLength ?? Infinity) < 1024;

/** A running member keeps the CAs of its start, so a file that was replaced since takes effect with the upgrade. */
function flawsForClient({ name, settings, files }: MemberTls, client: string | undefined, now: number): Flaw[] {
  const cas = readableCertificates(files["trusted-ca-file"]);
  const dialler = clientSide("quorate", { certificate: leafIn(client, cas, now) });
  const listener = memberSide(name, "client", settings, { trustedCas: fingerprintsOf(cas) });
  const { obstacles } = canDial({ dialler, listener, host: undefined }, now);
  const reason = "lacks the CA of quorate's client certificate, so clients of that CA are refused after the restart";
  return obstacles.some(({ kind }) => kind === "issuer") ? [{ reason, mend: "trust" }] : [];
}

function flawsForPeers(member: MemberTls, flag: string, peers: readonly MemberTls[], to: string, now: number): Flaw[] {
  const [leaf, ...between] = readableCertificates(member.files[flag]);
  if (leaf === undefined || member.peerUrl === undefined) return [];
  const host = addressIn(member.peerUrl).host;
  const serves = flag === "peer-cert-file";
  const dials = !serves || !member.settings["peer-client-cert-file"];
  const obstacles = peers.flatMap((peer) => {
    const cas = readableCertificates(peer.files["peer-trusted-ca-file"]);
    const trustedCas = cas.length === 0 ? undefined : fingerprintsOf(cas);
    const own = memberSide(member.name, "peer", member.settings, { certificate: leafIn(member.files[flag], cas, now) });
    const other = memberSide(peer.name, "peer", peer.settings, { trustedCas });
    return [
      ...(serves ? canDial({ dialler: other, listener: own, host }, now).obstacles : []),
      ...(dials ? canDial({ dialler: own, listener: other, host: undefined }, now).obstacles : []),
    ];
  });
  return [
    // doctor's findings, which the check has too, name settings that no certificate fits.
    ...obstacles
      .filter(({ certificateOf }) => certificateOf !== undefined)
      .map(({ kind, reason }): Flaw => ({ reason, mend: kind === "expired" ? "renew" : "replace" })),
    ...(within(to, withGo119) ? [leaf, ...between] : []).flatMap((one) =>
      weakSignaturesOf(one).map((name): Flaw => ({
        reason: `is signed with ${name}`,
        mend: one === leaf ? "renew" : "replace",
      })),
    ),
  ];
}
