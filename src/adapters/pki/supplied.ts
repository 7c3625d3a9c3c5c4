/** The CA, certificates and keys that the operator supplies. quorate never writes to their files. */
import type { KeyObject, X509Certificate } from "node:crypto";
import { existsSync } from "node:fs";
import { nowOf, signerOf, untilFailure, type AuthorityOptions, type Ca, type Signer } from "./ca.ts";
import { checkCa, checkLeaf, clientNeeds, memberNeeds } from "./check-given.ts";
import { caKey, demandPrivate, readKeyFile } from "./key-file.ts";
import { keyAbsent } from "./own-ca.ts";
import { ownPerson } from "./person.ts";
import { throwAny, collect } from "./problems.ts";
import { readCertificateFile } from "./supplied-pem.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec, TlsSpec } from "../../cluster-file/spec.ts";

export async function openCaKey(path: string, options: AuthorityOptions): Promise<KeyObject> {
  await demandPrivate(path, "ca");
  return caKey(await readKeyFile(path), path, options.passphrase);
}

interface CaFiles {
  readonly cert: string;
  readonly key: string | undefined;
}

/** A team shares its cluster file, which names the CA's key. On a person's machine, a missing one is no mistake. */
export const asHeld = (spec: Spec, { cert, key }: CaFiles): CaFiles => ({
  cert,
  key: key !== undefined && !existsSync(key) && ownPerson(spec) !== undefined ? undefined : key,
});

/** @param files absolute paths */
export function suppliedCa(files: CaFiles, options: AuthorityOptions): Ca {
  async function open(): Promise<Signer> {
    if (files.key === undefined) throw keyAbsent(files.cert, undefined);
    const key = await openCaKey(files.key, options);
    const { pem: trusted, problems } = await checkCa(files.cert, nowOf(options), { file: files.key, key });
    throwAny(problems);
    return signerOf({ trusted, file: files.cert }, { key, file: files.key });
  }

  return {
    file: files.cert,
    trusted: () => readCertificateFile(files.cert),
    canSign: () => files.key !== undefined,
    signer: untilFailure(open),
  };
}

/** Every problem with the supplied CA, leaves and client pair; empty when all are usable or none are supplied. */
export async function checkSupplied(spec: Spec, options: AuthorityOptions = {}): Promise<QuorateError[]> {
  const { tls } = spec;
  if (tls === undefined) return [];
  const now = nowOf(options);
  const problems: QuorateError[] = [];
  let trusted: readonly X509Certificate[] | undefined;
  if (tls.ca.kind === "given") {
    trusted = await checkSuppliedCa(asHeld(spec, tls.ca), problems, options);
  } else if (hasSuppliedLeaves(tls) || tls.suppliedClient !== undefined) {
    const expected = "tls.ca: the CA that signed them";
    problems.push(
      new QuorateError("E_CERT_CHAIN", "certificates are supplied without their CA", { where: spec.file, expected }),
    );
  }
  if (tls.peerCa !== undefined) await checkSuppliedCa(asHeld(spec, tls.peerCa), problems, options);
  for (const member of spec.members) {
    const pair = tls.supplied?.[member.name];
    if (pair !== undefined) problems.push(...(await checkLeaf(pair, memberNeeds(member), trusted, now)).problems);
  }
  if (tls.suppliedClient !== undefined)
    problems.push(...(await checkLeaf(tls.suppliedClient, clientNeeds, trusted, now)).problems);
  return withoutRepeats(problems);
}

/** @param problems receives what is wrong with the certificates or the key @returns the certificates */
async function checkSuppliedCa(
  { cert, key }: CaFiles,
  problems: QuorateError[],
  options: AuthorityOptions,
): Promise<readonly X509Certificate[]> {
  const opened = key === undefined ? undefined : await collect(problems, () => openCaKey(key, options));
  const keyFile = key === undefined || opened === undefined ? undefined : { file: key, key: opened };
  const checked = await checkCa(cert, nowOf(options), keyFile);
  problems.push(...checked.problems);
  return checked.certificates;
}

/** Members can share one pair. A problem of the file itself is reported only once. */
const withoutRepeats = (problems: readonly QuorateError[]): QuorateError[] => [
  ...new Map(problems.map((problem) => [`${problem.code} ${problem.message}`, problem])).values(),
];

const hasSuppliedLeaves = (tls: TlsSpec): boolean => Object.keys(tls.supplied ?? {}).length > 0;
