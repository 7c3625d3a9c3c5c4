/**
 * Checks the content of issued certificates with openssl.
 * @module-tag slow
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import type { KeyAlgorithm } from "../../src/cluster-file/spec.ts";
import { endpoint, exampleMember, exampleSpec } from "./example-spec.ts";
import { describe, openssl, verify } from "./openssl.ts";
import { testFolder } from "./test-folder.ts";

const algorithms: readonly [KeyAlgorithm, string, string][] = [
  ["ecdsa-p256", "NIST CURVE: P-256", "ecdsa-with-SHA256"],
  ["ecdsa-p384", "NIST CURVE: P-384", "ecdsa-with-SHA384"],
  ["ed25519", "ED25519", "ED25519"],
  ["rsa-2048", "(2048 bit)", "sha256WithRSAEncryption"],
  ["rsa-3072", "(3072 bit)", "sha256WithRSAEncryption"],
  ["rsa-4096", "(4096 bit)", "sha256WithRSAEncryption"],
];

test.each(algorithms)(
  "%s: openssl verifies every certificate strictly for its purpose",
  async (algorithm, key, signature) => {
    const folder = testFolder();
    const authority = openAuthority(exampleSpec(folder, { algorithm }));
    await Promise.all([authority.issue("kube-node1"), authority.client()]);
    const pki = join(folder, "pki");
    const ca = readFileSync(join(pki, "ca.pem"), "utf8");
    const live = join(pki, "members", "kube-node1", "live");
    for (const name of ["server", "peer"]) {
      const pem = readFileSync(join(live, `${name}.pem`), "utf8");
      expect(verify(folder, "sslserver", ca, pem)).toBe("leaf.pem: OK");
      expect(verify(folder, "sslclient", ca, pem)).toBe("leaf.pem: OK");
      expect(describe(pem)).toContain(key);
      expect(describe(pem)).toContain(`Signature Algorithm: ${signature}`);
      const fromKey = openssl(folder, "pkey", "-in", join(live, `${name}-key.pem`), "-pubout");
      expect(openssl(folder, "x509", "-in", join(live, `${name}.pem`), "-noout", "-pubkey")).toBe(fromKey);
    }
    for (const name of ["root", "probe"]) {
      const pem = readFileSync(join(pki, "client", "live", `${name}.pem`), "utf8");
      expect(verify(folder, "sslclient", ca, pem)).toBe("leaf.pem: OK");
      expect(verify(folder, "sslserver", ca, pem)).toContain("unsuitable certificate purpose");
    }
  },
  120_000,
);

async function issued(
  tls: Parameters<typeof exampleSpec>[1] = {},
  member = exampleMember("a", "10.64.3.7"),
): Promise<{
  ca: string;
  server: string;
  peer: string;
  root: string;
  probe: string;
}> {
  const folder = testFolder();
  const authority = openAuthority(exampleSpec(folder, tls, { members: [member] }));
  await Promise.all([authority.issue(member.name), authority.client()]);
  const read = (...path: string[]): string => describe(readFileSync(join(folder, "pki", ...path), "utf8"));
  return {
    ca: read("ca.pem"),
    server: read("members", member.name, "live", "server.pem"),
    peer: read("members", member.name, "live", "peer.pem"),
    root: read("client", "live", "root.pem"),
    probe: read("client", "live", "probe.pem"),
  };
}

/** The line after a heading of openssl's text. */
const under = (text: string, heading: string): string =>
  new RegExp(`${heading}.*\\n\\s*(.*)`).exec(text)?.[1]?.trim() ?? "absent";

test("the CA may sign only leaf certificates", async () => {
  const { ca } = await issued();
  expect(ca).toContain("Subject: CN=demo etcd CA,OU=System,O=k8s,C=JP");
  expect(under(ca, "Basic Constraints: critical")).toBe("CA:TRUE, pathlen:0");
  expect(under(ca, "Key Usage: critical")).toBe("Certificate Sign, CRL Sign");
  expect(ca).toContain("X509v3 Subject Key Identifier");
});

test("a server certificate covers its member's addresses and loopback, and also allows client use", async () => {
  const { server } = await issued({ sans: ["etcd.example.org", "*.etcd.example.org", "192.0.2.1"] });
  expect(server).toContain("Subject: CN=a,OU=System,O=k8s,C=JP");
  expect(under(server, "Extended Key Usage")).toBe("TLS Web Server Authentication, TLS Web Client Authentication");
  expect(under(server, "Alternative Name")).toBe(
    "IP Address:10.64.3.7, DNS:localhost, IP Address:127.0.0.1, IP Address:0:0:0:0:0:0:0:1, " +
      "DNS:etcd.example.org, DNS:*.etcd.example.org, IP Address:192.0.2.1",
  );
  expect(under(server, "Basic Constraints: critical")).toBe("CA:FALSE");
  expect(under(server, "Key Usage: critical")).toBe("Digital Signature");
  expect(server).toContain("X509v3 Authority Key Identifier");
});

test("a peer certificate has the peers' CN, the member's own addresses and the further names", async () => {
  const { peer } = await issued({ sans: ["etcd.example.org"] });
  expect(peer).toContain("Subject: CN=demo-peer,");
  expect(under(peer, "Extended Key Usage")).toBe("TLS Web Server Authentication, TLS Web Client Authentication");
  expect(under(peer, "Alternative Name")).toBe("IP Address:10.64.3.7, DNS:etcd.example.org");
});

test("with two networks the peer certificate covers both, since either can be the source of a connection", async () => {
  const member = exampleMember("a", "10.64.3.7", {
    peer: endpoint("fd00::7", 2380),
    client: endpoint("a.example.org", 2379, ["10.64.3.7", "127.0.0.1"]),
  });
  const { server, peer } = await issued({}, member);
  expect(under(peer, "Alternative Name")).toBe("IP Address:FD00:0:0:0:0:0:0:7, DNS:a.example.org");
  expect(under(server, "Alternative Name")).toContain("DNS:a.example.org, IP Address:10.64.3.7, DNS:localhost");
});

test("certificates of a member that binds every address contain only its advertised addresses", async () => {
  const member = exampleMember("a", "fd00::7", {
    client: endpoint("fd00::7", 2379, ["::", "::1"]),
    peer: endpoint("fd00::7", 2380, ["::"]),
  });
  const { server, peer } = await issued({}, member);
  expect(under(server, "Alternative Name")).not.toMatch(/0:0:0:0:0:0:0:0|0\.0\.0\.0/);
  expect(under(peer, "Alternative Name")).toBe("IP Address:FD00:0:0:0:0:0:0:7");
});

test("a peer certificate for loopback covers every name of loopback", async () => {
  const { peer } = await issued({}, exampleMember("a", "127.0.0.1"));
  expect(under(peer, "Alternative Name")).toBe("IP Address:127.0.0.1, DNS:localhost, IP Address:0:0:0:0:0:0:0:1");
});

test("the root client and the probe are no servers and have no alternative names, and only root signs documents", async () => {
  const { root, probe } = await issued();
  expect(root).toContain("Subject: CN=root,");
  expect(probe).toContain("Subject: CN=demo-peer,");
  expect(under(root, "Extended Key Usage")).toBe("TLS Web Client Authentication, 1.3.6.1.5.5.7.3.36");
  expect(under(probe, "Extended Key Usage")).toBe("TLS Web Client Authentication");
  for (const client of [root, probe]) expect(client).not.toContain("Alternative Name");
});

test("RSA certificates also allow key encipherment", async () => {
  const { server } = await issued({ algorithm: "rsa-2048" });
  expect(under(server, "Key Usage: critical")).toBe("Digital Signature, Key Encipherment");
});

test("serial numbers are positive, long and unique", async () => {
  const texts = Object.values(await issued());
  const serials = texts.map((text) => under(text, "Serial Number:").replaceAll(":", ""));
  expect(new Set(serials).size).toBe(texts.length);
  for (const serial of serials) expect(serial).toMatch(/^[4-7][0-9a-f]{35}$/);
});

test("openssl reads the dates of a CA that is valid for 876000 hours", async () => {
  const folder = testFolder();
  const authority = openAuthority(exampleSpec(folder, { caDays: 36_500, leafDays: 36_000 }), {
    clock: { now: () => Date.UTC(2026, 0, 1) },
  });
  await authority.issue("kube-node1");
  const text = describe(readFileSync(join(folder, "pki", "ca.pem"), "utf8"));
  expect(text).toContain("Not Before: Dec 31 23:50:00 2025 GMT");
  expect(text).toContain("Not After : Dec  8 00:00:00 2125 GMT");
  const leaf = readFileSync(join(folder, "pki", "members", "kube-node1", "live", "server.pem"), "utf8");
  expect(describe(leaf)).toContain("Not After : Jul 26 00:00:00 2124 GMT");
  const tbs = openssl(folder, "asn1parse", "-in", join(folder, "pki", "ca.pem"));
  expect(tbs).toMatch(/UTCTIME\s+:251231235000Z/);
  expect(tbs).toMatch(/GENERALIZEDTIME\s+:21251208000000Z/);
});

test("subject fields keep special characters", async () => {
  const { ca } = await issued({
    subject: { C: "JP", ST: "東京", L: "#0a0b", O: 'A "quoted\\" + name, Ltd=1', OU: "" },
  });
  expect(ca).toContain('Subject: CN=demo etcd CA,O=A \\"quoted\\\\\\" \\+ name\\, Ltd=1,L=\\#0a0b,ST=東京,C=JP');
});
