/** The certificates that are in use, and those beside them, each with its CA and its state. Pure. */
import type { X509Certificate } from "node:crypto";
import type { PemFile } from "../../../adapters/host/host.ts";
import { chainTo } from "../../../adapters/pki/chain.ts";
import { readableCertificates } from "../../../adapters/pki/leaf-certificate.ts";
import { validityOf } from "../../../adapters/pki/pem.ts";
import { issuedAt, shareLeft } from "../../../adapters/pki/validity.ts";
import { isListed } from "../../../base/tls/can-dial.ts";
import type { Port } from "../../../base/tls/side.ts";
import type { CertificateState, ClientUse, LeafUse } from "./report.ts";
import type { HostSurvey } from "./survey.ts";
import { isIssuedBy } from "../../../base/tls/issuer.ts";

/** One file, whatever links lead to it. */
export interface Leaf {
  readonly host: HostSurvey;
  readonly file: PemFile;
  /** Empty for one that only lies beside those in use. */
  readonly uses: readonly LeafUse[];
  readonly certificate: X509Certificate;
  /** From its issuer up to a trusted CA; empty when there is no such chain. */
  readonly issuers: readonly X509Certificate[];
  readonly state: CertificateState;
}

/** In the name of a file that was kept, before the fingerprint of its certificate. */
export const keptMark = ".before-quorate-";

export const dayMs = 86_400_000;

const dueBelow = 1 / 3;

export const fileAt = ({ files }: HostSurvey, path: string | undefined): PemFile | undefined =>
  files.find((file) => file.path === path);

export const certificatesOf = (file: PemFile | undefined): X509Certificate[] =>
  readableCertificates(file?.certificates);

/** Milliseconds since the epoch. */
export const endOf = (certificate: X509Certificate): number => validityOf(certificate).notAfter.getTime();

export const placeOf = ({ host, file }: Leaf): string => `${host.name}:${file.real}`;

export const isOfClient = (use: LeafUse): use is ClientUse => use === "api-server" || use === "flannel";

/** Those that are in use. */
export const leavesOn = (hosts: readonly HostSurvey[], now: number): Leaf[] =>
  leavesIn(hosts, (host) => host.leaves.flatMap(({ path }) => fileAt(host, path) ?? []), now);

/** The first certificate of each other file that was read, except for the files that a renewal has kept. */
export function unusedLeavesOn(hosts: readonly HostSurvey[], now: number): Leaf[] {
  function unusedFiles(host: HostSurvey): PemFile[] {
    const used = [...host.leaves, ...(host.selfMade ?? [])].map(({ path }) => fileAt(host, path)?.real);
    return host.files.filter(({ real }) => !used.includes(real) && !real.includes(keptMark));
  }
  return leavesIn(hosts, unusedFiles, now);
}

function leavesIn(hosts: readonly HostSurvey[], filesOn: (host: HostSurvey) => PemFile[], now: number): Leaf[] {
  const ofUnused = casFor("server", hosts);
  const revoked = hosts.flatMap(({ crls }) => crls.flatMap(({ serials = [] }) => serials));
  return hosts.flatMap((host) =>
    distinctFiles(filesOn(host)).flatMap((file): Leaf[] => {
      const [certificate, ...between] = certificatesOf(file);
      if (certificate === undefined) return [];
      const named = host.leaves.filter(({ path }) => fileAt(host, path)?.real === file.real);
      const uses = [...new Set(named.map(({ use }) => use))];
      const cas = uses.length === 0 ? ofUnused : uses.flatMap((use) => casFor(use, hosts));
      const issuers = issuersOf(certificate, between, cas);
      return [{ host, file, uses, certificate, issuers, state: stateOf(certificate, issuers, revoked, now) }];
    }),
  );
}

export const distinctFiles = (files: readonly PemFile[]): PemFile[] => [
  ...new Map(files.map((file) => [file.real, file])).values(),
];

function casFor(use: LeafUse, hosts: readonly HostSurvey[]): X509Certificate[] {
  const trustedAt = (port: Port): X509Certificate[] =>
    hosts.flatMap((host) => certificatesOf(fileAt(host, host.trusted[port])));
  const port = use === "peer" || use === "peer-client" ? "peer" : "client";
  // Members that verify nobody at a port name no CA for it.
  if (hosts.every(({ trusted }) => trusted[port] === undefined)) {
    const ofMembers = hosts.flatMap(({ found, files }) => (found === undefined ? [] : files));
    return ofMembers.flatMap(certificatesOf).filter(({ ca }) => ca);
  }
  // Only clients verify a server's certificate, so its CA need not be the one for clients.
  return use === "server" ? [...trustedAt("client"), ...trustedAt("peer")] : trustedAt(port);
}

function issuersOf(
  leaf: X509Certificate,
  between: readonly X509Certificate[],
  cas: readonly X509Certificate[],
): X509Certificate[] {
  // A CA that was prolonged may be there twice.
  const latestFirst = cas.toSorted((a, b) => endOf(b) - endOf(a));
  const direct = latestFirst.find((ca) => isIssuedBy(leaf, ca));
  return direct === undefined ? (chainTo(latestFirst, leaf, between)?.slice(1) ?? []) : [direct];
}

function stateOf(
  certificate: X509Certificate,
  issuers: readonly X509Certificate[],
  revoked: readonly string[],
  now: number,
): CertificateState {
  if (certificate.ca || issuers[0]?.raw.equals(certificate.raw) === true) return "is-ca";
  if (issuers.length === 0) return "other-ca";
  if (isListed({ serial: certificate.serialNumber }, revoked)) return "revoked";
  return issuers.some((ca) => endOf(ca) < now) ? "ca-expired" : stateByDates(certificate, now);
}

export function stateByDates(certificate: X509Certificate, now: number): CertificateState {
  const validity = validityOf(certificate);
  if (endOf(certificate) < now) return "expired";
  if (now < validity.notBefore.getTime()) return "not-yet-valid";
  return shareLeft(validity, now) < dueBelow ? "due" : "valid";
}

/** The certificates that earlier renewals have replaced in its file. */
export const predecessorsOf = ({ host, file }: Leaf): X509Certificate[] =>
  host.files.filter(({ real }) => real.startsWith(file.real + keptMark)).flatMap((one) => certificatesOf(one)[0] ?? []);

const contentOf = ({ subject, issuer, subjectAltName, keyUsage, publicKey }: X509Certificate): string =>
  JSON.stringify([subject, issuer, subjectAltName, keyUsage, publicKey.export({ type: "spki", format: "pem" })]);

export const areSame = (one: Leaf, other: Leaf): boolean => one.certificate.raw.equals(other.certificate.raw);

/** Whether an earlier renewal has made `later` of the certificate that `earlier` still has. */
export const succeeds = (later: Leaf, { certificate }: Leaf): boolean =>
  later.certificate.subject === certificate.subject &&
  contentOf(later.certificate) === contentOf(certificate) &&
  predecessorsOf(later).some(({ raw }) => raw.equals(certificate.raw));

/** @returns the one of `originals` that has the certificate of this leaf, or had it before a renewal */
export const originalOf = (leaf: Leaf, originals: readonly Leaf[]): Leaf | undefined =>
  originals.find((one) => areSame(one, leaf)) ?? originals.find((one) => succeeds(one, leaf));

/** When quorate has renewed its file, if that was within a day. Milliseconds since the epoch. */
export function recentRenewalOf(leaf: Leaf, now: number): number | undefined {
  const renewedAt = issuedAt(validityOf(leaf.certificate));
  return now - renewedAt < dayMs && predecessorsOf(leaf).length > 0 ? renewedAt : undefined;
}
