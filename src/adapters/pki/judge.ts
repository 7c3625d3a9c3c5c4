/** Checks of a member's certificates. Synchronous and fast, since every observation of every host runs them. */
import type { X509Certificate } from "node:crypto";
import { count } from "../../base/errors/count.ts";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { CertificateCheck } from "./authority.ts";
import { chainTo } from "./chain.ts";
import { certificatesIn, commonNameOf, fingerprintsOf, validityOf } from "./pem.ts";
import { usagesOf, type Usage } from "../../base/tls/certificate.ts";
import { daysLeft, issuedAt, shareLeft, wholeSecond, type Validity } from "./validity.ts";
import { isValidFor } from "../../cluster-file/certificate-names.ts";

/** What a certificate must have. */
export interface Requirement {
  /** Name of the certificate, such as "server" or "peer"; the prefix of every reason. */
  readonly what: string;
  readonly names: readonly string[];
  readonly usages: readonly Usage[];
  /** undefined: any CN is accepted. */
  readonly commonName: string | undefined;
}

export interface Measure {
  readonly trusted: readonly X509Certificate[];
  readonly now: number;
  /** Renewal is due when less than this share of the lifetime is left, 0–1. */
  readonly renewAt: number;
  /** Milliseconds since the epoch, rounded down to a second. Certificates issued earlier are due for renewal. */
  readonly renewBefore?: number | undefined;
  /** Serials of revoked certificates. */
  readonly revoked?: ReadonlySet<string>;
}

/** The result of checking one certificate or the CA file. */
interface Finding {
  wrong: string[];
  due: string[];
  notAfter: Date[];
  /** Whether another CA is in the file, or issued the certificate. */
  foreign: boolean;
  /** Whether a new certificate for the same key would not be enough. */
  broken: boolean;
  /** CAs in the CA file, or the trusted CA that the certificate chains up to. */
  cas: X509Certificate[];
}

/** A peer certificate that is of a CA of its own, with the file of that CA. */
export interface PeerPart {
  readonly need: Requirement;
  readonly pem: string;
  readonly caPem: string;
  readonly trusted: readonly X509Certificate[];
}

/**
 * Check the certificates of a set and combine the results. Each certificate is a PEM text with its leaf first.
 * @param peer its CA is not among the CAs of the result, since it takes no part in a rotation
 */
export function verdictOn(
  pair: ReadonlyMap<Requirement, string>,
  caPem: string,
  measure: Measure,
  peer?: PeerPart,
): CertificateCheck {
  const ca = judgeCa("ca", caPem, measure);
  const leaves = [...pair].map(([need, pem]) => judgeLeaf(need, pem, measure));
  const ofPeers = peer && judgePeer(peer, measure);
  const findings = [ca, ...leaves, ...(ofPeers ?? [])];
  const wrong = findings.flatMap((finding) => finding.wrong);
  const due = findings.flatMap((finding) => finding.due);
  const ends = findings.flatMap((finding) => finding.notAfter).map((date) => date.getTime());
  return {
    state: findings.some(({ broken }) => broken)
      ? "wrong"
      : wrong.length > 0
        ? "outdated"
        : due.length > 0
          ? "renewal-due"
          : "ok",
    reasons: [...wrong, ...due],
    trustedCas: fingerprintsOf(ca.cas),
    issuers: fingerprintsOf(leaves.flatMap(({ cas }) => cas)),
    foreignCa: findings.some((finding) => finding.foreign),
    ...(ofPeers !== undefined && ofPeers[0].wrong.length > 0 && { hasWrongPeerCa: true }),
    ...(ca.cas.length > 0 && ca.cas.every((one) => hasExpired(one, measure.now)) && { caExpired: true }),
    notAfter: ends.length === 0 ? undefined : new Date(Math.min(...ends)).toISOString(),
  };
}

function judgePeer({ need, pem, caPem, trusted }: PeerPart, usual: Measure): [ca: Finding, leaf: Finding] {
  const measure = { ...usual, trusted };
  return [judgeCa("peer-ca", caPem, measure), judgeLeaf(need, pem, measure)];
}

/** Check the CA file. An unknown CA would give others access. During a CA rotation, a host may lack some CAs. */
function judgeCa(what: string, pem: string, { trusted, now }: Measure): Finding {
  const finding = empty();
  const shown = readable(pem, what, finding);
  finding.cas.push(...shown);
  if (!trusted.some((ca) => contains(shown, ca))) {
    finding.broken = true;
    finding.wrong.push(
      ...trusted.map((ca) => `${what}: ${commonNameOf(ca)}, which this cluster trusts, is not in the file`),
    );
  }
  for (const ca of shown) {
    finding.notAfter.push(validityOf(ca).notAfter);
    if (!contains(trusted, ca)) {
      finding.foreign = finding.broken = true;
      finding.wrong.push(`${what}: the file contains ${commonNameOf(ca)}, which is not a CA of this cluster`);
    } else finding.wrong.push(...dateFaults(ca, now).map(({ reason }) => `${what}: ${reason}`));
  }
  return finding;
}

/** Check one leaf certificate. */
function judgeLeaf(need: Requirement, pem: string, measure: Measure): Finding {
  const { trusted, now } = measure;
  const finding = empty();
  const [leaf, ...between] = readable(pem, need.what, finding);
  if (leaf === undefined) return finding;
  const { notAfter, notBefore } = validityOf(leaf);
  finding.notAfter.push(notAfter);
  const report = (reason: string): number => finding.wrong.push(`${need.what}: ${reason}`);
  const anchor = chainTo(trusted, leaf, between)?.at(-1);
  if (anchor !== undefined) finding.cas.push(anchor);
  else {
    finding.foreign = finding.broken = true;
    report(`does not chain up to the cluster's CA; its issuer is ${issuerOf(leaf)}`);
  }
  if (need.commonName !== undefined && commonNameOf(leaf) !== need.commonName) {
    finding.broken = true; // its owner is unknown
    report(`its CN is ${commonNameOf(leaf)} instead of ${need.commonName}`);
  }
  if (measure.revoked?.has(leaf.serialNumber) === true) {
    finding.broken = true; // its key must not be used any longer
    report("is revoked");
  }
  purposeFaults(leaf, need, now).forEach(({ reason }) => report(reason));
  if (dateFaults(leaf, now).length === 0 && isDue({ notBefore, notAfter }, measure))
    finding.due.push(`${need.what}: ${count(daysLeft(notAfter, now), "day")} left, until ${notAfter.toISOString()}`);
  return finding;
}

/** Upper limit for `renewAt`. A new one-day certificate has just over this share left, since it is back-dated. */
const longestShare = 0.99;

const isDue = (validity: Validity, { now, renewAt, renewBefore }: Measure): boolean =>
  shareLeft(validity, now) < Math.min(renewAt, longestShare) ||
  (renewBefore !== undefined && issuedAt(validity) < wholeSecond(renewBefore).getTime());

/** A fault of a certificate, whether quorate issued the certificate or not. */
export interface Fault {
  readonly code: ErrorCode;
  /** For example "lacks the extended key usage clientAuth". */
  readonly reason: string;
  readonly found?: string;
  readonly remedies?: readonly Remedy[];
}

/** Why a leaf certificate cannot serve its purpose at this instant; empty when it can. */
export const purposeFaults = (
  leaf: X509Certificate,
  { usages, names }: Pick<Requirement, "usages" | "names">,
  now: number,
): Fault[] => [
  ...missingUsages(leaf, usages).map((usage): Fault => ({
    code: "E_CERT_USAGE",
    reason: `lacks the extended key usage ${usage}`,
  })),
  ...missingNames(leaf, names).map((name): Fault => ({
    code: "E_CERT_NAMES",
    reason: `does not cover ${name} (${leaf.subjectAltName ?? "no names"})`,
  })),
  ...dateFaults(leaf, now),
];

const missingUsages = (certificate: X509Certificate, usages: readonly Usage[]): Usage[] =>
  usages.filter((usage) => !usagesOf(certificate).includes(usage));

/** The required IP addresses and host names that a certificate does not cover. The CN is ignored, as in Go. */
export function missingNames(certificate: X509Certificate, names: readonly string[]): string[] {
  return names.filter((name) => !isValidFor(certificate, name));
}

/** Why a certificate is not valid at this instant; empty when it is. */
export function dateFaults(certificate: X509Certificate, now: number): Fault[] {
  const { notBefore, notAfter } = validityOf(certificate);
  const found = `this machine's clock says ${new Date(now).toISOString()}`;
  if (now > notAfter.getTime())
    return [{ code: "E_CERT_EXPIRED", reason: `expired on ${notAfter.toISOString()}`, found }];
  if (now < notBefore.getTime())
    return [{ code: "E_CERT_NOT_YET_VALID", reason: `is not valid before ${notBefore.toISOString()}`, found }];
  return [];
}

const hasExpired = (certificate: X509Certificate, now: number): boolean =>
  validityOf(certificate).notAfter.getTime() < now;

const empty = (): Finding => ({ wrong: [], due: [], notAfter: [], foreign: false, broken: false, cas: [] });

const contains = (list: readonly X509Certificate[], one: X509Certificate): boolean =>
  list.some((other) => other.fingerprint256 === one.fingerprint256);

const issuerOf = (leaf: X509Certificate): string => leaf.issuer.trim().split("\n").at(-1) ?? "";

function readable(pem: string, what: string, finding: Finding): X509Certificate[] {
  try {
    return certificatesIn(pem, what);
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    finding.broken = true;
    finding.wrong.push(error.message);
    return [];
  }
}
