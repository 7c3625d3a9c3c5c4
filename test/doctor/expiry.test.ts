/** Which rejected handshakes an expired certificate accounts for. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { accessToFiles } from "../../src/engine/diagnosis/evidence/access.ts";
import { jsonLine, read } from "./logs/reading.ts";

const at = Date.UTC(2026, 2, 14, 10);
const expired = "tls: failed to verify certificate: x509: certificate has expired";
const unknown = "tls: failed to verify certificate: x509: certificate signed by unknown authority";

test.each([
  [[expired], []],
  [["remote error: tls: bad certificate"], []],
  [[unknown], ["a CA that etcd does not trust"]],
  [["remote error: tls: unknown certificate authority"], ["it refuses etcd's certificate"]],
  [[expired, unknown], ["a CA that etcd does not trust"]],
])("beside it, the rejections %j leave %j", async (errors, left) => {
  const lines = Array.from({ length: 12 }, (_, second) =>
    errors.map((error) => jsonLine(second, "warn", "rejected connection", { "remote-addr": "10.0.0.2:4000", error })),
  );
  const { members, sources } = await read(lines.flat().join("\n"));
  const peer = { subject: "a", issuer: "ca", notBefore: 0, notAfter: at - 86_400_000, names: [] };
  const withCertificate = members.map((member) => ({ ...member, served: { peer } }));
  const { findings } = diagnose({ at, access: accessToFiles, sources, members: withCertificate });
  expect(findings.map(({ id }) => id)).toContain("certificate-expired");
  expect(findings.filter(({ id }) => id === "handshakes-rejected").map(({ what }) => what)).toEqual(
    left.map((words) => expect.stringContaining(words)),
  );
});

test("a CA with years left is not suspected when the peers' certificates were not seen", async () => {
  const dial = { "remote-peer-id": "b1", error: expired };
  const { members, sources } = await read(jsonLine(0, "warn", "prober detected unhealthy status", dial));
  const peer = { subject: "a", issuer: "ca", notBefore: 0, notAfter: at - 86_400_000, names: [] };
  const served = { peer, authorities: [{ ...peer, subject: "ca", notAfter: Date.UTC(2036, 0) }] };
  const withCertificates = members.map((member) => ({ ...member, served }));
  const { findings } = diagnose({ at, access: accessToFiles, sources, members: withCertificates });
  expect(findings.map(({ id }) => id)).toEqual(["certificate-expired"]);
});
