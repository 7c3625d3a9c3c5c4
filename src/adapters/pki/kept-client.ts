/** A client certificate whose key stays in the records, so that it can be exported again. */
import { join } from "node:path";
import type { Spec } from "../../cluster-file/spec.ts";
import { invariant } from "../../base/errors/errors.ts";
import type { Authority } from "./authority.ts";
import { nowOf, readSkews, type AuthorityOptions } from "./ca.ts";
import { chainTo } from "./chain.ts";
import { pkiFolder } from "./files.ts";
import { issueClient } from "./issue-client.ts";
import { clientsFolder, issuedClients } from "./issued-clients.ts";
import { certificatesIn, fingerprintOf, validityOf } from "./pem.ts";
import { revokedSerials } from "./revocation-record.ts";
import { readLive, type SetFiles } from "./sets.ts";

/**
 * The stored certificate of this name, or a new one if that is due, revoked, replaced by another machine, for another
 * user, or not of the CA that signs now.
 * @param commonName "" for none
 * @returns `ca.pem`, `client.pem` and `client-key.pem` @throws the errors of `issueClient`
 */
export async function keptClient(
  spec: Spec,
  authority: Authority,
  name: string,
  options: AuthorityOptions,
  commonName: string = name,
): Promise<SetFiles> {
  const stored = (): Promise<SetFiles | undefined> => storedClient(spec, name);
  const pem = (await stored())?.["client.pem"];
  const subject = commonName === "" ? { withoutCommonName: true } : { commonName };
  // No organization: the one in the cluster file may grant rights in Kubernetes.
  const isKept = pem !== undefined && pem === (await currentClient(spec, name)) && userOf(pem) === commonName;
  if (isKept && !(await isFit(pem, spec, authority, nowOf(options)))) await readSkews(options);
  if (!isKept || !(await isFit(pem, spec, authority, nowOf(options))))
    await issueClient(spec, name, { ...subject, organizations: [] }, options);
  const [files, trusted] = [await stored(), await authority.trusted()];
  invariant(files !== undefined && trusted !== undefined, `${name} has a certificate`);
  return { ...files, "ca.pem": trusted };
}

const storedClient = (spec: Spec, name: string): Promise<SetFiles | undefined> =>
  readLive(join(clientsFolder(spec), name), ["ca.pem", "client.pem", "client-key.pem"]);

/** The newest certificate of this name, whichever machine has issued it. */
const currentClient = async (spec: Spec, name: string): Promise<string | undefined> =>
  (await issuedClients(spec)).find((one) => one.name === name && one.isCurrent)?.cert;

/** Whether a certificate of this name was ever issued, also if it has expired since. */
export const hasKeptClient = async (spec: Spec, name: string): Promise<boolean> =>
  (await currentClient(spec, name)) !== undefined;

/** Whether the newest certificate of this name exists, and has neither expired nor been revoked. */
export async function isKeptClientValid(spec: Spec, name: string, now: number): Promise<boolean> {
  const pem = await currentClient(spec, name);
  const [leaf] = pem === undefined ? [] : certificatesIn(pem, "client.pem");
  if (leaf === undefined || revokedSerials(pkiFolder(spec)).has(leaf.serialNumber)) return false;
  return validityOf(leaf).notAfter.getTime() > now;
}

/** The fingerprint of the trusted CA that the certificate from `keptClient` chains up to. */
export function issuerOf(files: SetFiles): string | undefined {
  const [leaf, ...between] = certificatesIn(files["client.pem"] ?? "", "client.pem");
  const ca = leaf && chainTo(certificatesIn(files["ca.pem"] ?? "", "ca.pem"), leaf, between)?.at(-1);
  return ca && fingerprintOf(ca);
}

const userOf = (pem: string): string => String(certificatesIn(pem, "client.pem")[0]?.toLegacyObject().subject.CN ?? "");

async function isFit(pem: string, spec: Spec, authority: Authority, now: number): Promise<boolean> {
  const [leaf, ...between] = certificatesIn(pem, "client.pem");
  if (leaf === undefined || revokedSerials(pkiFolder(spec)).has(leaf.serialNumber)) return false;
  const signing = certificatesIn(await authority.bundle((await authority.trustAnchors()).signing), "ca");
  const { notBefore, notAfter } = validityOf(leaf);
  const left = (notAfter.getTime() - now) / (notAfter.getTime() - notBefore.getTime());
  return left > (spec.tls?.renewAt ?? 0) && chainTo(signing, leaf, between) !== undefined;
}
