/** When a plan may install certificates on hosts that have another CA than the records. */
import { expect, test } from "vitest";
import type { CertificateCheck } from "../../src/adapters/pki/authority.ts";
import type { TlsSpec } from "../../src/cluster-file/spec.ts";
import { converge } from "../../src/engine/plan/converge.ts";
import { otherCaHazards } from "../../src/engine/plan/hazards/other-ca.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { observationOf, type Situation } from "./observed.ts";
import { otherwise } from "./world-of.ts";

const own: CertificateCheck = { state: "ok", reasons: [], foreignCa: false, trustedCas: ["ours"], notAfter: undefined };
const other: CertificateCheck = { ...own, state: "wrong", foreignCa: true, trustedCas: ["theirs"] };
const pair = { cert: "/ca.pem", key: "/ca-key.pem" };
const tls = sampleSpec().tls as TlsSpec;
const supplied: TlsSpec = { ...tls, ca: { kind: "given", ...pair } };

/** The members are stopped, and those that have another CA get new certificates. */
function verdictsOn(checks: readonly CertificateCheck[], spec: Situation["spec"] = {}): string[] {
  const trust = Object.fromEntries(checks.map((check, index) => ["abc"[index]!, check]));
  const wrong = Object.keys(trust).filter((name) => trust[name]?.foreignCa);
  const ours = ["ours"];
  const situation: Situation = {
    members: "stopped; stopped; stopped",
    spec,
    of: Object.fromEntries(wrong.map((name) => [name, { trust: "wrong" }])),
    observation: { trust, trustAnchors: { first: ours, desired: ours, trusted: ours, signing: ours, waiting: [] } },
  };
  const { request, facts } = otherwise(situation);
  const context = { ...request, request, facts, observation: observationOf(situation), recordedClusterId: "f" };
  return otherCaHazards(context, converge(request, facts, [])).map(({ severity }) => severity);
}

const refused = ["refuse", "refuse", "refuse"];
const all = (check: CertificateCheck): CertificateCheck[] => [check, check, check];

test("all hosts with another CA refuse the plan, also beside a supplied one", () => {
  expect([verdictsOn(all(other)), verdictsOn(all(other), { tls: supplied })]).toEqual([refused, refused]);
});

test("a stopped member that has missed a rotation is repaired", () => {
  expect(verdictsOn([own, other, own])).toEqual(["warn"]);
});

test("a supplied CA that has expired is replaced, but an own one is not replaced from old records", () => {
  const expired = all({ ...other, caExpired: true });
  expect([verdictsOn(expired, { tls: supplied }), verdictsOn(expired)]).toEqual([["warn"], refused]);
});

test("the peers' CA is changed", () => {
  const ofPeers = all({ ...other, reasons: ["peer-ca: the file contains another CA"], hasWrongPeerCa: true });
  expect(verdictsOn(ofPeers, { tls: { ...supplied, peerCa: pair } })).toEqual(["warn"]);
});
