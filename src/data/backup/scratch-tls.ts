/** A throw-away etcd holds all data of the cluster, so other users of this machine must not be able to connect. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { makeCa, makeLeaf } from "../../adapters/pki/certificate.ts";
import { keyPem, makeKey, signingKey } from "../../adapters/pki/keys.ts";
import { rootProfile } from "../../adapters/pki/profile.ts";

const yearMs = 365 * 86_400_000;

/** Write a new CA and one certificate for server and client. Its name is root, which etcd takes as the user. */
export async function scratchTls(folder: string) {
  const [own, leaf] = await Promise.all([makeKey("ecdsa-p256"), makeKey("ecdsa-p256")]);
  const validity = { notBefore: new Date(Date.now() - yearMs), notAfter: new Date(Date.now() + yearMs) };
  const key = await signingKey(own.privateKey, folder);
  const ca = await makeCa({ subject: {}, validity, publicKey: own.publicKey, commonName: "throw-away", key });
  const cert = await makeLeaf({
    ...{ subject: {}, validity, publicKey: leaf.publicKey, issuer: { certificate: ca, key } },
    profile: { ...rootProfile, usages: ["serverAuth", "clientAuth"], names: ["127.0.0.1"] },
  });
  const material = { ca, cert, key: keyPem(leaf.privateKey) };
  for (const [name, pem] of Object.entries(material)) await writeFile(join(folder, name), pem, { mode: 0o600 });
  const flags = ["trusted-ca-file=ca", "cert-file=cert", "key-file=key", "client-cert-auth"];
  return { material, flags: flags.flatMap((flag) => [`--${flag}`, `--peer-${flag}`]) };
}
