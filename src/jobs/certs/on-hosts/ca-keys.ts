/** Finds the keys of CAs: in the operator's files, or beside a CA on any host. They stay in memory. */
import type { KeyObject, X509Certificate } from "node:crypto";
import { posix } from "node:path";
import { caKey, readKeyFile, withStandardLabel } from "../../../adapters/pki/key-file.ts";
import { signingKey, type SigningKey } from "../../../adapters/pki/keys.ts";
import { commonNameOf } from "../../../adapters/pki/pem.ts";
import { Secret, type AskPassphrase } from "../../../adapters/pki/secret.ts";
import { decodePem } from "../../../adapters/pki/supplied-pem.ts";
import { invariant, QuorateError } from "../../../base/errors/errors.ts";
import { certificatesOf, distinctFiles, fileAt, placeOf, type Leaf } from "./leaves.ts";
import type { HostSurvey } from "./survey.ts";

export interface KeySources {
  readonly hosts: readonly HostSurvey[];
  /** Paths on this machine. */
  readonly files: readonly string[];
  readonly passphrase: AskPassphrase | undefined;
  read(host: string, path: string): Promise<Buffer>;
}

export interface CaKey {
  /** PATH or HOST:PATH. */
  readonly place: string;
  /** It cannot be exported, printed or serialized. */
  readonly key: SigningKey;
}

/** By the fingerprint of the CA: its key, or why there is none. */
export type CaKeys = ReadonlyMap<string, CaKey | QuorateError>;

/** The keys of these leaves' issuers. @throws QuorateError E_KEY_MISMATCH, E_PEM and others, for the operator's files */
export async function findCaKeys(leaves: readonly Leaf[], sources: KeySources): Promise<CaKeys> {
  const keys = new Map<string, CaKey | QuorateError>();
  const cas = leaves.flatMap(({ issuers }) => issuers.slice(0, 1));
  for (const place of sources.files) {
    const key = await openKey(new Secret(await readKeyFile(place)), place, sources);
    const own = cas.filter((ca) => ca.checkPrivateKey(key));
    if (own.length === 0) throw mismatch(place, cas);
    for (const ca of own) keys.set(ca.fingerprint256, { place, key: await signingKey(key, place) });
  }
  for (const leaf of leaves) {
    const [ca] = leaf.issuers;
    if (ca !== undefined && !keys.has(ca.fingerprint256))
      keys.set(ca.fingerprint256, (await keyOnHosts(ca, sources)) ?? absence(leaf, ca));
  }
  return keys;
}

/** @returns undefined for a leaf of another CA */
export const lookUpKey = (keys: CaKeys, { issuers }: Leaf): CaKey | QuorateError | undefined =>
  keys.get(issuers[0]?.fingerprint256 ?? "");

/** @throws QuorateError E_CA_KEY_ABSENT, E_KEY_MISMATCH, E_CA_PASSPHRASE, E_PEM */
export function demandKey(keys: CaKeys, leaf: Leaf): CaKey {
  const found = lookUpKey(keys, leaf);
  invariant(found !== undefined, "only a leaf of a known CA is signed");
  if (found instanceof QuorateError) throw found;
  return found;
}

const openKey = (pem: Secret, place: string, { passphrase }: KeySources): Promise<KeyObject> =>
  caKey(withStandardLabel(pem.reveal()), place, passphrase);

/** A wrong or damaged key on one host does not hide the right one on the next. */
async function keyOnHosts(ca: X509Certificate, sources: KeySources): Promise<CaKey | QuorateError | undefined> {
  let failure: QuorateError | undefined;
  for (const host of sources.hosts) {
    for (const path of keyPathsOn(host, ca)) {
      const place = `${host.name}:${path}`;
      try {
        const key = await openKey(new Secret(decodePem(await sources.read(host.name, path))), place, sources);
        if (ca.checkPrivateKey(key)) return { place, key: await signingKey(key, place) };
        failure ??= mismatch(place, [ca]);
      } catch (error) {
        if (!(error instanceof QuorateError) || error.code === "E_INTERRUPTED") throw error;
        failure = error;
      }
    }
  }
  return failure;
}

/** ca.pem, ca.crt, ca.key, ca-key.pem, ca.key.pem, cacert.pem and cakey.pem have the same one. */
const stemOf = (path: string): string => posix.basename(path).replace(/(?:[-_.]?(?:key|cert|crt|cer))?(?:\.pem)?$/, "");

/** Only files that are named like the CA are read, since the keys of others must stay on their host. */
function keyPathsOn(host: HostSurvey, ca: X509Certificate): string[] {
  const caFiles = host.files.filter((file) => {
    const all = certificatesOf(file);
    const position = all.findIndex(({ raw }) => raw.equals(ca.raw));
    return position === 0 || (position > 0 && all[0]?.ca === true);
  });
  const stems = caFiles.map(({ path }) => stemOf(path));
  const ofLeaves = [...host.keys, ...host.leaves.map(({ path }) => path)].map((path) => fileAt(host, path)?.real);
  const isBeside = (path: string): boolean => caFiles.some((file) => posix.dirname(file.path) === posix.dirname(path));
  const named = host.files.filter(({ path, hasKey }) => hasKey && stems.includes(stemOf(path)) && isBeside(path));
  return distinctFiles(named).flatMap(({ real }) => (ofLeaves.includes(real) ? [] : [real]));
}

const next =
  "add the host that has this CA's key with --ssh, or a file on this machine with --ca-key PATH, once per CA";

const mismatch = (place: string, cas: readonly X509Certificate[]): QuorateError =>
  new QuorateError("E_KEY_MISMATCH", `${place}: is not the key of the CA that has signed these certificates`, {
    where: place,
    expected: `the key of ${[...new Set(cas.map((ca) => `"${commonNameOf(ca)}"`))].join(" or ")}`,
    next,
  });

const absence = (leaf: Leaf, ca: X509Certificate): QuorateError =>
  new QuorateError("E_CA_KEY_ABSENT", `no host that was read has the key of the CA "${commonNameOf(ca)}"`, {
    where: placeOf(leaf),
    expected: "a file beside the CA with its name, such as ca-key.pem or ca.key",
    next,
  });
