/** Go demands an extended key usage of every certificate in a chain, so the fault may be that of a CA. */
import { expect, test } from "vitest";
import type { Usage } from "../../src/base/tls/certificate.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import { accessToFiles } from "../../src/engine/diagnosis/evidence/access.ts";
import type { CertificateEvidence, ServedEvidence } from "../../src/engine/diagnosis/evidence/api-evidence.ts";
import type { MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { logOf } from "./sample-evidence.ts";

const both: Usage[] = ["serverAuth", "clientAuth"];
const certificate = (subject: string, issuer: string, usages: Usage[]): CertificateEvidence => ({
  subject,
  issuer,
  usages,
  notBefore: 0,
  notAfter: 2e12,
  names: [],
});

const leaf = certificate("CN=m", "CN=Web CA", both);
const root = certificate("CN=Root", "CN=Root", both);
const error = "tls: failed to verify certificate: x509: certificate specifies an incompatible key usage";
const rejected = {
  kind: "rejected",
  count: 99,
  fields: { reason: "key-usage", port: "peer", source: "10.0.0.2", error },
};

function diagnosed(served: ServedEvidence | undefined, names: readonly string[] = ["a", "b", "c"]): Diagnosis {
  const settings = { "initial-cluster": "a=https://10.0.0.1:2380,b=https://10.0.0.2:2380,c=https://10.0.0.3:2380" };
  const log = logOf({ kind: "start" }, { kind: "campaign" }, rejected);
  const members = names.map((name): MemberEvidence => ({ name, served, log, settings: { ...settings, name } }));
  return diagnose({ at: 1, access: accessToFiles, sources: [], members });
}

test("a trusted CA that is limited to serverAuth is named, and the cluster is down", () => {
  const authorities = [certificate("CN=Web CA", "CN=Root", ["serverAuth"]), root];
  const { summary, findings } = diagnosed({ peer: leaf, authorities });
  expect(summary).toMatch(/^the cluster is down/);
  expect(findings[0]).toMatchObject({ id: "key-usage", impact: "down", certainty: "certain" });
  expect(findings[0]?.what).toMatch(/the CA "CN=Web CA" .*clientAuth/);
});

test("where the leaves have both usages, their issuer is named although it was not seen", () => {
  const [finding] = diagnosed({ peer: leaf, authorities: [root] }).findings;
  expect(finding?.what).toContain('"CN=Web CA"');
  expect(finding?.next).not.toContain("issue it again with both");
});

test("where no certificate was seen, it may be a leaf or a CA", () => {
  expect(diagnosed(undefined).findings[0]?.what).toContain("or a CA in its chain");
});

test("no CA is blamed for a leaf that lacks the usage", () => {
  const peer = certificate("CN=m", "CN=Web CA", ["serverAuth"]);
  expect(diagnosed({ peer, authorities: [root] }).findings[0]?.what).not.toContain("Web CA");
});

test("one member without a leader does not show that the cluster is down", () => {
  expect(diagnosed(undefined, ["a"]).summary).not.toContain("down");
});
