/** The cluster files from which edits start. */
import { crl, pair, pairs, pkiFile } from "./certificates.ts";
import { changed, type Changes, type File } from "./edit.ts";

export const suitesFor = (key: "RSA" | "ECDSA"): string =>
  `TLS_ECDHE_${key}_WITH_AES_128_GCM_SHA256,TLS_ECDHE_${key}_WITH_AES_256_GCM_SHA384`;

export const onlySuitesFor = (key: "RSA" | "ECDSA"): Changes => ({
  "etcd.settings.tls-max-version": "TLS1.2",
  "etcd.settings.cipher-suites": suitesFor(key),
});

const supplied = { "tls.ca.cert": pkiFile("ca.pem"), "tls.certificates": pairs("hosts"), "tls.client": pair("client") };

export const ofOtherCa: Changes = { "tls.certificates": pairs("other-ca"), "tls.client": pair("client-other-ca") };

export const users: Changes = {
  "auth.roles": { reader: ["read /app/*"], writer: ["readwrite /app/*"] },
  "auth.users.app": { roles: ["reader"], certificate: true },
  "auth.users.report": { roles: ["reader"], certificate: true },
};

const bases = {
  own: {},
  "without-auth": {},
  plaintext: { tls: "off" },
  "given-ca": { "tls.ca": pair("ca") },
  explicit: { "tls.ca": pair("ca"), "tls.peers": "own", "tls.peer-name": "trial-peer", "tls.revocation": true },
  open: { "tls.peers": "any", "tls.clients": "any", "tls.sans": ["etcd.example"], "tls.keys": "host" },
  "peer-ca": { "tls.ca": pair("ca"), "tls.peer-ca": pair("other-ca") },
  shared: { "tls.ca": pair("ca"), "tls.certificates": pair("shared") },
  supplied,
  "rsa-suites": { ...supplied, "tls.certificates": pairs("rsa"), ...onlySuitesFor("RSA") },
  guarded: {
    ...supplied,
    "tls.client": pair("shared"),
    "auth.users.etcd": { roles: ["root"], certificate: true },
    "etcd.settings.peer-cert-allowed-hostname": "etcd.example",
    "etcd.settings.peer-crl-file": crl("renewed"),
    "etcd.settings.client-crl-file": crl("unused"),
  },
  "both-cas": { ...supplied, "tls.ca.cert": pkiFile("both-cas.pem") },
  "next-ca": { ...ofOtherCa, "tls.ca.cert": pkiFile("both-cas.pem") },
  users: { "tls.ca": pair("ca"), ...users },
} satisfies Record<string, Changes>;

export type BaseName = keyof typeof bases;

/** All other files have authentication, as `init` writes it. */
const withoutAuth: readonly BaseName[] = ["without-auth", "plaintext", "open"];

/** @param placement says where the members run */
export function baseFile(base: BaseName, version: string, placement: Changes): File {
  const members = [0, 1, 2].map((index) => ({
    name: `m${index}`,
    address: "127.0.0.1",
    client: { port: `2000${index}` },
    peer: { port: `2010${index}` },
  }));
  const auth = withoutAuth.includes(base) ? {} : { "auth.enabled": true, "auth.accept-weak-roles": true };
  return changed({ name: "trial", etcd: { version }, members }, placement, auth, bases[base]);
}
