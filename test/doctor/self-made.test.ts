/** Expired certificates that etcd has made itself, with --auto-tls. No CA can sign them again. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import type { ServedEvidence } from "../../src/engine/diagnosis/evidence/api-evidence.ts";
import type { MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { healthy } from "./sample-evidence.ts";

const expired = { subject: "O=etcd", issuer: "O=etcd", notBefore: 0, notAfter: healthy.at - 1, names: [] };
const ofCa = { ...expired, subject: "CN=a", issuer: "CN=ca" };

function diagnosed(served: ServedEvidence, changes: Partial<MemberEvidence> = {}): Diagnosis {
  const settings = { "data-dir": "/var/lib/etcd" };
  const members = healthy.members.map((member) => ({ ...member, served, settings, ...changes }));
  return diagnose({ ...healthy, access: { kind: "connection", flags: " --ssh a" }, members });
}

test("each member gets its fixtures set aside and is restarted, before the next one", () => {
  const { findings } = diagnosed({ client: expired, peer: expired });
  expect(findings).toMatchObject([{ id: "certificate-expired", impact: "risk" }]);
  expect(findings[0]?.breaksRestart).toBeUndefined();
  expect(findings[0]?.steps.slice(0, 4).map(({ text }) => text)).toEqual([
    "on the host of a, run `mv /var/lib/etcd/fixtures /var/lib/etcd/fixtures.20260314-000000`",
    "restart a",
    "wait until a serves again",
    expect.stringContaining("on the host of b"),
  ]);
  expect(findings[0]?.next).not.toContain("certs renew");
});

test("a path in a container is not given to the host's shell", () => {
  const [finding] = diagnosed({ client: expired }, { origin: { wrappers: ["docker"], container: "kv" } }).findings;
  expect(finding?.commands.filter(([program]) => program === "mv")).toEqual([]);
  expect(finding?.next).toContain("/var/lib/etcd/fixtures");
});

test("one for peers is no fault, since no peer verifies it", () => {
  const { findings, notes } = diagnosed({ peer: expired });
  expect([findings, notes]).toMatchObject([[], [{ id: "certificate-expired" }]]);
});

test("a certificate of a CA beside it is still renewed", () => {
  const [finding] = diagnosed({ client: ofCa, peer: expired }).findings;
  expect(finding?.next).toContain("quorate certs renew --ssh a");
});
