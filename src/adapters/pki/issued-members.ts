/**
 * Every certificate that a member has had, in `pki/issued-NAME.pem`. A CRL lists serials, and a renewal keeps the key,
 * so a key is shut out only by the serials of all its certificates.
 */
import type { X509Certificate } from "node:crypto";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { replaceFile } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { makeFolder, readIfThere } from "./files.ts";
import { readableCertificates } from "./leaf-certificate.ts";
import type { SetFiles } from "./sets.ts";

export interface MemberCertificate {
  readonly name: string;
  readonly leaf: X509Certificate;
}

const leafFiles = ["server.pem", "peer.pem"] as const;

const fileOf = (folder: string, member: string): string => join(folder, `issued-${member}.pem`);

/**
 * Called before new certificates are stored or sent. Those of the stored sets are added, since these are swept.
 * @param folder the authority's folder, `pki`
 * @param replaced the certificates that the member has now, in PEM
 */
export async function recordIssued(
  folder: string,
  member: string,
  files: SetFiles,
  replaced: readonly string[] = [],
): Promise<void> {
  const added = leavesIn([...replaced, ...leafFiles.map((name) => files[name])]);
  const pems = new Set([...(await issuedTo(folder, member)), ...added].map(String));
  await makeFolder(folder);
  await replaceFile(fileOf(folder, member), [...pems].join(""));
}

/** Also those that have expired, and those of former members. @param folder the authority's folder, `pki` */
export async function issuedMembers(folder: string): Promise<MemberCertificate[]> {
  const recorded = (await namesIn(folder)).flatMap((file) => /^issued-(.+)\.pem$/.exec(file)?.[1] ?? []);
  const found: MemberCertificate[] = [];
  for (const name of new Set([...recorded, ...(await namesIn(join(folder, "members")))]))
    found.push(...(await issuedTo(folder, name)).map((leaf) => ({ name, leaf })));
  return found;
}

async function issuedTo(folder: string, member: string): Promise<X509Certificate[]> {
  const sets = join(folder, "members", member);
  const paths = (await namesIn(sets)).flatMap((set) => leafFiles.map((name) => join(sets, set, name)));
  const stored = await Promise.all(paths.map((path) => readIfThere(path)));
  return [...readableCertificates(await readIfThere(fileOf(folder, member))), ...leavesIn(stored)];
}

const leavesIn = (pems: readonly (string | undefined)[]): X509Certificate[] =>
  pems.flatMap((pem) => readableCertificates(pem).slice(0, 1));

/** Without the incomplete files of killed processes. */
const namesIn = async (folder: string): Promise<string[]> =>
  ((await ifThere(readdir(folder))) ?? []).filter((name) => !name.startsWith("."));
