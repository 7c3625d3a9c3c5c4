/** Revokes certificates: `quorate certs revoke`. This only changes the records; the next `up` updates the members. */
import type { X509Certificate } from "node:crypto";
import { byHand, quorate, onlyIf } from "../../base/errors/advice.ts";
import { QuorateError, invariant } from "../../base/errors/errors.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { sha256Of } from "../../base/files/digest.ts";
import type { Spec, TlsSpec } from "../../cluster-file/spec.ts";
import { demandRightClock, nowOf, readSkews, type AuthorityOptions } from "./ca.ts";
import { issuedClients } from "./issued-clients.ts";
import { issuedMembers } from "./issued-members.ts";
import { pkiFolder } from "./files.ts";
import { commonClockFault, demandNoClockFault } from "../../base/tls/clock-skew.ts";
import { successionOf } from "./open-authority.ts";
import { isOperatorCertificate } from "./operator-certificate.ts";
import { certificatesIn, validityOf } from "./pem.ts";
import {
  readRevocations,
  unknownName,
  writeRevocations,
  type Reason,
  type RevokedCertificate,
} from "./revocation-record.ts";
import { hasListOfItsOwn } from "./revocations.ts";

/** A certificate that quorate knows, with its name. */
export interface Known {
  /** Name of a client or member; `root` for quorate's own certificate, `ca` for a CA's. */
  readonly name: string;
  readonly serial: string;
  /** ISO 8601. */
  readonly ends: string;
  /** Digest of its public key. */
  readonly key?: string;
  /** It stays on the CRL after its end, since an expired signer of the shared records still counts for something. */
  readonly isOperator?: boolean;
}

export interface Revocation {
  /** Recorded by this call. */
  readonly added: readonly RevokedCertificate[];
  /** Recorded before this call. */
  readonly already: readonly RevokedCertificate[];
  /** Whether the serial belongs to no known certificate. */
  readonly unknown: boolean;
}

/** 4 to 20 bytes. A shorter text is more likely a typing error than a serial. */
const serialForm = /^[0-9A-F]{8,40}$/;

/**
 * Record certificates as revoked, and with each one every other that has its key.
 * @param what a name from `certs issue` or from `known`, or a serial in hex, with or without colons
 * @param known certificates other than those of clients that are in use, such as members'
 * @throws QuorateError E_REVOKE_UNKNOWN, E_REVOKE_NEEDED, E_REVOCATION_OFF, E_CLOCK_SKEW, and what signing throws
 */
export async function revoke(
  spec: Spec,
  what: string,
  reason: Reason,
  known: readonly Known[],
  options: AuthorityOptions = {},
): Promise<Revocation> {
  const { tls } = spec;
  invariant(tls !== undefined, `${spec.name} has TLS`);
  demandList(spec);
  demandNoClockFault(commonClockFault(await readSkews(options)));
  await successionOf(spec, tls, options).signing().signer();
  const now = nowOf(options);
  const folder = pkiFolder(spec);
  const clients = (await issuedClients(spec)).flatMap(({ name, cert }) =>
    certificatesIn(cert, name)
      .slice(0, 1)
      .map((leaf) => knownOf(name, leaf)),
  );
  const earlier = (await issuedMembers(folder))
    .map(({ name, leaf }) => knownOf(name, leaf))
    .filter(({ ends }) => Date.parse(ends) > now);
  const all = [...earlier, ...clients, ...known];
  const found = matching(all, what);
  const current = new Set([...clients, ...known]);
  for (const one of found) if (current.has(one)) demandSpare(tls, what, one.name);
  // This machine could not replace its own certificate, and so would shut itself out.
  if (found.some(({ name }) => name === "root")) await demandRightClock(options);
  const serial = what.replaceAll(":", "").toUpperCase();
  const entries: RevokedCertificate[] = found.map((one) => ({
    serial: one.serial,
    name: one.name,
    reason,
    at: new Date(now).toISOString(),
    ...(one.isOperator !== true && { ends: one.ends }),
  }));
  if (found.length === 0) {
    if (!serialForm.test(serial)) throw unknown(what, all);
    entries.push({ serial: serial.replace(/^0+/, ""), name: unknownName, reason, at: new Date(now).toISOString() });
  }
  const record = readRevocations(folder);
  const before = (entry: RevokedCertificate): RevokedCertificate | undefined =>
    record.revoked.find((one) => one.serial === entry.serial);
  const added = entries.filter((entry) => before(entry) === undefined);
  if (added.length > 0) await writeRevocations(folder, { ...record, revoked: [...record.revoked, ...added] });
  const already = entries.flatMap((entry) => before(entry) ?? []);
  return { added, already, unknown: found.length === 0 };
}

export function knownOf(name: string, leaf: X509Certificate): Known {
  const key = sha256Of(leaf.publicKey.export({ type: "spki", format: "der" }));
  return {
    name,
    serial: leaf.serialNumber,
    ends: validityOf(leaf).notAfter.toISOString(),
    key,
    isOperator: isOperatorCertificate(leaf),
  };
}

/** Certificates with this name or serial, and those with one of their keys. Of duplicates, the last one is taken. */
function matching(known: readonly Known[], what: string): Known[] {
  const bare = (serial: string): string => serial.replaceAll(":", "").toUpperCase().replace(/^0+/, "");
  const isNamed = ({ name, serial }: Known): boolean => name === what || bare(serial) === bare(what);
  const keys = new Set(known.filter(isNamed).flatMap(({ key }) => key ?? []));
  const found = known.filter((one) => isNamed(one) || (one.key !== undefined && keys.has(one.key)));
  return [...new Map(found.map((one) => [one.serial, one])).values()];
}

/** Refuse to revoke what quorate cannot replace by itself: a supplied certificate, or the CA's. */
function demandSpare(tls: TlsSpec, what: string, name: string): void {
  if (name === "ca") throw needed(what, "this is the CA", byHand`change the CA: ${quorate("certs", "rotate-ca")}`);
  const isSupplied = tls.supplied?.[name] !== undefined || (name === "root" && tls.suppliedClient !== undefined);
  if (isSupplied)
    throw needed(
      what,
      "the cluster file supplies this certificate",
      byHand`name another pair in the file, and run ${quorate("up")}`,
    );
}

function demandList(spec: Spec): void {
  const { tls } = spec;
  const refuse = (message: string, next: string): never => {
    throw new QuorateError("E_REVOCATION_OFF", `${spec.file}: ${message}`, { where: spec.file, next });
  };
  if (tls?.revocation === false) refuse("`tls.revocation` is false", "remove the line from the file, and revoke again");
  if (tls?.anyClient === true)
    refuse("clients need no certificate", "remove `tls.clients` from the file, and revoke again");
  if (hasListOfItsOwn(spec))
    refuse("the settings name their own CRL", "add the certificate to that CRL, or remove the setting");
  const isSupplied = tls?.supplied !== undefined || tls?.suppliedClient !== undefined;
  if (isSupplied && tls?.ca.kind === "given" && tls.ca.key === undefined)
    refuse("the CA's key is not here, so no CRL can be signed", "have the CA's owner issue one, for `client-crl-file`");
}

const needed = (what: string, why: string, remedy: Remedy): QuorateError =>
  new QuorateError("E_REVOKE_NEEDED", `${what}: ${why}`, { where: what, remedies: [remedy] });

function unknown(what: string, known: readonly Known[]): QuorateError {
  const similar = new Set(known.map(({ name }) => name).filter((name) => `-${name}-`.includes(`-${what}-`)));
  const remedies = [...similar].map((name) =>
    onlyIf(`you mean ${name}`, byHand`run ${quorate("certs", "revoke", name)}`),
  );
  return new QuorateError(
    "E_REVOKE_UNKNOWN",
    `${JSON.stringify(what)}: no certificate is known by this name or serial`,
    {
      where: what,
      expected: "a name used with `quorate certs issue`, a member's name, or a serial of 8 to 40 hex digits",
      found: what,
      ...(remedies.length > 0 && { remedies }),
    },
  );
}
