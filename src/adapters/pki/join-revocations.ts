/**
 * Takes over the revocations of other copies of the records. Only a CRL counts, since only a CA signs one: so neither a
 * host nor an operator without the CA's key can revoke, and no revocation depends on the signature of the shared records.
 */
import { webcrypto, type X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { sha256Of } from "../../base/files/digest.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { makeFolder } from "./files.ts";
import { x509 } from "./library.ts";
import { fingerprintOf } from "./pem.ts";
import {
  readRevocations,
  reasonCodes,
  reasons,
  rememberedLists,
  unknownName,
  writeRevocations,
  type ListRecord,
  type RevokedCertificate,
} from "./revocation-record.ts";

interface CheckedCrl {
  readonly bytes: Uint8Array;
  readonly list: ListRecord;
  readonly entries: readonly RevokedCertificate[];
}

/** The newest CRL of the records, in DER. @param folder the authority's folder, `pki` */
export async function storedCrl(folder: string): Promise<Buffer | undefined> {
  const bytes = await ifThere(readFile(join(folder, "revoked.crl")));
  return bytes !== undefined && sha256Of(bytes) === readRevocations(folder).list?.sha256 ? bytes : undefined;
}

/**
 * Records the serials of each CRL that one of the CAs has signed. The best of these becomes the CRL of the records.
 * @param crls in DER. Of two that are equally good, the earlier one is taken
 * @returns whether the records have changed
 */
export async function joinCrls(
  folder: string,
  crls: readonly Uint8Array[],
  cas: readonly X509Certificate[],
): Promise<boolean> {
  const { list, before } = readRevocations(folder);
  const unseen = new Map(crls.map((bytes) => [sha256Of(bytes), bytes]));
  for (const digest of [...before, list?.sha256 ?? ""]) unseen.delete(digest);
  const checked = (await Promise.all([...unseen.values()].map((bytes) => checkedCrl(bytes, cas)))).filter(
    (crl) => crl !== undefined,
  );
  if (checked.length === 0) return false;
  const record = readRevocations(folder);
  const all = [...record.revoked, ...checked.flatMap(({ entries }) => entries)];
  const revoked = all.filter(({ serial }, index) => all.findIndex((one) => one.serial === serial) === index);
  const lists = [...checked.map((crl) => crl.list), ...(record.list === undefined ? [] : [record.list])];
  const [best, ...others] = lists.toSorted((a, b) => b.number - a.number || b.serials.length - a.serials.length);
  const adopted = checked.find((crl) => crl.list === best);
  await makeFolder(folder);
  if (adopted !== undefined) await replaceFile(join(folder, "revoked.crl"), adopted.bytes);
  await writeRevocations(folder, {
    revoked,
    ...(best && { list: best }),
    before: [...record.before, ...others.map(({ sha256 }) => sha256)].slice(-rememberedLists),
  });
  return true;
}

/**
 * Adds what a CRL does not say.
 * @param described names and ends; they count only for serials that are revoked already
 * @param earlier digests of CRLs that the newest one replaces
 * @returns whether the records have changed
 */
export async function describeRevocations(
  folder: string,
  described: readonly RevokedCertificate[],
  earlier: readonly string[],
): Promise<boolean> {
  const record = readRevocations(folder);
  const named = new Map(described.filter(({ name }) => name !== unknownName).map((one) => [one.serial, one]));
  const revoked = record.revoked.map((one) => (one.name === unknownName ? (named.get(one.serial) ?? one) : one));
  const added = [...new Set(earlier)].filter((one) => one !== record.list?.sha256 && !record.before.includes(one));
  const next = { ...record, revoked, before: [...added, ...record.before].slice(-rememberedLists) };
  if (isDeepStrictEqual(next, record)) return false;
  await writeRevocations(folder, next);
  return true;
}

async function checkedCrl(bytes: Uint8Array, cas: readonly X509Certificate[]): Promise<CheckedCrl | undefined> {
  const library = await x509();
  try {
    const crl = new library.X509Crl(new Uint8Array(bytes));
    const isSigner = (ca: X509Certificate): Promise<boolean> =>
      crl.verify({ publicKey: new library.X509Certificate(new Uint8Array(ca.raw)) }, webcrypto).catch(() => false);
    const verdicts = await Promise.all(cas.map(isSigner));
    const signer = cas.find((_ca, index) => verdicts[index]);
    if (signer === undefined) return undefined;
    const entries = crl.entries.map(({ serialNumber, revocationDate, reason }) => ({
      serial: serialNumber.toUpperCase(),
      name: unknownName,
      reason: reasons.find((one) => reasonCodes[one] === Number(reason)) ?? "unspecified",
      at: revocationDate.toISOString(),
    }));
    const list = {
      number: numberIn(crl.getExtension(crlNumber)?.value),
      sha256: sha256Of(bytes),
      signer: fingerprintOf(signer),
      serials: entries.map(({ serial }) => serial),
      from: crl.thisUpdate.toISOString(),
      to: (crl.nextUpdate ?? crl.thisUpdate).toISOString(),
    };
    return { bytes, list, entries };
  } catch {
    return undefined; // What is no CRL stays foreign, which refuses the plans that would replace it.
  }
}

const crlNumber = "2.5.29.20";

/** @param integer in DER: a tag, a length, and the value */
const numberIn = (integer: ArrayBuffer | undefined): number =>
  new Uint8Array(integer ?? new ArrayBuffer(0)).subarray(2).reduce((value, byte) => value * 256 + byte, 0);
