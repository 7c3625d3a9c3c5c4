/** What a version of etcd rejects in the members' certificates. Most rules come with the Go of its official build. */
import type { X509Certificate } from "node:crypto";
import { weakSignaturesOf } from "../../adapters/pki/certificate-problems.js";
import { chainTo } from "../../adapters/pki/chain.js";
import { dateFaults, purposeFaults } from "../../adapters/pki/judge.js";
import { certificatesIn } from "../../adapters/pki/pem.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { Range } from "../../base/versions/known-hazards.js";
import { within } from "../../base/versions/versions.js";
import { addressIn } from "../../cluster-file/any-address.js";
import type { CertificateFault, MemberTls } from "./member-tls.js";

type Flaw = Pick<CertificateFault, "reason" | "mend">;

const withGo119: readonly Range[] = [{ from: "3.4.25", below: "3.5.0" }, { from: "3.5.8" }];
const withGo123: readonly Range[] = [{ from: "3.4.36", below: "3.5.0" }, { from: "3.5.19" }];
const withGo124: readonly Range[] = [
  { from: "3.4.38", below: "3.5.0" },
  { from: "3.5.23", below: "3.6.0" },
  { from: "3.6.5" },
];
const withOnlyDerLists: readonly Range[] = [{ from: "3.6.0" }];

/** @param now milliseconds since the epoch */
export function certificateFaults(members: readonly MemberTls[], to: string, now: number): CertificateFault[] {
  return members.flatMap((member) => {
    const peers = members.filter((other) => other !== member);
    return Object.entries(member.files).flatMap(([flag, text]) => {
      const isPresented = peers.length > 0 && /^peer-(client-)?cert-file$/.test(flag);
      const [flaw] = [
        ...flawsAtLoad(flag, text, to),
        ...(isPresented ? flawsForPeers(member, flag, peers, to, now) : []),
      ];
      return flaw === undefined ? [] : { member: member.name, flag, path: member.settings[flag] ?? "", ...flaw };
    });
  });
}

function certificatesOf(text: string | undefined): X509Certificate[] {
  try {
    return certificatesIn(text ?? "", "");
  } catch (error) {
    if (error instanceof QuorateError) return [];
    throw error;
  }
}

function flawsAtLoad(flag: string, text: string, to: string): Flaw[] {
  if (flag.endsWith("crl-file")) {
    const isRefused = text.includes("-----BEGIN") && within(to, withOnlyDerLists);
    return isRefused
      ? [{ reason: "is in PEM, so every handshake with a certificate would fail", mend: "convert" }]
      : [];
  }
  const certificates = certificatesOf(text);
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

function flawsForPeers(member: MemberTls, flag: string, peers: readonly MemberTls[], to: string, now: number): Flaw[] {
  const [leaf, ...between] = certificatesOf(member.files[flag]);
  if (leaf === undefined || member.peerUrl === undefined) return [];
  const serves = flag === "peer-cert-file";
  const dials = !serves || !member.settings["peer-client-cert-file"];
  // Only a listener with a CA asks for the certificate of the peer that dials it.
  const verifiers = peers.filter(({ files }) => "peer-trusted-ca-file" in files);
  const usages = [
    ...(serves ? (["serverAuth"] as const) : []),
    ...(dials && verifiers.length > 0 ? (["clientAuth"] as const) : []),
  ];
  const names = serves ? [addressIn(member.peerUrl).host] : [];
  return [
    ...purposeFaults(leaf, { usages, names }, now).map(({ code, reason }): Flaw => ({
      reason,
      mend: code === "E_CERT_EXPIRED" ? "renew" : "replace",
    })),
    ...(within(to, withGo119) ? [leaf, ...between] : []).flatMap((one) =>
      weakSignaturesOf(one).map((name): Flaw => ({
        reason: `is signed with ${name}`,
        mend: one === leaf ? "renew" : "replace",
      })),
    ),
    ...verifiers.flatMap((peer) => flawsOfChain(leaf, between, peer, now)),
  ];
}

function flawsOfChain(
  leaf: X509Certificate,
  between: readonly X509Certificate[],
  peer: MemberTls,
  now: number,
): Flaw[] {
  const trusted = certificatesOf(peer.files["peer-trusted-ca-file"]);
  const isCurrent = (one: X509Certificate): boolean => dateFaults(one, now).length === 0;
  // Go also takes a certificate that is itself trusted, and a root of X.509 version 1, which cannot say that it is a CA.
  const vouches = (ca: X509Certificate): boolean =>
    ca.raw.equals(leaf.raw) || (leaf.checkIssued(ca) && leaf.verify(ca.publicKey));
  const leadsTo = (cas: readonly X509Certificate[], links: readonly X509Certificate[]): boolean =>
    cas.some(vouches) || chainTo(cas, leaf, links) !== undefined;
  if (trusted.length === 0 || leadsTo(trusted.filter(isCurrent), between.filter(isCurrent))) return [];
  const reason = leadsTo(trusted, between)
    ? "was issued by a CA that is not valid now"
    : `was issued by no CA in the file that ${peer.name} reads at its start`;
  return [{ reason, mend: "replace" }];
}
