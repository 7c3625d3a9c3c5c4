/**
 * Certificates on which OpenSSL and Go disagree. quorate must judge them as etcd does, and so as Go.
 * @module-tag slow
 */
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { Connection } from "../../src/adapters/etcd/transport/connection.ts";
import { httpGet } from "../../src/adapters/etcd/transport/http-get.ts";
import { unary } from "../../src/adapters/etcd/transport/request.ts";
import { chainTo } from "../../src/adapters/pki/chain.ts";
import { leafIn, readableCertificates } from "../../src/adapters/pki/leaf-certificate.ts";
import { servedCertificate } from "../../src/adapters/pki/served.ts";
import { isIssuedBy } from "../../src/base/tls/issuer.ts";
import { covers } from "../../src/base/tls/names.ts";
import { described } from "../../src/engine/diagnosis/evidence/certificates.ts";
import { textMethod } from "../etcd/transport/text-method.ts";
import { answer, fakeGrpcServer } from "../support/fake-grpc-server.ts";
import { opensslCa, opensslLeaf, remadeCa, type CertificateFiles } from "./openssl.ts";
import { testFolder } from "./test-folder.ts";
import { certificatesInPem } from "../../src/base/tls/parse.ts";

const read = ({ cert, key }: CertificateFiles): CertificateFiles => ({
  cert: readFileSync(cert, "utf8"),
  key: readFileSync(key, "utf8"),
});

const namesItsCa = { names: "IP:127.0.0.1", extensions: ["authorityKeyIdentifier = keyid,issuer:always"] };

/** @param options of `openssl req` for the CA that is made again */
function underRemadeCa(options: readonly string[], days = "30"): CertificateFiles & { readonly ca: string } {
  const folder = testFolder();
  opensslCa(folder, "ca");
  const leaf = opensslLeaf(folder, "ca", "leaf", { ...namesItsCa, days });
  return { ...read(leaf), ca: read(remadeCa(folder, "ca", options)).cert };
}

test("the names of a certificate are read once, however often its issuer is looked for", () => {
  const { cert, ca } = underRemadeCa([]);
  const issuer = new X509Certificate(ca);
  const leaf = new X509Certificate(cert);
  const encoded = vi.spyOn(leaf, "raw", "get");
  expect([isIssuedBy(leaf, issuer), isIssuedBy(leaf, issuer), isIssuedBy(issuer, leaf)]).toEqual([true, true, false]);
  expect(encoded).toHaveBeenCalledOnce();
});

const remade = [
  ["another serial", true, []],
  ["another key identifier", true, ["-addext", "subjectKeyIdentifier = 01:02:03:04"]],
  ["its own serial in it", true, ["-addext", "authorityKeyIdentifier = keyid,issuer:always"]],
  ["another subject", false, ["-subj", "/CN=other"]],
  ["its subject in another case", false, ["-subj", "/C=JP/O=K8S/CN=ca"]],
  ["no right to sign", false, ["-addext", "keyUsage = digitalSignature"]],
  ["CA:FALSE", false, ["-addext", "basicConstraints = CA:FALSE"]],
] as const;

test.each(remade)("a CA that was made again with the same key and %s is the issuer: %s", (_, isIssuer, options) => {
  const { cert, ca } = underRemadeCa(options);
  const cas = readableCertificates(ca);
  const chains = readableCertificates(cert).flatMap((leaf) => chainTo(cas, leaf, []) ?? []);
  expect([chains.length > 0, leafIn(cert, cas, Date.now())?.issuers?.length === 1]).toEqual([isIssuer, isIssuer]);
});

async function httpsPort(pair: CertificateFiles): Promise<number> {
  const server = createServer(pair, (_, response) => response.end("hello")).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

/** Each gets a CA of its own, so that none relies on what another has learned. */
const clients: Readonly<Record<string, (pair: CertificateFiles, ca: string) => Promise<unknown>>> = {
  async gRPC(pair, ca) {
    const folder = testFolder();
    const own = read(opensslCa(folder, "clients"));
    const client = read(opensslLeaf(folder, "clients", "client"));
    const server = await fakeGrpcServer((stream) => answer(stream, ["hello"]), { ...pair, ca: own.cert });
    const connection = new Connection(server.url, { tls: async () => ({ ca, ...client }) });
    onTestFinished(() => connection.close().then(() => server.close()));
    return unary(connection, textMethod, "hi", { deadline: 20_000 });
  },
  HTTP: async (pair, ca) =>
    httpGet(`https://127.0.0.1:${await httpsPort(pair)}`, "/", { tls: async () => ({ ca }) }, 20_000),
  async "the reader of certificates"(pair, ca) {
    const { reason } = await servedCertificate("127.0.0.1", await httpsPort(pair), { ca }, 20_000);
    if (reason !== undefined) throw new Error(reason);
  },
};

test.each(Object.entries(clients))("%s accepts a server under such a CA at the first attempt", async (_, connect) => {
  for (const [, , options] of remade.slice(0, 3)) {
    const { ca, cert, key } = underRemadeCa(options);
    await expect(connect({ cert, key }, ca).then(() => "accepted")).resolves.toBe("accepted");
  }
});

test.each(Object.entries(clients))("%s still applies every other check", async (_, connect) => {
  const limited = underRemadeCa(["-addext", "nameConstraints = permitted;IP:10.0.0.0/255.0.0.0"]);
  const ofOtherKey = { ...underRemadeCa([]), ca: underRemadeCa([]).ca };
  const noCa = underRemadeCa(["-addext", "basicConstraints = CA:FALSE"]);
  for (const { ca, cert, key } of [underRemadeCa([], "-1"), limited, ofOtherKey, noCa])
    await expect(connect({ cert, key }, ca)).rejects.toThrow(/./);
});

test.each(Object.entries(clients))(
  "%s trusts an intermediate CA without its root, and no sibling",
  async (_, connect) => {
    const folder = testFolder();
    opensslCa(folder, "root");
    const [issuer, sibling] = ["issuer", "sibling"].map(
      (name) => read(opensslLeaf(folder, "root", name, { ca: true })).cert,
    );
    const pair = read(opensslLeaf(folder, "issuer", "leaf", { names: "IP:127.0.0.1" }));
    await expect(connect(pair, issuer ?? "").then(() => "accepted")).resolves.toBe("accepted");
    await expect(connect(pair, sibling ?? "")).rejects.toThrow(/./);
  },
);

test.each([
  ["IP:127.0.0.1", "127.0.0.1", true],
  ["IP:::1", "::1", true],
  ["DNS:127.0.0.1", "127.0.0.1", false],
  ["DNS:::1", "::1", false],
  ["DNS:*.0.0.1", "127.0.0.1", false],
  ["URI:localhost", "localhost", false],
  ["DNS:localhost", "localhost", true],
])("the name %s covers %s: %s", (names, host, isCovered) => {
  const folder = testFolder();
  opensslCa(folder, "ca");
  const { cert } = read(opensslLeaf(folder, "ca", "leaf", { names }));
  const inPlans = leafIn(cert, [], Date.now())?.names ?? [];
  const inDoctor = certificatesInPem(cert).flatMap((leaf) => described(leaf).names);
  expect([covers(inPlans, host), covers(inDoctor, host)]).toEqual([isCovered, isCovered]);
});
