/** The rule of new connections, judged by two real members that get its certificates and settings. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { leafIn, readableCertificates } from "../../src/adapters/pki/leaf-certificate.ts";
import { fingerprintsOf } from "../../src/adapters/pki/pem.ts";
import { crlIn } from "../../src/adapters/pki/read-crl.ts";
import { canDial } from "../../src/base/tls/can-dial.ts";
import { memberSide } from "../../src/base/tls/side.ts";
import { openssl, opensslCa, opensslLeaf, remadeCa } from "../pki/openssl.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { onVersion, seed } from "../support/matrix.ts";
import { needProgram } from "../support/programs.ts";

needProgram("openssl");

const folder = mkdtempSync(join(tmpdir(), "quorate-dial-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

opensslCa(folder, "ca");
/** The members trust a certificate with the same name and key, but with another serial than the leaves' CA has. */
const ca = remadeCa(folder, "ca");
opensslCa(folder, "other");
const usual = { names: "IP:127.0.0.1,DNS:*.peers.test", commonName: "peer" };
const leaves = {
  usual: opensslLeaf(folder, "ca", "usual", usual),
  rsa: opensslLeaf(folder, "ca", "rsa", { ...usual, newkey: ["-newkey", "rsa:2048"] }),
  ed25519: opensslLeaf(folder, "ca", "ed25519", { ...usual, newkey: ["-newkey", "ed25519"] }),
  anyUsage: opensslLeaf(folder, "ca", "any-usage", { ...usual, usages: "" }),
  otherNames: opensslLeaf(folder, "ca", "other-names", { names: "IP:127.0.0.1" }),
  revoked: opensslLeaf(folder, "ca", "revoked", usual),
  otherCa: opensslLeaf(folder, "other", "other-ca", usual),
  otherAddress: opensslLeaf(folder, "ca", "other-address", { ...usual, names: "IP:127.0.0.9" }),
  addressAsName: opensslLeaf(folder, "ca", "address-as-name", { ...usual, names: "DNS:127.0.0.1" }),
  namesItsCa: opensslLeaf(folder, "ca", "names-its-ca", {
    ...usual,
    extensions: ["authorityKeyIdentifier = keyid,issuer:always"],
  }),
  serverOnly: opensslLeaf(folder, "ca", "server-only", { ...usual, usages: "serverAuth" }),
  clientOnly: opensslLeaf(folder, "ca", "client-only", { ...usual, usages: "clientAuth" }),
  expired: opensslLeaf(folder, "ca", "expired", { ...usual, days: "-1" }),
};

const crl = join(folder, "revoked.crl");
writeFileSync(join(folder, "index"), "");
writeFileSync(join(folder, "number"), "01\n");
writeFileSync(join(folder, "ca.cnf"), "[ca]\ndefault_ca=own\n[own]\ndatabase=index\ncrlnumber=number\n");
const asCa = ["ca", "-config", "ca.cnf", "-cert", ca.cert, "-keyfile", ca.key, "-md", "sha256"];
openssl(folder, ...asCa, "-revoke", leaves.revoked.cert);
openssl(folder, ...asCa, "-gencrl", "-crldays", "30", "-out", "crl.pem");
openssl(folder, "crl", "-in", "crl.pem", "-outform", "DER", "-out", crl);

const rsaSuite = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";
const ecdsaSuite = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
const flags = {
  none: {},
  commonName: { "peer-cert-allowed-cn": "peer" },
  commonNames: { "peer-cert-allowed-cn": "other-names,peer" },
  hostName: { "peer-cert-allowed-hostname": "a.peers.test" },
  tls12: { "tls-max-version": "TLS1.2" },
  tls13: { "tls-min-version": "TLS1.3" },
  rsa: { "cipher-suites": rsaSuite },
  rsa12: { "tls-max-version": "TLS1.2", "cipher-suites": rsaSuite },
  ecdsa12: { "tls-max-version": "TLS1.2", "cipher-suites": ecdsaSuite },
  chacha12: { "tls-max-version": "TLS1.2", "cipher-suites": "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305" },
  crl: { "peer-crl-file": crl },
  bothNames: { "peer-cert-allowed-cn": "peer", "peer-cert-allowed-hostname": "a.peers.test" },
  suites13: { "tls-min-version": "TLS1.3", "cipher-suites": ecdsaSuite },
  noVersion: { "tls-min-version": "TLS1.3", "tls-max-version": "TLS1.2" },
  misspelt: { "cipher-suites": "ECDHE-RSA-AES128-GCM-SHA256" },
};

type Member = readonly [keyof typeof leaves, keyof typeof flags];
type Pair = readonly [...Member, ...Member];

const leafNames = Object.keys(leaves) as Member[0][];
const flagNames = Object.keys(flags) as Member[1][];
/** Those that work with some partner. */
const drawn = [fc.constantFrom(...leafNames.slice(0, 6)), fc.constantFrom(...flagNames.slice(0, 11))] as const;
const pairs: readonly Pair[] = [
  ...leafNames.map((leaf): Pair => [leaf, "none", "usual", "none"]),
  ...flagNames.slice(1).map((flag): Pair => ["usual", flag, "usual", "none"]),
  ["otherNames", "none", "usual", "commonName"],
  ["otherNames", "none", "usual", "commonNames"],
  ["otherNames", "none", "usual", "hostName"],
  ["revoked", "none", "usual", "crl"],
  ["usual", "tls12", "usual", "tls13"],
  ["rsa", "rsa12", "rsa", "rsa12"],
  ["rsa", "rsa12", "usual", "ecdsa12"],
  ["ed25519", "ecdsa12", "usual", "ecdsa12"],
  ...(await fc.sample(fc.tuple(...drawn, ...drawn), { seed, numRuns: 25 })),
];

const settingsOf = ([leaf, flag]: Member) => ({
  ...flags[flag],
  "peer-cert-file": leaves[leaf].cert,
  "peer-key-file": leaves[leaf].key,
  "peer-trusted-ca-file": ca.cert,
});

async function sideOf(member: Member) {
  const cas = readableCertificates(readFileSync(ca.cert, "utf8"));
  return memberSide("m", "peer", settingsOf(member), {
    certificate: leafIn(readFileSync(leaves[member[0]].cert, "utf8"), cas, Date.now()),
    trustedCas: fingerprintsOf(cas),
    crl: await crlIn(readFileSync(crl), crl, "3.6.16"),
  });
}

/** A member logs the streams that it has dialled, and the connections that fail at its own port. */
async function dialEachOther(version: string, members: readonly Member[]): Promise<boolean> {
  const ports = await freePorts(4);
  const peerUrl = (index: number) => `https://127.0.0.1:${ports[index]}`;
  const running = members.map((member, index) => {
    const clientUrl = `http://127.0.0.1:${ports[index + 2]}`;
    const all = {
      ...settingsOf(member),
      name: `m${index}`,
      "data-dir": mkdtempSync(join(folder, "data-")),
      "listen-peer-urls": peerUrl(index),
      "initial-advertise-peer-urls": peerUrl(index),
      "initial-cluster": `m0=${peerUrl(0)},m1=${peerUrl(1)}`,
      "listen-client-urls": clientUrl,
      "advertise-client-urls": clientUrl,
    };
    const words = Object.entries(all).map(([name, value]) => `--${name}=${value}`);
    const one = { child: spawn(join(etcdFolder(version), "etcd"), words), log: "" };
    one.child.stderr.on("data", (chunk) => (one.log += String(chunk)));
    const closed = once(one.child, "close");
    onTestFinished(async () => {
      one.child.kill("SIGKILL");
      await closed;
      rmSync(all["data-dir"], { recursive: true });
    });
    return one;
  });
  const rejection = /rejected connection.*(tls: |x509: |authentication failed|revoked)/;
  const haveDialled = () => running.every(({ log }) => /established TCP streaming.*stream-reader-type/.test(log));
  const haveFailed = () => running.some(({ child, log }) => child.exitCode !== null || rejection.test(log));
  await vi.waitUntil(() => haveDialled() || haveFailed(), { timeout: 120_000 });
  return haveDialled();
}

describe.each(onVersion("3.6.16", ["3.5.30", "3.6.16", "3.7.3"]))("peers of etcd %s", (version) => {
  test.each(pairs)(
    "%s with %s and %s with %s connect just when the rule says so",
    async (leaf, flag, otherLeaf, otherFlag) => {
      const members = [
        [leaf, flag],
        [otherLeaf, otherFlag],
      ] as const;
      const one = await sideOf(members[0]);
      const other = await sideOf(members[1]);
      const answers = [
        canDial({ dialler: one, listener: other, host: "127.0.0.1" }, Date.now()).answer,
        canDial({ dialler: other, listener: one, host: "127.0.0.1" }, Date.now()).answer,
      ];
      expect(answers).not.toContain("unknown");
      expect(!answers.includes("no")).toBe(await dialEachOther(version, members));
    },
  );
});
