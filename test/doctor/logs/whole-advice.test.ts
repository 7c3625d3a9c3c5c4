/** Answers to excerpts name everybody who is affected, and their advice leads to the end. */
import { expect, test } from "vitest";
import { answerTo, jsonLine as line } from "./reading.ts";

const firstOf = async (...lines: readonly string[]) => (await answerTo(lines.join("\n"))).findings[0];
const adviceTo = async (...lines: readonly string[]): Promise<string> => JSON.stringify(await firstOf(...lines));

const busy = "unlinkat /mnt/fast: device or resource busy";

test.each([
  line(1, "panic", "failed to create WAL", { error: busy }),
  `2026-03-14 09:00:01.000001 C | etcdserver: create wal error: ${busy}`,
])("a WAL directory that is a mount point is moved below it: %#", async (text) => {
  expect(await firstOf(text)).toMatchObject({ id: "wal-is-mount-point", certainty: "certain" });
  expect(await adviceTo(text)).toContain("set wal-dir to /mnt/fast/wal");
});

test("the flags with which v2 content is cleared are removed before the upgrade", async () => {
  const advice = await adviceTo(line(1, "panic", "detected disallowed v2 WAL for stage --v2-deprecation=write-only"));
  expect(advice).toMatch(/--enable-v2 --snapshot-count=1.*before the upgrade, remove both flags/);
});

test("systemd's line below a plain one of etcd is about the same member", async () => {
  const refusal = "etcd: open /etc/etcd/a.crt: no such file or directory";
  const exit = "host1 systemd: etcd.service: main process exited, code=exited, status=1/FAILURE";
  const { findings } = await answerTo(`${refusal}\n${exit}`);
  expect(findings.map(({ id }) => id)).toEqual(["file-missing"]);
});

test.each([
  ["etcd-0.etcd.store.svc.cluster.local", true],
  ["etcd-0.etcd.store.svc", false],
  ["a.example.test", false],
])("the cluster domain is doubted only in a name that has one: %s", async (host, hasDomain) => {
  const error = `failed to resolve "http://${host}:2380" (lookup ${host} on 10.96.0.10:53: no such host)`;
  const advice = await adviceTo(line(1, "fatal", "discovery failed", { error }));
  expect(advice).toContain("name-unresolved");
  expect(advice.includes("resolv.conf lacks svc.cluster.local")).toBe(hasDomain);
});

const campaign = (logTerm: number): string[] =>
  [
    "a1 is starting a new election at term 4",
    `a1 [logterm: ${logTerm}, index: 9] sent MsgPreVote request to b1 at term 4`,
  ].map((message) => `Mar 14 09:00:01 a k3s[7]: ${line(1, "info", message, { logger: "raft" })}`);

test("a server of k3s without a quorum may go on alone if the others are gone for good", async () => {
  expect(await adviceTo(...campaign(4))).toMatch(/the others are gone for good.*k3s server --cluster-reset/);
});

test("a member that has never had a leader is not told to go on alone", async () => {
  const advice = await adviceTo(...campaign(1));
  expect(advice).toContain("waits-for-quorum");
  expect(advice).not.toContain("--cluster-reset");
});

const rejected = (source: string, error: string): string =>
  line(1, "warn", "rejected connection on peer endpoint", { "remote-addr": `${source}:4000`, error });

test("every peer that is rejected for the same reason is named", async () => {
  const error = "tls: failed to verify certificate: x509: certificate has expired or is not yet valid";
  expect(await firstOf(rejected("10.0.0.2", error), rejected("10.0.0.3", error))).toMatchObject({
    symptom: expect.stringContaining("peers from 10.0.0.2 and 10.0.0.3"),
    what: expect.stringContaining("at 10.0.0.2 and 10.0.0.3"),
  });
});

test("a certificate for another address may be a copy of another node's", async () => {
  const refusal = line(1, "warn", "rejected connection on peer endpoint", {
    "remote-addr": "10.0.0.3:4000",
    "ip-addresses": ["10.0.0.1", "127.0.0.1"],
    "dns-names": ["a"],
    error: 'tls: "10.0.0.3" does not match any of DNSNames ["a"]',
  });
  expect(await adviceTo(refusal)).toMatch(/a copy of another node's certificate.*issue one for the node at 10.0.0.3/);
});
