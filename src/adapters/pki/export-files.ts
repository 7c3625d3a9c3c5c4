/** Writes certificates and keys to folders that the operator chose. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { byHand, quorate } from "../../base/errors/advice.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { entryPattern, ignoreInGit } from "../../base/files/git-ignore.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { makeFolder } from "./files.ts";
import { plainKey } from "./key-file.ts";
import { keyPem } from "./keys.ts";
import { throwAny } from "./problems.ts";
import { isCertificate } from "./sets.ts";
import { certificatesOnly, countKeys, decodePem } from "./supplied-pem.ts";
import type { Authority } from "./authority.ts";

/**
 * Write files to a folder that the operator chose, readable only by their owner, and ignored by git. Existing files with
 * the same content are kept.
 * @returns absolute paths
 * @throws QuorateError E_TLS_EXISTS when a file exists with other content; then nothing is written
 */
export async function exportFiles(
  folder: string,
  files: Readonly<Record<string, string | Uint8Array>>,
): Promise<string[]> {
  const toWrite = Object.entries(files).map(([name, content]) => ({
    path: join(folder, name),
    content: Buffer.from(content),
  }));
  const there = await Promise.all(toWrite.map(({ path }) => ifThere(readFile(path))));
  throwAny(toWrite.flatMap(({ path, content }, index) => conflictsOf(path, there[index], content)));
  await makeFolder(folder);
  await ignoreInGit(folder, Object.keys(files).map(entryPattern));
  for (const [index, { path, content }] of toWrite.entries())
    if (there[index] === undefined) await replaceFile(path, content);
  return toWrite.map(({ path }) => path);
}

/** Earlier releases wrote supplied PEM as it was, so a file may differ in its form alone. */
function conflictsOf(path: string, there: Buffer | undefined, content: Buffer): QuorateError[] {
  if (there === undefined || there.equals(content)) return [];
  const text = decodePem(there);
  if (isCertificate(path) && countKeys(text) > 0) {
    const next =
      "choose another directory; if the file holds the CA's private key and others have received a copy, replace the CA";
    return [new QuorateError("E_TLS_EXISTS", `${path}: already exists and holds a private key`, { where: path, next })];
  }
  if (writtenAnew(path, text) === content.toString()) return [];
  return [new QuorateError("E_TLS_EXISTS", `${path}: already exists with different content`, { where: path })];
}

function writtenAnew(path: string, text: string): string | undefined {
  try {
    return isCertificate(path) ? certificatesOnly(text, path) : keyPem(plainKey(text, path));
  } catch (error) {
    if (error instanceof QuorateError) return undefined;
    throw error;
  }
}

/** quorate's file names → the tutorial's names for cfssl's output. The tutorial has no separate peer certificate. */
const names = {
  "ca.pem": "ca.pem",
  "server.pem": "etcd.pem",
  "server-key.pem": "etcd-key.pem",
  "peer-ca.pem": "peer-ca.pem",
  "peer.pem": "etcd-peer.pem",
  "peer-key.pem": "etcd-peer-key.pem",
} as const;

/**
 * Write the members' certificates under cfssl's output names, one folder per member.
 * @param folder absolute; created if it does not exist
 * @returns the absolute paths written, sorted
 * @throws QuorateError E_USAGE when a member has no certificates; E_TLS_EXISTS when a file exists with other content,
 * which is not overwritten
 */
export async function exportCfsslNames(
  authority: Authority,
  members: readonly string[],
  folder: string,
): Promise<string[]> {
  const sets = await Promise.all(members.map((member) => filesOf(authority, member)));
  const written: string[] = [];
  for (const [index, member] of members.entries())
    written.push(...(await exportFiles(join(folder, member), sets[index] ?? {})));
  return written.sort();
}

async function filesOf(authority: Authority, member: string): Promise<Record<string, Uint8Array>> {
  const trust = await authority.stored(member);
  if (trust === undefined)
    throw new QuorateError("E_USAGE", `no certificates in the records for ${member}`, {
      remedies: [byHand`create the cluster with ${quorate("up")}`],
    });
  const files = trust.files.map(async (file) => [names[file.name], await file.bytes()] as const);
  return Object.fromEntries(await Promise.all(files));
}
