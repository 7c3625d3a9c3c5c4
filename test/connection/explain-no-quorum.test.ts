/** The listeners are TLS servers of the test. Their certificates expire because the clock is set ahead. */
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer } from "node:tls";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { EtcdError, type Cluster } from "../../src/adapters/etcd/cluster.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { connectionTo } from "../../src/cluster-file/connection-to.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { explainExpiry, explainSilence } from "../../src/jobs/connect/explain-no-quorum.ts";
import type { ConnectionWorld } from "../../src/world/world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { testAuthority, type PemPair } from "../support/test-certificates.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-expiry-"));
afterAll(() => rmSync(folder, { recursive: true }));

// The CA is valid for two days.
const authority = testAuthority(folder);
const forOneDay = authority.issue("short", undefined, 1);
const forNineDays = authority.issue("long", undefined, 9);
const noQuorum = new QuorateError("E_NO_QUORUM", "no member answers a read");

const worldAfter = (days: number): Pick<ConnectionWorld, "authority" | "clock"> => ({
  authority: { trusted: async () => authority.ca, storedClient: async () => ({ ca: authority.ca }) },
  clock: { now: () => Date.now() + days * 86_400_000, elapsed: () => 0, sleep: async () => undefined },
});

async function listen({ cert, key }: PemPair): Promise<string> {
  const server = createServer({ cert, key }, (socket) => socket.on("error", () => undefined).resume());
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Members a, b and c, which present these certificates at their peer ports, and valid ones to clients. */
async function specServing(...pairs: PemPair[]): Promise<Spec> {
  const spec = sampleSpec({ members: pairs.length });
  const members = spec.members.map(async (member, index) => ({
    ...member,
    client: { ...member.client, url: await listen(forNineDays) },
    peer: { ...member.peer, url: await listen(pairs[index]!) },
  }));
  return { ...spec, members: await Promise.all(members) };
}

describe("explainExpiry", () => {
  it("names the members with expired certificates when they are most", async () => {
    const spec = await specServing(forOneDay, forNineDays, forOneDay);
    expect(await explainExpiry(noQuorum, spec, worldAfter(1.5))).toMatchObject({
      code: "E_CERT_EXPIRED",
      message: expect.stringContaining("certificates of a and c have expired"),
      next: "run `quorate certs renew`",
    });
  });

  it("advises a new CA when that has expired too", async () => {
    const spec = await specServing(forOneDay, forOneDay, forOneDay);
    expect(await explainExpiry(noQuorum, spec, worldAfter(3))).toMatchObject({
      code: "E_CERT_EXPIRED",
      message: expect.stringContaining("the CA expired on"),
      next: "run `quorate certs rotate-ca`",
    });
  });

  it("advises no command that needs a cluster file when there is none", async () => {
    const connection = connectionTo({ endpoints: [await listen(forOneDay)] });
    expect(await explainExpiry(noQuorum, connection, worldAfter(1.5))).toMatchObject({
      code: "E_CERT_EXPIRED",
      next: expect.stringMatching(/^renew the peer and server certificates .*`openssl x509 /),
    });
  });

  it("keeps the failure when only a minority has expired", async () => {
    const spec = await specServing(forOneDay, forNineDays, forNineDays);
    expect(await explainExpiry(noQuorum, spec, worldAfter(1.5))).toBe(noQuorum);
  });

  it("keeps any other failure", async () => {
    const other = new QuorateError("E_SNAPSHOT", "the snapshot failed");
    expect(await explainExpiry(other, await specServing(forOneDay), worldAfter(1.5))).toBe(other);
  });
});

describe("explainSilence", () => {
  function explainAfter(kind: EtcdError["kind"], code: string): Promise<unknown> {
    const fail = () => Promise.reject(new EtcdError(kind, code, undefined, Object.assign(new Error(code), { code })));
    const cluster = { member: () => ({ status: fail, memberList: fail }) } as unknown as Cluster;
    return explainSilence(noQuorum, sampleSpec(), { ...worldAfter(0), cluster });
  }

  it.each([
    ["CERT_HAS_EXPIRED", "E_CERT_EXPIRED", "certificates of a, b and c have expired"],
    ["ERR_SSL_TLSV1_ALERT_UNKNOWN_CA", "E_NOT_SERVING", "refuses quorate's client certificate"],
  ])("reports %s as %s", async (sign, code, words) => {
    expect(await explainAfter("tls", sign)).toMatchObject({ code, message: expect.stringContaining(words) });
  });

  it("keeps the failure when no cause is found", async () => {
    expect(await explainAfter("refused", "ECONNREFUSED")).toBe(noQuorum);
  });
});
