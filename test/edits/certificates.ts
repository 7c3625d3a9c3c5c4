/** The certificates that cluster files supply. openssl makes them in `pki`, beside the cluster's directory. */
import { appendFileSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { openssl, opensslCa, opensslLeaf } from "../pki/openssl.ts";
import type { Value } from "./edit.ts";

type Request = NonNullable<Parameters<typeof opensslLeaf>[3]> & {
  readonly issuer?: string;
  readonly commonName?: string;
};

const members = ["m0", "m1", "m2"];
const rsa = ["-newkey", "rsa:2048"];

/** Each set has a pair for every member. By default, its common name is the member's host name. */
const sets = {
  hosts: {},
  renewed: {},
  rsa: { newkey: rsa },
  ed25519: { newkey: ["-newkey", "ed25519"] },
  "peer-name": { commonName: "trial-peer" },
  "other-name": { commonName: "etcd-peers" },
  "other-ca": { issuer: "other-ca" },
  intermediate: { issuer: "intermediate" },
  "server-only": { usages: "serverAuth" },
  "no-address": { names: "DNS:etcd.example" },
  "only-address": { names: "IP:127.0.0.1" },
  expired: { days: "0" },
} satisfies Record<string, Request>;

const client = { commonName: "root", usages: "clientAuth", names: "DNS:operator.example" };

const singles = {
  shared: { commonName: "etcd" },
  client,
  "client-renewed": client,
  "client-rsa": { ...client, newkey: rsa },
  "client-other-ca": { ...client, issuer: "other-ca" },
  "client-other-name": { ...client, commonName: "nobody", names: "DNS:nobody.example" },
  "client-server-only": { ...client, usages: "serverAuth" },
} satisfies Record<string, Request>;

/** The certificate that each CRL revokes. */
const lists = {
  unused: "client-renewed",
  "version-1": "client-renewed",
  client: "client",
  member: "hosts-m1",
  renewed: "renewed-m1",
};

export const pkiFile = (name: string): string => `../pki/${name}`;

const filesOf = (name: string): Value => ({ cert: pkiFile(`${name}.pem`), key: pkiFile(`${name}-key.pem`) });

export const pair = (name: keyof typeof singles | "ca" | "other-ca"): Value => filesOf(name);

export const pairs = (set: keyof typeof sets, names: readonly string[] = members): Value =>
  Object.fromEntries(names.map((name) => [name, filesOf(`${set}-${name}`)]));

/** etcd itself opens a CRL, so its path is absolute. */
export const crl = (name: keyof typeof lists | "missing"): string => `\${PKI}/${name}.crl`;

function issue(directory: string, name: string, { issuer = "ca", commonName = name, ...request }: Request): void {
  const names = "IP:127.0.0.1, DNS:localhost, DNS:etcd.example";
  const { cert, key } = opensslLeaf(directory, issuer, commonName, { names, days: "365", ...request });
  if (issuer === "intermediate") appendFileSync(cert, readFileSync(join(directory, "intermediate.pem")));
  renameSync(cert, join(directory, `${name}.pem`));
  renameSync(key, join(directory, `${name}-key.pem`));
}

function revoke(directory: string, list: string, certificate: string): void {
  writeFileSync(join(directory, "index.txt"), "");
  writeFileSync(join(directory, "number"), "01\n");
  // Without a number, openssl makes a CRL of version 1, which newer versions of etcd cannot read.
  const number = list === "version-1" ? "" : "crlnumber = number\n";
  writeFileSync(join(directory, "ca.cnf"), `[ca]\ndefault_ca = own\n[own]\ndatabase = index.txt\n${number}`);
  const signer = ["ca", "-config", "ca.cnf", "-cert", "ca.pem", "-keyfile", "ca-key.pem", "-md", "sha256"];
  openssl(directory, ...signer, "-revoke", `${certificate}.pem`);
  openssl(directory, ...signer, "-gencrl", "-crldays", "30", "-out", "crl.pem");
  openssl(directory, "crl", "-in", "crl.pem", "-outform", "DER", "-out", `${list}.crl`);
}

export function makeCertificates(directory: string): void {
  mkdirSync(directory);
  const cas = ["ca", "other-ca"].map((name) => opensslCa(directory, name, ["-days", "3650"]));
  writeFileSync(join(directory, "both-cas.pem"), cas.map(({ cert }) => readFileSync(cert, "utf8")).join(""));
  opensslLeaf(directory, "ca", "intermediate", { ca: true, usages: "", days: "1000" });
  for (const [set, request] of Object.entries(sets))
    for (const name of members) issue(directory, `${set}-${name}`, { commonName: `${name}.example`, ...request });
  for (const [name, request] of Object.entries(singles)) issue(directory, name, request);
  for (const [list, certificate] of Object.entries(lists)) revoke(directory, list, certificate);
}
