/**
 * Keys that stay on the host: quorate signs a request, and uses only the public key in it.
 * @module-tag slow
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { exampleSpec } from "./example-spec.ts";
import { describe, openssl, verify } from "./openssl.ts";
import { testFolder } from "./test-folder.ts";

/** A request by openssl for a name and CA rights that must not be granted. */
function greedyRequest(folder: string, name: string, newkey: readonly string[]): string {
  const extensions = ["-addext", "subjectAltName=DNS:evil.example", "-addext", "basicConstraints=CA:TRUE"];
  const files = ["-keyout", `${name}-key.pem`, "-out", `${name}.csr`];
  openssl(folder, "req", "-new", "-nodes", ...newkey, "-subj", "/CN=root", ...extensions, ...files);
  return openssl(folder, "req", "-in", `${name}.csr`);
}

const ellipticCurve = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1"];

test.each([
  ["ecdsa-p256", ellipticCurve],
  ["ecdsa-p384", ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:secp384r1"]],
  ["rsa-2048", ["-newkey", "rsa:2048"]],
  ["ed25519", ["-newkey", "ed25519"]],
])("signs openssl's %s requests for their keys, and ignores the names in them", async (_name, newkey) => {
  const folder = testFolder();
  const authority = openAuthority(exampleSpec(folder));
  const request = { server: greedyRequest(folder, "server", newkey), peer: greedyRequest(folder, "peer", newkey) };
  const signed = await authority.sign("kube-node1", request);
  expect(verify(folder, "sslserver", signed.ca, signed.server)).toBe("leaf.pem: OK");
  expect(verify(folder, "sslclient", signed.ca, signed.peer)).toBe("leaf.pem: OK");
  writeFileSync(join(folder, "signed.pem"), signed.peer);
  expect(openssl(folder, "x509", "-in", "signed.pem", "-noout", "-pubkey")).toBe(
    openssl(folder, "pkey", "-in", "peer-key.pem", "-pubout"),
  );
  for (const pem of [signed.server, signed.peer]) {
    expect(describe(pem)).not.toContain("evil.example");
    expect(describe(pem)).toContain("CA:FALSE");
  }
  expect(describe(signed.peer)).toContain("CN=demo-peer,");
  const { ca, server, peer, generation } = signed;
  expect(authority.judge("kube-node1", { ca, server, peer }, Date.now())).toMatchObject({ state: "ok" });
  expect(generation).toMatch(/^[0-9a-f]{16}$/);
});

test("refuses a request that is altered, malformed or for a weak key", async () => {
  const folder = testFolder();
  const authority = openAuthority(exampleSpec(folder));
  const [request, other] = [greedyRequest(folder, "a", ellipticCurve), greedyRequest(folder, "b", ellipticCurve)];
  const der = (pem: string): Buffer => Buffer.from(pem.replace(/-----[^-]+-----/g, ""), "base64");
  const forged = Buffer.concat([der(request).subarray(0, -70), der(other).subarray(-70)]);
  const text = `-----BEGIN CERTIFICATE REQUEST-----\n${forged.toString("base64")}\n-----END CERTIFICATE REQUEST-----\n`;
  const refused = async (server: string): Promise<unknown> =>
    authority.sign("kube-node1", { server, peer: request }).catch((error: unknown) => error);
  expect(await refused(text)).toMatchObject({ code: "E_CSR" });
  expect(await refused("hello")).toMatchObject({
    code: "E_CSR",
    message: "the server request of kube-node1: cannot be read",
  });
  expect(await refused("")).toMatchObject({ code: "E_CSR" });
  const weak = greedyRequest(folder, "weak", ["-newkey", "rsa:1024"]);
  expect(await refused(weak)).toMatchObject({ code: "E_CERT_WEAK", details: { found: "RSA 1024" } });
});

test("stores no key of the host on this machine", async () => {
  const folder = testFolder();
  const authority = openAuthority(exampleSpec(folder));
  const request = greedyRequest(folder, "a", ellipticCurve);
  await authority.sign("kube-node1", { server: request, peer: request });
  expect(await authority.stored("kube-node1")).toBeUndefined();
});
