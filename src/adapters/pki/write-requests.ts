/** Writes keys and certificate signing requests, for a CA whose key quorate does not get. */
import { createPublicKey, type KeyObject } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { replaceFile } from "../../base/files/durable-file.ts";
import { entryPattern, ignoreInGit } from "../../base/files/git-ignore.ts";
import type { MemberSpec, Spec, TlsSpec } from "../../cluster-file/spec.ts";
import { adoptedNames } from "./adopted-names.ts";
import type { AuthorityOptions } from "./ca.ts";
import { makeRequest } from "./certificate.ts";
import { pkiFolder, writeOnce } from "./files.ts";
import { demandPrivate, plainKey, readKeyFile } from "./key-file.ts";
import { describeKey, hasAlgorithm, keyPem, makeKey, signingKey } from "./keys.ts";
import { memberProfiles, rootProfile, type Profile } from "./profile.ts";

/** All paths are absolute. */
export interface CertificateRequest extends Pick<Profile, "commonName" | "names" | "usages"> {
  /** The request of quorate's own client has no member. */
  readonly member: string | undefined;
  readonly csr: string;
  readonly key: string;
  /** The signed certificate belongs at this path. */
  readonly cert: string;
  readonly isNewKey: boolean;
}

/**
 * Write a request for each member, each spare and quorate's client. A key that exists is never replaced.
 * @throws QuorateError E_PEM, E_KEY_ENCRYPTED, E_KEY_MODE, E_KEY_KIND for an existing key that cannot be used
 */
export async function writeRequests(
  spec: Spec,
  tls: TlsSpec,
  directory: string,
  warn: AuthorityOptions["warn"],
): Promise<CertificateRequest[]> {
  await mkdir(directory, { recursive: true, mode: 0o700 });

  async function write(stem: string, member: string | undefined, profile: Profile): Promise<CertificateRequest> {
    const key = join(directory, `${stem}.key`);
    const csr = join(directory, `${stem}.csr`);
    const isNewKey = !existsSync(key);
    await ignoreInGit(directory, [entryPattern(`${stem}.key`)]);
    if (isNewKey) await writeOnce(key, keyPem((await makeKey(tls.algorithm)).privateKey));
    const privateKey = await readKey(key);
    if (tls.hasExplicitAlgorithm === true && !hasAlgorithm(privateKey, tls.algorithm))
      warn?.(`${key} is kept, and is ${describeKey(privateKey)}; for ${tls.algorithm}, name a new directory`);
    const signer = await signingKey(privateKey, key);
    await replaceFile(csr, await makeRequest(profile, tls.subject, createPublicKey(privateKey), signer), 0o644);
    return { ...profile, member, csr, key, cert: join(directory, `${stem}.crt`), isNewKey };
  }

  const members = [...spec.members, ...(spec.heal?.spares ?? [])];
  const requests: CertificateRequest[] = [];
  for (const member of members) requests.push(await write(member.name, member.name, combinedProfile(spec, member)));
  return [...requests, await write(unusedName("client", members), undefined, rootProfile)];
}

async function readKey(path: string): Promise<KeyObject> {
  await demandPrivate(path, "leaf");
  return plainKey(await readKeyFile(path), path);
}

/** A supplied certificate serves both ports, so it has the peers' common name and the names of both. */
function combinedProfile(spec: Spec, member: MemberSpec): Profile {
  const [server, peer] = memberProfiles(spec, member, adoptedNames(pkiFolder(spec), member.name));
  return { ...peer, names: [...new Set([...server.names, ...peer.names])] };
}

const unusedName = (wanted: string, members: readonly MemberSpec[]): string =>
  members.some(({ name }) => name === wanted) ? unusedName(`quorate-${wanted}`, members) : wanted;
