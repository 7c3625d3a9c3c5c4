/**
 * The rule of new connections: whether one side can open a TLS connection to another, as etcd decides it (its package
 * client/pkg/transport). An open connection proves nothing about the next one, since etcd reads its certificates and
 * its CRL at each handshake. The planner, the upgrade check and doctor all ask this rule.
 */
import type { LeafCertificate, Usage } from "./certificate.ts";
import { covers } from "./names.ts";
import type { AllowedNames, Side } from "./side.ts";
import { fitsKey } from "./suites.ts";

export interface Dial {
  readonly dialler: Side;
  readonly listener: Side;
  /** The host in the URL that is dialled; undefined when it is unknown. */
  readonly host: string | undefined;
}

export interface Obstacle {
  readonly kind:
    | "settings"
    | "version"
    | "suite"
    | "crl"
    | "key-type"
    | "expired"
    | "not-yet-valid"
    | "usage"
    | "address"
    | "issuer"
    | "allowed-name"
    | "revoked";
  /** The side whose certificate fails; absent when no other certificate would help. */
  readonly certificateOf?: "dialler" | "listener";
  /** A clause. With `certificateOf`, it lacks its subject, such as "is revoked". */
  readonly reason: string;
}

export interface DialVerdict {
  /** unknown: nothing that is known speaks against it. */
  readonly answer: "yes" | "no" | "unknown";
  readonly obstacles: readonly Obstacle[];
}

type Result = Obstacle | "passed" | "unknown";

/** @param now milliseconds since the epoch */
export function canDial(dial: Dial, now: number): DialVerdict {
  const { dialler, listener } = dial;
  const ofListener = [checkAddress(dial), ...checkCertificate(listener.certificate, "serverAuth", dialler, now)];
  const results = [checkProtocol(dial), ...ofListener.map((result) => about("listener", result))];
  if (listener.verifiesDiallers) {
    const ofDialler = checkCertificate(dialler.certificate, "clientAuth", listener, now);
    results.push(...ofDialler.map((result) => about("dialler", result)), checkRevocation(dial));
  }
  const obstacles = results.filter((result) => typeof result === "object");
  if (obstacles.length > 0) return { answer: "no", obstacles };
  return { answer: results.includes("unknown") ? "unknown" : "yes", obstacles };
}

/** The obstacle as a whole clause. */
export const obstacleText = (dial: Dial, { certificateOf, reason }: Obstacle): string =>
  certificateOf === undefined ? reason : `the certificate of ${dial[certificateOf].name} ${reason}`;

const about = (certificateOf: "dialler" | "listener", result: Result): Result =>
  typeof result === "object" ? { ...result, certificateOf } : result;

function checkProtocol({ dialler, listener }: Dial): Result {
  const conflict = listener.conflict ?? dialler.conflict;
  if (conflict !== undefined) return { kind: "settings", reason: `etcd rejects its settings, since ${conflict}` };
  const version = listener.versions.findLast((one) => dialler.versions.includes(one));
  if (version === "TLS1.3") return "passed";
  if (version === undefined) {
    const reason = `${dialler.name} allows only ${dialler.versions[0]}, and ${listener.name} only ${listener.versions[0]}`;
    return { kind: "version", reason };
  }
  const shared = listener.suites.filter((suite) => dialler.suites.includes(suite));
  if (shared.length === 0)
    return { kind: "suite", reason: `${dialler.name} and ${listener.name} share no cipher suite for TLS 1.2` };
  const keyType = listener.certificate?.keyType;
  if (keyType === undefined) return "unknown";
  if (shared.some((suite) => fitsKey(suite, keyType))) return "passed";
  const reason = `has an ${keyType} key, and cipher-suites leaves no suite for such a key under TLS 1.2`;
  return { kind: "key-type", certificateOf: "listener", reason };
}

function checkAddress({ listener: { certificate }, host }: Dial): Result {
  if (certificate === undefined || host === undefined) return "unknown";
  if (covers(certificate.names, host)) return "passed";
  return { kind: "address", reason: `does not cover ${host} (${certificate.names.join(", ") || "no names"})` };
}

/** A member applies its allowed names to the peers that it dials too. */
function checkCertificate(leaf: LeafCertificate | undefined, usage: Usage, verifier: Side, now: number): Result[] {
  if (leaf === undefined) return ["unknown"];
  return [
    checkUsage(leaf, usage),
    checkDates(leaf, now),
    checkIssuer(leaf, verifier),
    ...verifier.allowed.map((allowed) => checkAllowed(leaf, allowed, verifier)),
  ];
}

function checkUsage({ usages }: LeafCertificate, usage: Usage): Result {
  if (usages === undefined) return "unknown";
  return usages.includes(usage) ? "passed" : { kind: "usage", reason: `lacks the extended key usage ${usage}` };
}

function checkDates({ notBefore = -Infinity, notAfter = Infinity }: LeafCertificate, now: number): Result {
  if (now > notAfter) return { kind: "expired", reason: `expired on ${new Date(notAfter).toISOString()}` };
  if (now < notBefore)
    return { kind: "not-yet-valid", reason: `is not valid before ${new Date(notBefore).toISOString()}` };
  return "passed";
}

function checkIssuer({ issuers, lapsedIssuers = [] }: LeafCertificate, { name, trustedCas }: Side): Result {
  if (issuers === undefined || trustedCas === undefined) return "unknown";
  if (issuers.some((ca) => trustedCas.includes(ca))) return "passed";
  const reason = lapsedIssuers.some((ca) => trustedCas.includes(ca))
    ? "was issued by a CA that is not valid now"
    : `was issued by no CA in the file that ${name} reads at its start`;
  return { kind: "issuer", reason };
}

function checkAllowed(leaf: LeafCertificate, { flag, field, names }: AllowedNames, verifier: Side): Result {
  const matches = (name: string): boolean => (field === "names" ? covers(leaf.names, name) : leaf.commonName === name);
  // Before 3.5.15, a comma is a part of the one name.
  if ([...names, names.join(",")].some(matches)) return "passed";
  const wanted = names.join(" or ");
  const reason =
    field === "names"
      ? `does not cover ${wanted}, which ${verifier.name} demands (${flag})`
      : `has the common name "${leaf.commonName}", and ${verifier.name} accepts only ${wanted} (${flag})`;
  return { kind: "allowed-name", reason };
}

/** etcd compares only the serial, and only that of the side that dials. */
function checkRevocation({ dialler: { certificate }, listener: { crl, name } }: Dial): Result {
  if (crl === undefined) return "unknown";
  if ("unusable" in crl)
    return { kind: "crl", reason: `${name} rejects every certificate, since its CRL ${crl.unusable}` };
  if (certificate === undefined || !isListed(certificate, crl.serials)) return "passed";
  return { kind: "revoked", certificateOf: "dialler", reason: `is on the CRL of ${name}` };
}

/** Whether the certificate has one of these serials, however they are padded. */
export function isListed({ serial }: Pick<LeafCertificate, "serial">, serials: readonly string[]): boolean {
  const bare = (hex: string): string => hex.toUpperCase().replace(/^0+/, "");
  return serial !== undefined && serials.some((one) => bare(one) === bare(serial));
}
