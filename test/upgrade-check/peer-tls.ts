/** Peer certificates for a cluster by hand, also such as no careful tool would issue. OpenSSL makes them. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { HandCluster } from "./by-hand.ts";

export interface Issue {
  /** Further arguments of the command that signs it. */
  readonly signing?: string;
  readonly usage?: string;
  readonly commonName?: string;
}

export interface PeerTls extends Issue {
  /** Linux dials every address of the loopback from 127.0.0.1. */
  readonly host?: string;
  readonly caSigning?: string;
  readonly rsaBits?: number;
}

function openssl({ folder }: HandCluster, words: string) {
  execFileSync("openssl", words.trim().split(/ +/), { cwd: folder, stdio: "pipe" });
}

export function makeKey(cluster: HandCluster, name: string, rsaBits?: number) {
  const kind =
    rsaBits === undefined ? "EC -pkeyopt ec_paramgen_curve:P-256" : `RSA -pkeyopt rsa_keygen_bits:${rsaBits}`;
  openssl(cluster, `genpkey -algorithm ${kind} -out ${name}.key`);
}

export function makeCa(cluster: HandCluster, signing = "") {
  makeKey(cluster, "ca");
  openssl(cluster, `req -x509 -key ca.key -subj /CN=ca -days 30 -out ca.crt ${signing}`);
}

/** Replaces the certificate, which all members share. */
export function issue(
  cluster: HandCluster,
  { signing = "", usage = "serverAuth,clientAuth", commonName = "peer" }: Issue = {},
) {
  const { hostname } = new URL(cluster.first.flags["initial-advertise-peer-urls"] ?? "");
  const name = `${hostname === "localhost" ? "DNS" : "IP"}:${hostname}`;
  writeFileSync(join(cluster.folder, "peer.ext"), `subjectAltName=${name}\nextendedKeyUsage=${usage}\n`);
  openssl(cluster, `req -new -key peer.key -subj /CN=${commonName} -out peer.csr`);
  openssl(cluster, `x509 -req -in peer.csr -CA ca.crt -CAkey ca.key -extfile peer.ext -out peer.crt ${signing}`);
}

export function addCrlInPem(cluster: HandCluster) {
  writeFileSync(join(cluster.folder, "index"), "");
  writeFileSync(join(cluster.folder, "number"), "01\n");
  writeFileSync(join(cluster.folder, "ca.cnf"), "[ca]\ndefault_ca=own\n[own]\ndatabase=index\ncrlnumber=number\n");
  openssl(cluster, "ca -config ca.cnf -gencrl -cert ca.crt -keyfile ca.key -md sha256 -crldays 30 -out revoked.crl");
  for (const { flags } of cluster.members) flags["peer-crl-file"] = join(cluster.folder, "revoked.crl");
}

export function securePeers(cluster: HandCluster, { host = "127.0.0.1", caSigning, rsaBits, ...leaf }: PeerTls = {}) {
  for (const { flags } of cluster.members) {
    const { port } = new URL(flags["listen-peer-urls"] ?? "");
    Object.assign(flags, {
      "listen-peer-urls": `https://${host}:${port}`,
      "initial-advertise-peer-urls": `https://${host}:${port}`,
      "peer-cert-file": join(cluster.folder, "peer.crt"),
      "peer-key-file": join(cluster.folder, "peer.key"),
      "peer-trusted-ca-file": join(cluster.folder, "ca.crt"),
    });
  }
  makeCa(cluster, caSigning);
  makeKey(cluster, "peer", rsaBits);
  issue(cluster, leaf);
}
