/** Brings this machine's records and the shared ones together. Whether the latter count is decided before. */
import type { X509Certificate } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { ifQuorateError } from "../../../base/errors/errors.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { chainTo } from "../../pki/chain.ts";
import { pkiFolder } from "../../pki/files.ts";
import { issuedClients, recordClient } from "../../pki/issued-clients.ts";
import { issuedMembers, recordIssued } from "../../pki/issued-members.ts";
import { describeRevocations, storedCrl } from "../../pki/join-revocations.ts";
import { readableCertificates } from "../../pki/leaf-certificate.ts";
import { isOperatorCertificate } from "../../pki/operator-certificate.ts";
import { validityOf } from "../../pki/pem.ts";
import { readRevocations, type RevokedCertificate } from "../../pki/revocation-record.ts";
import { readCache, updateCache, type Cache } from "./cache.ts";
import type { SharedCertificate, SharedContent } from "./content.ts";
import { digestOf, plain, type SharedValue } from "./values.ts";

type Values = Readonly<Record<string, SharedValue>>;

/**
 * Takes each value of which another machine has stored a later generation.
 * @param origin "lapsed" for what `takeablePart` has left of copies. These take no entry of a list away
 * @returns whether a record has changed
 */
export async function takeValues(
  spec: Spec,
  values: Values,
  contents: readonly SharedContent[],
  origin: "counting" | "lapsed" = "counting",
): Promise<boolean> {
  const cache = readCache(spec);
  const next = { values: { ...cache.values }, agreed: { ...cache.agreed } };
  let hasChanged = false;
  for (const [name, shared] of Object.entries(values)) {
    const [latest] = contents.flatMap((one) => one.values[name] ?? []).sort((a, b) => b.generation - a.generation);
    if (latest === undefined || latest.generation <= (cache.values[name]?.generation ?? 0)) continue;
    const ours = await shared.read().catch(ifQuorateError);
    if (!isDeepStrictEqual(plain(ours), latest.value)) await shared.adopt(latest.value ?? undefined);
    // Its writer may have more of that generation than was left, and two such values would replace each other for ever.
    next.values[name] = origin === "lapsed" ? { ...latest, generation: latest.generation + 1 } : latest;
    // What only this machine has of a joined value must not count as shared.
    next.agreed[name] = digestOf(shared.isJoined === true ? latest.value : await shared.read());
    if (ours !== undefined && (origin === "lapsed" || digestOf(ours) !== cache.agreed[name])) await shared.keep?.(ours);
    hasChanged ||= !isDeepStrictEqual(plain(ours), plain(await shared.read()));
  }
  await updateCache(spec, next);
  return hasChanged;
}

/**
 * Where a later generation is carried that this machine may not take, what it has so far counts as older. So only what
 * it changes from now on becomes a new generation.
 */
export async function yieldTo(spec: Spec, values: Values, later: SharedContent["values"]): Promise<void> {
  const cache = readCache(spec);
  const agreed = { ...cache.agreed };
  for (const [name, shared] of Object.entries(values)) {
    const generation = later[name]?.generation ?? 0;
    const seen = `${name}, yielded to`;
    if (generation <= Math.max(cache.values[name]?.generation ?? 0, Number(agreed[seen] ?? 0))) continue;
    agreed[seen] = String(generation);
    agreed[name] = digestOf(await shared.read().catch(ifQuorateError));
  }
  await updateCache(spec, { agreed });
}

/** The values with this machine's changes, each as a new generation. Writes nothing. */
export async function ownValues(spec: Spec, values: Values, now: number): Promise<Pick<Cache, "values" | "agreed">> {
  const cache = readCache(spec);
  const next = { values: { ...cache.values }, agreed: { ...cache.agreed } };
  for (const [name, shared] of Object.entries(values)) {
    const [ours, known] = [await shared.read(), cache.values[name]];
    const isAgreed = digestOf(ours) === cache.agreed[name] || isDeepStrictEqual(plain(ours), known?.value ?? null);
    if (isAgreed) continue;
    // With the time in it, a generation also exceeds those that are only on a host which is away.
    next.values[name] = { generation: Math.max((known?.generation ?? 0) + 1, now), value: plain(ours) };
    next.agreed[name] = digestOf(ours);
  }
  return next;
}

/**
 * Takes the certificates that one of these CAs has issued, and the names of revoked ones.
 * @returns whether a record has changed
 */
export async function takeCertificates(
  spec: Spec,
  contents: readonly SharedContent[],
  cas: readonly X509Certificate[],
): Promise<boolean> {
  const own = await ownCertificates(spec);
  const known = new Set(own.map(({ pem }) => pem));
  const offered = new Map(contents.flatMap(({ certificates }) => certificates).map((one) => [one.pem, one]));
  const added = [...offered.values()].filter(({ pem }) => !known.has(pem) && isIssuedByOneOf(cas, pem));
  for (const { kind, name, pem } of added) {
    if (kind === "client") await recordClient(spec, name, pem);
    if (kind === "member") await recordIssued(pkiFolder(spec), name, {}, [pem]);
    if (kind === "operator") await updateCache(spec, { operators: [...readCache(spec).operators, pem] });
  }
  const described = [...namedByCertificates(spec, [...own, ...added]), ...contents.flatMap(({ revoked }) => revoked)];
  const earlier = contents.flatMap(({ earlierCrls }) => earlierCrls);
  return (await describeRevocations(pkiFolder(spec), described, earlier)) || added.length > 0;
}

function isIssuedByOneOf(cas: readonly X509Certificate[], pem: string): boolean {
  const [leaf, ...between] = readableCertificates(pem);
  return leaf !== undefined && chainTo(cas, leaf, between) !== undefined;
}

export const isInForce = (pem: string, cas: readonly X509Certificate[], now: number): boolean =>
  isIssuedByOneOf(cas, pem) && readableCertificates(pem).every((one) => validityOf(one).notAfter.getTime() > now);

/** A CRL of 0.4.0 comes without shared records, and this machine may know its certificates all the same. */
function namedByCertificates(spec: Spec, certificates: readonly SharedCertificate[]): RevokedCertificate[] {
  const { revoked } = readRevocations(pkiFolder(spec));
  return (revoked.length === 0 ? [] : certificates).flatMap(({ name, pem }) => {
    const [leaf] = readableCertificates(pem);
    const entry = revoked.find(({ serial }) => serial === leaf?.serialNumber);
    if (leaf === undefined || entry === undefined) return [];
    return { ...entry, name, ...(!isOperatorCertificate(leaf) && { ends: validityOf(leaf).notAfter.toISOString() }) };
  });
}

async function ownCertificates(spec: Spec): Promise<SharedCertificate[]> {
  const [clients, members] = await Promise.all([issuedClients(spec), issuedMembers(pkiFolder(spec))]);
  const all = [
    ...clients.map(({ name, cert }) => ({ kind: "client" as const, name, pem: cert })),
    ...members.map(({ name, leaf }) => ({ kind: "member" as const, name, pem: leaf.toString() })),
    ...readCache(spec).operators.map((pem) => ({ kind: "operator" as const, name: "root", pem })),
  ];
  return [...new Map(all.map((one) => [one.pem, one])).values()];
}

type TrustContent = Pick<SharedContent, "certificates" | "crl" | "earlierCrls" | "revoked">;

/** What members still accept or must refuse. It is sorted, so that machines which know the same write the same text. */
export async function ownTrust(spec: Spec, cas: readonly X509Certificate[], now: number): Promise<TrustContent> {
  const folder = pkiFolder(spec);
  const { revoked, list, before } = readRevocations(folder);
  const listed = revoked.filter(({ serial }) => list?.serials.includes(serial) === true);
  return {
    certificates: sortedBy(
      (await ownCertificates(spec)).filter(({ pem }) => isInForce(pem, cas, now)),
      ({ pem }) => pem,
    ),
    crl: (await storedCrl(folder))?.toString("base64"),
    earlierCrls: [...before],
    revoked: sortedBy(listed, ({ serial }) => serial),
  };
}

const sortedBy = <T>(entries: readonly T[], key: (entry: T) => string): T[] =>
  entries.toSorted((a, b) => (key(a) < key(b) ? -1 : 1));
