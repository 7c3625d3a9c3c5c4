/** Lines that look like one cause and have another, or none. The samples are of real members. */
import { describe, expect, test } from "vitest";
import { answerTo, jsonLine as line, read, sampleNamed } from "./reading.ts";

const lines = (count: number, make: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => make(index)).join("\n");
const starting = (second: number): string => line(second, "info", "starting an etcd server", { name: "a" });
const ready = (second: number): string => line(second, "info", "ready to serve client requests");
const fatal = (error: string): string => line(5, "fatal", "discovery failed", { error });
const rejected = (second: number, port: string, error: string): string =>
  line(second, "warn", `rejected connection on ${port} endpoint`, { "remote-addr": "10.0.0.2:4000", error });
const idsOf = (findings: readonly { readonly id: string }[]): string[] => findings.map(({ id }) => id);

describe("a member that was killed twice", () => {
  const runs = [starting(0), ready(1), starting(120), ready(121), starting(240)].join("\n");

  test("crash-loops", async () => {
    expect(idsOf((await answerTo(runs)).findings)).toEqual(["out-of-memory"]);
  });

  test.each([
    [line(250, "warn", "failed to publish local member to cluster through raft", { error: "request timed out" })],
    [`${ready(241)}\n${lines(4, (at) => line(300 + 2 * at, "info", "a1 is starting a new election at term 7"))}`],
  ])("and now runs without a quorum has that for its fault: %#", async (waiting) => {
    const { findings, past } = await answerTo(`${runs}\n${waiting}`);
    expect([idsOf(findings), idsOf(past)]).toEqual([["waits-for-quorum"], ["out-of-memory"]]);
  });
});

test.each([
  ["peer-url-mismatch", '(resolved urls: "http://10.0.0.1:2380" != "http://10.0.0.2:2380")'],
  [
    "peer-url-mismatch",
    '("http://10.0.0.1:2380"(resolved from "http://a:2380") != "http://10.0.0.2:2380"(resolved from "http://a:2380"))',
  ],
  ["peer-url-mismatch", "(<nil>)"],
  ["name-unresolved", '(failed to resolve "http://a:2380" (lookup a on 10.0.0.53:53: no such host))'],
  ["name-unresolved", '(failed to resolve "http://a:2380" (context deadline exceeded))'],
])("a URL that fails to resolve to match is %s with %s", async (id, reason) => {
  const error = `failed to resolve http://a:2380 to match --initial-cluster=a=http://a:2380 ${reason}`;
  expect(idsOf((await answerTo(fatal(error))).findings)).toEqual([id]);
});

describe("delays", () => {
  const stall = `${line(0, "warn", "slow fdatasync", { took: "1.8s" })}
${line(1, "info", "raft.node: a1 lost leader b1 at term 3")}`;
  const harmless = (from: number): string => lines(7, (at) => line(from + at, "info", "saved snapshot"));

  test.each([
    stall,
    `${harmless(-7)}\n${stall}`,
    `${stall}\n${harmless(2)}`,
    `${starting(-9)}\n${ready(-8)}\n${stall}`,
  ])("a slow sync that has cost the leader is a stall: %#", async (text) => {
    const { findings, past } = await answerTo(text);
    expect(idsOf([...findings, ...past])).toEqual(["slow-disk"]);
  });

  test.each([
    ["apply request took too long", { took: "101ms" }],
    ["leader failed to send out heartbeat on time", { "exceeded-duration": "3ms" }],
  ])("one short one is nothing: %s", async (message, fields) => {
    expect((await answerTo(line(0, "warn", message, fields))).findings).toEqual([]);
  });
});

test.each(["expired-peer-3.5.30", "expired-server-3.5.30"])(
  "a member's own expired certificate is the only cause in %s",
  async (name) => {
    expect(await answerTo(sampleNamed(name))).toMatchObject({
      findings: [{ id: "certificate-expired", certainty: "likely", remedies: [{ kind: "renew-certificates" }] }],
      notes: [],
    });
  },
);

test("a refusal that gives no reason is not taken for an expiry", async () => {
  const text = sampleNamed("expired-peer-3.5.30").replaceAll("tls: expired certificate", "tls: bad certificate");
  expect(idsOf((await answerTo(text)).findings)).toEqual(["refused-by-peer"]);
});

test("an expired certificate of a local client is not the member's", async () => {
  const withoutGateway = sampleNamed("expired-server-3.5.30").replaceAll(/^.*createTransport.*\n/gm, "");
  expect(idsOf((await answerTo(withoutGateway)).findings)).not.toContain("certificate-expired");
});

test.each([1, 20])("%i requests without TLS at the client port are a note on that client", async (count) => {
  const text = lines(count, (at) => rejected(at, "client", "tls: first record does not look like a TLS handshake"));
  expect(await answerTo(text)).toMatchObject({
    findings: [],
    notes: [{ id: "client-rejected", what: "a client at 10.0.0.2 connects without TLS" }],
  });
});

test("EOFs are a harmless probe only while their source leaves nothing else", async () => {
  const eofs = lines(8, (at) => rejected(5 * at, "peer", "EOF"));
  expect(idsOf((await answerTo(eofs)).notes)).toEqual(["tcp-probe"]);
  const timeout = rejected(36, "peer", "read tcp 10.0.0.1:2380->10.0.0.2:4000: i/o timeout");
  expect(await answerTo(`${eofs}\n${timeout}`)).toMatchObject({ state: "not-known", notes: [] });
});

describe("refused tokens", () => {
  const refusing = (indexAt: (second: number) => number): string =>
    lines(12, (at) => line(at, "warn", "invalid auth token", { token: `aSecretOfSixteen.${indexAt(at)}` }));

  test.each([
    ["one token", () => 70, "likely", "keeps using"],
    ["the old tokens of three clients", (at: number) => 70 + (at % 3), "likely", "keeps using"],
    ["ever newer ones", (at: number) => 70 + at, "possible", "ever newer logins"],
  ])("that are %s", async (_, indexAt, certainty, words) => {
    const text = refusing(indexAt);
    expect((await answerTo(text)).findings).toMatchObject([
      { id: "token-refused", certainty, what: expect.stringContaining(words) },
    ]);
    expect(JSON.stringify(await read(text))).not.toContain("aSecret");
  });
});

test("too many learners at a start are named", async () => {
  const { findings } = await answerTo(fatal("membership: too many learner members in cluster"));
  expect(idsOf(findings)).toEqual(["too-many-learners"]);
});

test("missing confstate information is a note", async () => {
  const error = "missing confstate information";
  const complaints = lines(
    20,
    (at) => `${line(4 * at + 2, "warn", "Failed to detect schema version", { error })}
${line(4 * at + 2, "error", "failed to update storage version", { error: `cannot detect storage schema version: ${error}` })}`,
  );
  expect(await answerTo(`${starting(0)}\n${ready(1)}\n${complaints}`)).toMatchObject({
    state: "no-findings",
    notes: [{ id: "storage-version-unknown" }],
  });
});

test("a panic that the HTTP server has caught is a note, and no exit", async () => {
  const whole = sampleNamed("readyz-panic-3.6.16");
  expect(await answerTo(whole)).toMatchObject({ state: "no-findings", past: [], notes: [{ id: "handler-panic" }] });
  const beforeItJoins = whole.slice(0, whole.indexOf("goroutine "));
  expect(idsOf((await answerTo(beforeItJoins)).findings)).not.toContain("process-exited");
});

describe("a fault that later lines show to be over", () => {
  const repeated = (level: string, message: string, fields: object): string =>
    lines(12, (at) => line(2 * at, level, message, fields));
  const elected = line(25, "info", "raft.node: a1 elected leader b1 at term 9");
  const connected = line(25, "info", "peer became active", { "peer-id": "b1" });
  const ofPeer = { "remote-peer-id": "b1" };

  test.each([
    [repeated("warn", "failed to publish local member to cluster through raft", { error: "timed out" }), elected],
    [repeated("error", "/health error", { error: "no leader" }), elected],
    [repeated("warn", "dropped internal Raft message since sending buffer is full", ofPeer), connected],
    [repeated("warn", "failed to find remote peer in cluster", ofPeer), connected],
    [lines(12, (at) => rejected(2 * at, "peer", "remote error: tls: bad certificate")), connected],
  ])("is no alarm: %#", async (fault, end) => {
    expect(["findings", "not-known"]).toContain((await answerTo(fault)).state);
    expect((await answerTo(`${fault}\n${end}`)).state).toBe("no-findings");
  });

  test("is a note, where no cause of the error is known", async () => {
    const error = line(0, "error", "unheard of");
    const compacted = (second: number): string =>
      line(second, "info", "finished scheduled compaction", { took: "1ms" });
    expect((await answerTo(`${error}\n${compacted(300)}`)).state).toBe("not-known");
    expect(await answerTo(`${error}\n${compacted(300)}\n${compacted(900)}`)).toMatchObject({
      state: "no-findings",
      notes: [{ id: "outlived-errors" }],
    });
  });
});

test("a log that ends within the first moments of a start shows no fault, and one that goes on without serving does", async () => {
  const begun = (second: number): string =>
    [
      line(0, "info", "starting an etcd server", { name: "a", "etcd-version": "3.5.30" }),
      line(second, "info", "opened backend db"),
    ].join("\n");
  expect((await answerTo(begun(0))).unexplained).toEqual([]);
  expect((await answerTo(begun(30))).unexplained).toEqual([expect.stringContaining("before the member is ready")]);
});

test("a WAL that a full disk has damaged needs room before it is replaced", async () => {
  const full = line(1, "fatal", "failed to commit tx", {
    error: "write /data/member/snap/db: no space left on device",
  });
  const firstStep = async (text: string) =>
    (await answerTo(text)).findings.find(({ id }) => id === "damaged-log")?.next;
  expect(await firstStep(`${full}\n${fatal("walpb: crc mismatch")}`)).toMatch(/^free at least 512 MiB on the disk of/);
  expect(await firstStep(fatal("walpb: crc mismatch"))).not.toContain("free on its disk");
});

test("a cluster that calls a member of another one may only have to remove it", async () => {
  const { findings } = await answerTo(
    "rafthttp: request cluster ID mismatch (got 1a2b3c4d5e6f7a8b want 8b7a6f5e4d3c2b1a)",
  );
  expect(findings[0]?.next).toContain("remove this member from the other cluster");
});

test("a collector's records behind a viewer's times are a log of etcd", async () => {
  const record = JSON.stringify({ log: "ready to serve client requests", severity: "INFO", source: "embed" });
  const { members } = await read(lines(3, (at) => `2026-03-14 09:00:0${at}\t${record}`));
  expect(members[0]?.log?.events.map(({ kind }) => kind)).toContain("ready");
});

test("a certificate's verification error is not a token's", async () => {
  const error =
    'x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "ca")';
  const { findings } = await answerTo(lines(20, (at) => rejected(at, "peer", error)));
  expect(idsOf(findings)).toEqual(["handshakes-rejected"]);
});

test("a rejected peer whose name does not resolve has not ended the member", async () => {
  const text = String.raw`rejected connection from "10.0.0.2:4000" (error "tls: \"10.0.0.2\" does not match any of DNSNames [\"b\"] (lookup b on 10.0.0.53:53: no such host)", ServerName "", IPAddresses [], DNSNames ["b"])`;
  const { findings } = await answerTo(lines(20, (at) => `Jan 02 10:00:${10 + at} a etcd[7]: ${text}`));
  expect(idsOf(findings)).toEqual(["handshakes-rejected"]);
});

test.each(["226/NAMESPACE", "238/STATE_DIRECTORY"])("the status %s is systemd's own", async (status) => {
  const { findings } = await answerTo(
    `Jan 02 10:00:00 a systemd[1]: etcd.service: Main process exited, code=exited, status=${status}`,
  );
  expect(findings).toMatchObject([{ id: "not-executed", what: expect.stringContaining(status.slice(4)) }]);
});

test("an inactive peer is a sign until it is active again", async () => {
  const peer = { "peer-id": "8841cc5a0ca4e2a8" };
  const error = "failed to read 8841cc5a0ca4e2a8 on stream Message (unexpected EOF)";
  const lost = [
    starting(0),
    ready(1),
    line(60, "warn", "peer became inactive (message send to peer failed)", { ...peer, error }),
  ].join("\n");
  expect((await answerTo(lost)).state).toBe("not-known");
  expect((await answerTo(`${lost}\n${line(62, "info", "peer became active", peer)}`)).state).toBe("no-findings");
});

test("the default data directory is no sign of a fault", async () => {
  expect((await answerTo(line(0, "warn", "'data-dir' was empty; using default"))).unexplained).toEqual([]);
});
