/** Members that refuse quorate's certificate log each of its attempts. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { reasonOf } from "../../src/engine/diagnosis/evidence/log/patterns/peer-failure.ts";
import { logOf, withSilent } from "./sample-evidence.ts";

function causesOf(port: string, reason: string, code = "ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE"): string[] {
  const names = ["a", "b", "c"];
  const members = names.map((name): MemberEvidence => ({
    name,
    api: { state: "silent", url: `https://${name}:2379`, why: "TLS failed", kind: "tls", code },
    log: logOf({ kind: "rejected", count: 14, fields: { port, reason, source: "172.18.0.1", error: "tls" } }),
  }));
  const { findings, notes, obstacles } = diagnose({ ...withSilent(names), login: {}, members });
  return [...findings, ...notes, ...obstacles].map(({ id }) => id);
}

test.each([
  ["client", "key-usage"],
  ["client", "authority"],
  ["unknown", "no-certificate"],
])("these lines blame no other client: port %s, %s", (port, reason) => {
  expect(causesOf(port, reason)).toEqual(["client-certificate"]);
});

test("a rejected peer is still a fault", () => {
  expect(causesOf("peer", "key-usage")).toContain("key-usage");
});

test("so is a rejected client, where quorate was not refused", () => {
  expect(causesOf("client", "key-usage", "ECONNRESET")).toContain("key-usage");
});

test("a close after the handshake is blamed on quorate's certificate only while no member answers", () => {
  const closing = (name: string): MemberEvidence => ({
    name,
    api: { state: "silent", why: "closed", kind: "unreachable", code: "ECONNRESET", isAfterHandshake: true },
  });
  const obstaclesOf = (...members: MemberEvidence[]): string[] =>
    diagnose({ ...withSilent(["a", "b", "c"]), login: {}, members }).obstacles.map(({ id }) => id);
  expect(obstaclesOf(closing("a"), closing("b"), closing("c"))).toEqual(["client-certificate"]);
  const denied: MemberEvidence = { name: "c", api: { state: "denied", why: "permission denied" } };
  expect(obstaclesOf(closing("a"), closing("b"), denied)).not.toContain("client-certificate");
});

test("another client's revoked certificate is only a note", () => {
  const error = "transport: certificate serial 7a17c3fc31debb42ad26f224b32704e49b2e revoked";
  const fields = { port: "client", reason: reasonOf(error) ?? "other", source: "10.0.0.9", error };
  const members = [{ name: "a", log: logOf({ kind: "rejected", count: 14, fields }) }];
  expect(diagnose({ ...withSilent([]), members }).notes).toMatchObject([
    { id: "client-rejected", what: "a client at 10.0.0.9 has a revoked certificate" },
  ]);
});
