/**
 * What doctor answers to logs alone.
 * @module-tag slow
 */
import { describe, expect, test } from "vitest";
import { answerTo, jsonLine as line } from "./reading.ts";

const every = (seconds: number, count: number, make: (second: number) => string): string =>
  Array.from({ length: count }, (_, index) => make(10 + index * seconds)).join("\n");

const starting = line(0, "info", "starting an etcd server", { name: "a", "etcd-version": "3.5.9" });
const started = `${starting}\n${line(1, "info", "ready to serve client requests")}\n`;
const quiet = `\n${line(2000, "info", "finished scheduled compaction", { took: "1ms" })}`;
const fatal = (error: string, msg = "discovery failed"): string => line(5, "fatal", msg, { error });
const systemd = (message: string): string => `Mar 14 09:00:06 a systemd[1]: etcd.service: ${message}`;
const exited = systemd("Main process exited, code=exited, status=1/FAILURE");
const probe = (second: number, peer: string, error: string): string =>
  line(second, "warn", "prober detected unhealthy status", { "remote-peer-id": peer, error });
const probes = (error: string): string => every(5, 120, (second) => probe(second, "b1", error));
const rejected = (error: string, msg = "rejected connection"): string =>
  every(1, 5, (second) => line(second, "warn", msg, { "remote-addr": "10.0.0.2:4000", error }));
const k3s = (level: string, msg: string): string => `Mar 14 09:00:01 a k3s[7]: time="2026" level=${level} msg="${msg}"`;

test.each([
  ["file-missing", `Mar 14 09:00:05 a etcd[9]: open /etc/etcd/a.crt: no such file or directory\n${exited}`],
  ["file-missing", line(0, "warn", "failed to verify flags", { error: "open /e.yml: no such file or directory" })],
  ["unusable-certificate", fatal("tls: private key does not match public key")],
  ["permission-denied", "mkdir: cannot create directory '/bitnami/etcd/data': Permission denied"],
  ["permission-denied", fatal("open /d/member/wal/0.tmp: permission denied", "failed to read WAL, cannot be repaired")],
  ["disk-failing", fatal("open /var/lib/etcd/.touch: read-only file system")],
  ["disk-full", fatal("write /d/member/wal/0.tmp: no space left on device", "failed to read WAL")],
  ["data-deleted", fatal("open d/member/snap: no such file or directory", "failed to purge snap file")],
  ["data-directory-unfit", fatal("fileutil: file already locked", "failed to open WAL")],
  ["damaged-log", "2019-03-14 09:00:00.000001 C | etcdserver: open wal error: wal: file not found"],
  ["damaged-database", "panic: page 7 already freed\n\ngoroutine 1 [running]:\ngo.etcd.io/bbolt.(*freelist).free(0x1)"],
  ["damaged-database", "panic: runtime error: index out of range\ngo.etcd.io/bbolt.(*DB).loadFreelist(0xc0)"],
  ["member-unknown", line(5, "panic", "failed to update; member unknown")],
  ["known-bug", "panic: assertion failed: tx closed"],
  ["wrong-architecture", "exec /usr/local/bin/etcd: exec format error"],
  ["wrong-architecture", "etcd on unsupported platform without ETCD_UNSUPPORTED_ARCH=arm64 set"],
  ["not-executed", systemd("Failed at step EXEC spawning /usr/bin/etcd: No such file or directory")],
  ["too-many-files", fatal("open /d/member/wal: too many open files", "failed to purge wal file")],
  ["join-failed", fatal("cannot fetch cluster info from peer urls: could not retrieve cluster information")],
  ["discovery-failed", line(0, "warn", "failed to bootstrap; discovery token was already used")],
  ["peer-url-mismatch", fatal("--initial-advertise-peer-urls has http://a:1 but missing from --initial-cluster=b")],
  [
    "k3s-refuses",
    k3s("info", "Failed to test data store connection: this server is a not a member of the etcd cluster"),
  ],
  ["bitnami-not-listed", "etcd 09:00:00.15 INFO  ==> Updating member\nError: bad member ID arg (invalid syntax)"],
  ["bitnami-unanswered", "etcd 09:00:00.15 INFO  ==> Updating member\nError: context deadline exceeded"],
  ["peer-hangs-up", probes("EOF")],
  ["peer-down", probes("dial tcp <node 2>:2380: connect: connection refused")],
  ["start-timeout", systemd("start operation timed out. Terminating.")],
  ["out-of-memory", "Name:  etcd-0\n    Last State:  Terminated\n      Reason:    OOMKilled"],
  [
    "out-of-memory",
    `${starting}\n${line(30, "info", "starting an etcd server", { name: "a", "etcd-version": "3.5.9" })}`,
  ],
  ["key-usage", probes("x509: certificate specifies an incompatible key usage")],
  ["scheme-mismatch", rejected("tls: first record does not look like a TLS handshake")],
  ["handshakes-rejected", rejected("tls: failed to verify certificate: x509: certificate has expired")],
  ["peer-down", probes("dial tcp 10.0.0.2:2380: connect: connection refused")],
  ["waits-for-quorum", every(2, 5, (second) => line(second, "info", "a1 is starting a new election at term 7"))],
  ["quota-reached", line(0, "warn", "serving /health false due to an alarm", { alarm: "memberID:1 alarm:NOSPACE " })],
  ["slow-disk", `${started}${line(600, "warn", "slow fdatasync", { took: "8s" })}`],
  ["slow-disk", every(3, 5, (second) => line(second, "warn", "apply request took too long", { took: "2.1s" }))],
  ["member-lists-differ", every(1, 5, (second) => line(second, "warn", "failed to find remote peer in cluster"))],
])("%s comes first: %#", async (id, text) => {
  const { findings, past } = await answerTo(text);
  expect([findings[0]?.id, past]).toEqual([id, []]);
});

test.each([
  [fatal("unheard of"), "discovery failed: unheard of"],
  [`panic: unheard of\npanic: runtime error\ngo.etcd.io/etcd/server/v3/etcdmain.Main(0x1)`, "panic: unheard of"],
  [k3s("fatal", "starting kubernetes: unheard of"), "starting kubernetes: unheard of"],
  ["etcd 09:00:00.15 ERROR ==> unheard of", "unheard of"],
  [`Mar 14 09:00:05 a etcd[9]: cannot do the unheard of\n${exited}`, "cannot do the unheard of"],
])("an unknown last word is the reason: %#", async (text, quote) => {
  const { findings } = await answerTo(text);
  expect(findings).toMatchObject([{ id: "process-exited", what: expect.stringMatching(new RegExp(`: ${quote}$`)) }]);
});

test("dials that time out, in a log without its start, possibly show peers that are down", async () => {
  const both = (second: number): string =>
    ["b1", "c1"].map((peer) => probe(second, peer, "dial tcp 10.0.0.2:2380: i/o timeout")).join("\n");
  expect((await answerTo(every(5, 120, both))).findings).toMatchObject([
    { members: ["b1", "c1"], certainty: "possible" },
  ]);
});

test("a member that serves between its crashes has not recovered", async () => {
  const run = (at: number): string[] => [
    line(at, "info", "starting an etcd server", { name: "a" }),
    line(at + 1, "info", "ready to serve client requests"),
    line(at + 30, "fatal", "unheard of"),
  ];
  const lines = [0, 60, 120].flatMap(run).slice(0, -1);
  expect((await answerTo(lines.join("\n"))).findings).toMatchObject([{ id: "process-exited" }]);
  expect((await answerTo(lines.slice(3).join("\n"))).past).toMatchObject([{ id: "process-exited" }]);
});

test("a peer that a snapshot removes and adds again is still a voter", async () => {
  const url = { "remote-peer-id": "b1", "remote-peer-urls": ["http://b:2380"] };
  const changes = ["added", "removed", "added"].map((verb) => line(2, "info", `${verb} remote peer`, url));
  const text = `${started}${changes.join("\n")}\n${probes("dial tcp 10.0.0.2:2380: connect: connection refused")}`;
  expect((await answerTo(text)).findings).toMatchObject([{ members: ["b:2380"] }]);
});

test("a learner that is down costs no quorum", async () => {
  const added = line(2, "info", "added member", { "added-peer-id": "b1", "added-peer-is-learner": true });
  const { findings } = await answerTo(
    `${started}${added}\n${probes("dial tcp 10.0.0.2:2380: connect: connection refused")}`,
  );
  expect(findings).toMatchObject([{ id: "learner-absent", impact: "risk" }]);
});

test("a member without a name is this member, and no command has that or a file for a name", async () => {
  const [finding] = (await answerTo(fatal("walpb: crc mismatch"))).findings;
  expect(finding?.what).toBe("the write-ahead log of this member is damaged");
  expect(finding?.commands.flat().filter((word) => /^$|this member|\.log/.test(word))).toEqual([]);
});

test.each([
  "proto: integer overflow",
  "proto: negative length found during unmarshaling",
  "proto: unexpected end of group",
  "proto: Record: wiretype end group for non-group",
  "proto: Record: illegal tag -7 (wire type 3)",
])("a record that cannot be decoded is a damaged WAL: %s", async (error) => {
  expect((await answerTo(fatal(error))).findings.map(({ id }) => id)).toEqual(["damaged-log"]);
});

describe("no fault", () => {
  const revoking = every(10, 60, (second) => line(second, "warn", "failed to revoke lease", { error: `e ${second}` }));

  test("is not said of warnings that go on", async () => {
    expect(await answerTo(started + revoking)).toMatchObject({
      state: "not-known",
      unexplained: ["log of a: 60× failed to revoke lease: e 600"],
    });
  });

  test("is not said of lines that match a pattern, and lead to no finding", async () => {
    expect((await answerTo(started + probes("unheard of"))).state).toBe("not-known");
  });

  test.each([
    ["leaders that keep changing", (at: number) => line(at, "info", `raft.node: a1 elected leader b1 at term ${at}`)],
    [
      "connections that keep breaking",
      (at: number) => line(at, "warn", "lost TCP streaming connection with remote peer"),
    ],
  ])("is not said of %s", async (_, make) => {
    expect((await answerTo(started + every(30, 12, make))).state).toBe("not-known");
  });

  test("is not said of too short a log", async () => {
    expect(await answerTo(quiet)).toMatchObject({ state: "not-examined", summary: "the log is too short to tell" });
  });

  test.each([
    ["warnings that have long ended", started + revoking + quiet],
    [
      "warnings of a start",
      `${starting}\n${line(0, "warn", "unheard of")}\n${line(1, "info", "ready to serve client requests")}`,
    ],
    [
      "a few slow requests",
      started + every(40, 9, (s) => line(s, "warn", "apply request took too long", { took: "300ms" })),
    ],
    [
      "a peer that has restarted",
      `${started}${probe(10, "b1", "dial tcp 10.0.0.2:2380: connect: connection refused")}
${line(12, "info", "peer became active", { "peer-id": "b1" })}
${probe(15, "b1", "dial tcp 10.0.0.2:2380: connect: connection refused")}`,
    ],
  ])("is said of %s", async (_, text) => {
    expect((await answerTo(text)).state).toBe("no-findings");
  });
});

test("an error that a finding does not account for stands beside it", async () => {
  const { unexplained } = await answerTo(`${line(0, "error", "unheard of")}\n${fatal("walpb: crc mismatch")}`);
  expect(unexplained).toEqual(["log of this member: 1× unheard of"]);
});

describe("a client's log", () => {
  const retrying = (error: string): string =>
    line(0, "warn", "retrying of unary invoker failed", { target: "etcd-endpoints://0xc0/10.0.0.1:2379", error });

  test.each([
    [
      "kube-apiserver",
      "likely",
      "E0314 09:00:00.000001 1 status.go:71] apiserver received an error: etcdserver: mvcc: database space exceeded",
    ],
    [
      "Patroni",
      "possible",
      "2026-03-14 09:00:00,001 ERROR: Failed to get list of machines from http://a:2379/v3: Connection refused",
    ],
    [
      "APISIX",
      "possible",
      "2026/03/14 09:00:00 [error] 7#7: config_etcd.lua:1: has no healthy etcd endpoint available",
    ],
    ["etcdctl", "possible", "$ etcdctl put a b\nError: context deadline exceeded"],
    ["a client", "likely", retrying("x509: certificate has expired or is not yet valid")],
  ])("is that of %s", async (whose, certainty, text) => {
    expect((await answerTo(text)).findings).toMatchObject([
      { id: "client-error", certainty, symptom: expect.stringContaining(`the log of ${whose},`) },
    ]);
  });

  test("counts beside the lines of etcd while its errors go on", async () => {
    const failing = every(1, 5, () => k3s("info", "Failed to get etcd status: context deadline exceeded"));
    expect((await answerTo(started + failing)).findings).toMatchObject([{ id: "client-error" }]);
    expect((await answerTo(`${started}${failing}\n${k3s("info", "k3s is up and running")}`)).findings).toEqual([]);
  });

  test("beside etcd's log leads to a check from the client, and not to that log again", async () => {
    const { findings } = await answerTo(started, retrying("dial tcp 10.0.0.1:2379: connect: connection refused"));
    expect(findings).toMatchObject([{ commands: [["etcdctl", "endpoint", "health", "--endpoints", "10.0.0.1:2379"]] }]);
    expect(findings[0]?.test).not.toContain("own log");
  });

  test("leaves no key in the answer", async () => {
    const answer = await answerTo(retrying('get "/secret": etcdserver: request timed out'));
    expect(answer.state).toBe("findings");
    expect(JSON.stringify(answer)).not.toContain("secret");
  });
});

test.each([
  "Failed to set up user namespacing: No space left on device",
  "Failed at step USER spawning /usr/bin/etcd: No space left on device",
])("%s is no missing user, and no full disk", async (message) => {
  const log = [message, "Main process exited, code=exited, status=217/USER"].map(systemd).join("\n");
  expect((await answerTo(log)).findings).toMatchObject([{ what: expect.stringContaining("allows no user namespace") }]);
});
