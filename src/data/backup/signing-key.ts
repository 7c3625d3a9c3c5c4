/** The operator's Ed25519 key. It is outside `pki`, since it must outlive the cluster that `destroy` removes. */
import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from "node:crypto";
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { mebibyte, readBounded, whyUnreadable } from "../../base/files/bounded-file.ts";
import { digestOf } from "../../base/files/digest.ts";
import { makeRecordsFolder } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { makeFolder, writeOnce } from "../../adapters/pki/files.ts";
import { keyPem } from "../../adapters/pki/keys.ts";
import { decodePem } from "../../adapters/pki/supplied-pem.ts";
import type { Keyring, StoreOptions } from "./store.ts";

export const signingKeyPath = (stateDir: string): string => join(stateDir, "signing", "key.pem");
const publicPem = (key: KeyObject): string => key.export({ type: "spki", format: "pem" });

/** The text of a signing key or an age identity. @throws QuorateError E_BACKUP_KEY */
export async function readKeyFile(path: string): Promise<string> {
  try {
    return decodePem(readBounded(path, mebibyte));
  } catch (cause) {
    throw unreadableKey(path, cause);
  }
}

export const unreadableKey = (path: string, cause: unknown): QuorateError =>
  new QuorateError("E_BACKUP_KEY", `${path} cannot be read (${whyUnreadable(cause)})`, { cause });

async function keyIn(path: string, kind: "public" | "private"): Promise<KeyObject> {
  const reading = Promise.resolve(await readKeyFile(path));
  const key = await reading.then(kind === "public" ? createPublicKey : createPrivateKey).catch(() => undefined);
  if (key?.asymmetricKeyType === "ed25519") return key;
  throw new QuorateError("E_BACKUP_KEY", `${path} has no ${kind} Ed25519 key in PEM`);
}

const isOnlyPublic = async (path: string): Promise<boolean> => !(await readKeyFile(path)).includes("PRIVATE KEY-----");

async function record(stateDir: string, name: string, pem: string): Promise<string> {
  await makeRecordsFolder(stateDir);
  await makeFolder(join(stateDir, "signing"));
  return writeOnce(join(stateDir, "signing", name), pem);
}

async function recordOwn(stateDir: string, key: KeyObject): Promise<void> {
  await record(stateDir, "key.pub", publicPem(createPublicKey(await record(stateDir, "key.pem", keyPem(key)))));
}

/** Create the signing key, unless the records have one. */
export async function provideSigningKey(stateDir: string): Promise<void> {
  if (!existsSync(signingKeyPath(stateDir))) await recordOwn(stateDir, generateKeyPairSync("ed25519").privateKey);
}

/** Trust a key file from now on. A private key also becomes the signing key, unless the records have one. */
export async function adoptSigningKey(stateDir: string, path: string): Promise<void> {
  const pem = publicPem(await keyIn(path, "public"));
  await record(stateDir, `${digestOf(pem)}.pub`, pem);
  const key = await keyIn(path, "private").catch(() => undefined);
  if (key !== undefined) await recordOwn(stateDir, key);
}

export interface KeyPlaces {
  /** The records of this cluster. */
  readonly stateDir: string | undefined;
  /** Has the records of this user's clusters without a file, by their IDs. All keys in it are trusted. */
  readonly clusters?: string | undefined;
}

/** A supplied key is trusted, and signs if it is private. @param others more files to trust */
export function signingKeys(
  { stateDir, clusters }: KeyPlaces,
  { signingKey: supplied, mayUseOwnKey }: Pick<StoreOptions, "signingKey" | "mayUseOwnKey">,
  others: readonly string[],
): Pick<Keyring, "signer" | "trusted"> {
  return {
    async signer(clusterId) {
      const hasOwn = mayUseOwnKey === true && stateDir !== undefined && existsSync(signingKeyPath(stateDir));
      if (supplied !== undefined && !(hasOwn && (await isOnlyPublic(supplied)))) return keyIn(supplied, "private");
      const ofCluster = clusters && clusterId && signingKeyPath(join(clusters, clusterId));
      if (ofCluster && existsSync(ofCluster)) return keyIn(ofCluster, "private");
      if (stateDir === undefined) throw new QuorateError("E_BACKUP_KEY", "no signing key was supplied");
      await provideSigningKey(stateDir);
      return keyIn(signingKeyPath(stateDir), "private");
    },
    async trusted() {
      const recorded = stateDir === undefined ? [] : await keyFilesIn(stateDir);
      const named = [...recorded, ...others, ...(supplied ? [supplied] : [])];
      const keys = await Promise.all(named.map((path) => keyIn(path, "public")));
      return clusters === undefined ? keys : [...keys, ...(await keysOfClusters(clusters))];
    },
  };
}

async function keyFilesIn(stateDir: string): Promise<string[]> {
  const folder = join(stateDir, "signing");
  const names = (await ifThere(readdir(folder))) ?? [];
  return names.filter((name) => /\.(pem|pub)$/.test(name)).map((name) => join(folder, name));
}

/** A key that cannot be read is left out: the records of one cluster must not prevent the restore of another. */
async function keysOfClusters(clusters: string): Promise<KeyObject[]> {
  const ids = await readdir(clusters).catch(() => []);
  const files = await Promise.all(ids.map((id) => keyFilesIn(join(clusters, id)).catch(() => [])));
  const keys = await Promise.all(files.flat().map((path) => keyIn(path, "public").catch(() => undefined)));
  return keys.filter((key) => key !== undefined);
}
