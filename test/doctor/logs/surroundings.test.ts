/** Logs that are not quite etcd's own, or not whole. The lines are written after the forms of their programs. */
import { expect, test } from "vitest";
import { answerTo, jsonLine } from "./reading.ts";

const talos = (state: string, text: string) =>
  `10.0.0.2: user: warning: [2026-03-14T09:00:00.1Z]: [talos] service[etcd](${state}): ${text}`;

test.each([
  [talos("Waiting", "Runner Containerd(etcd) exited without error, going to restart it"), "crash-loops"],
  [talos("Waiting", "Waiting for etcd spec"), "has not started yet"],
  [talos("Running", "Health check failed: etcdserver: rpc not supported for learner"), "still a learner"],
  [talos("Failed", "something that no release has said"), "whose meaning is not known"],
  ["W0314 09:00:00.000001 7 etcdserver.go:96] error running etcd: mkdir /a: read-only file system", "read-only"],
  ['type=AVC msg=audit(1.0:1): avc:  denied  { write } for  pid=7 comm="etcd" name="db"', "SELinux denies"],
  [
    '}. Err: connection error: desc = "transport: authentication handshake failed: x509: certificate has expired"',
    "expired",
  ],
  ["Error: etcdserver: member not found", "was removed"],
  ["Error: etcd: dial tcp 0.0.0.0:2379: connect: connection refused", "advertises 0.0.0.0"],
])("what runs etcd, or calls it, says %s", async (line, meaning) => {
  const { findings } = await answerTo(line);
  expect(findings).toMatchObject([{ id: "client-error", what: expect.stringContaining(meaning) }]);
});

test("a health check of Talos that succeeds ends its earlier errors", async () => {
  const lines = [talos("Waiting", "Waiting for etcd spec"), talos("Running", "Health check successful")];
  expect((await answerTo(lines.join("\n"))).findings).toEqual([]);
});

test.each([
  [
    "2026-03-14 09:00:00.000001 C | etcdmain: error validating peerURLs {ClusterID:1 Members:[&{ID:2 Raft",
    "peer-url-mismatch",
  ],
  [
    jsonLine(0, "fatal", "discovery failed", { error: "lookup m1.etcd on 10.0.0.1:53: no such host" }),
    "name-unresolved",
  ],
  ['etcdmain: rejected connection from "10.0.0.2:4" (error "tls: x509: certificate has expired', "handshakes-rejected"],
  [
    `INFO[2026-03-14 09:00:00] ${jsonLine(0, "fatal", "discovery failed", { error: "listen tcp 10.0.0.9:2380: bind: cannot assign requested address" })}  component=etcd`,
    "address-not-local",
  ],
  [
    `time="2026-03-14 09:00:00" level=info msg=${JSON.stringify(jsonLine(0, "fatal", "x", { error: "walpb: crc mismatch" }))} component=etcd stream=stderr`,
    "damaged-log",
  ],
  [jsonLine(0, "warn", "failed to start etcd", { error: "open /data/.touch: permission denied" }), "permission-denied"],
  ["Mar 14 09:00:00 a etcd[7]: listen tcp: lookup localhost on 10.0.0.1:53: no such host", "name-unresolved"],
  [
    jsonLine(0, "warn", "failed to get cluster response", { error: "dial tcp 10.0.0.2:2380: i/o timeout" }),
    "join-failed",
  ],
  [
    jsonLine(0, "error", "a message of a later release", { error: "x509: certificate signed by unknown authority" }),
    "system-error",
  ],
  [
    jsonLine(0, "error", "creating peer listener failed", {
      error: "listen tcp 192.0.2.1:2380: bind: cannot assign requested address",
    }),
    "address-not-local",
  ],
  [jsonLine(0, "fatal", "failed to open database", { error: "no locks available" }), "disk-failing"],
  [
    '2026-03-14 09:00:00.000001 I | etcdmain: rejected connection from "192.0.2.1:50000" (tls: "192.0.2.1" does not match any of DNSNames ["a.test"])',
    "handshakes-rejected",
  ],
  [
    "2026-03-14 09:00:00.000001 W | auth: failed to parse jwt token: crypto/rsa: verification error",
    "token-of-other-key",
  ],
  [
    "Mar 14 09:00:00 one store[7]: health check for peer 1234567890abcdef could not connect: dial tcp 192.0.2.1:2380: connect: connection refused",
    "peer-down",
  ],
  [jsonLine(0, "info", "recovered v3 backend from snapshot", { "backend-size-bytes": 2 ** 31 }), "opened-full"],
])("the line %s is etcd's, and shows %s", async (line, id) => {
  expect((await answerTo(line)).findings[0]?.id).toBe(id);
});

test("a few compactions show that the member serves", async () => {
  const lines = [0, 300].map((second) => jsonLine(second, "info", "finished scheduled compaction", { took: "1ms" }));
  expect((await answerTo(lines.join("\n"))).state).toBe("no-findings");
});

test("the cut line of one slow request is no sign of a fault", async () => {
  const lines = [
    "2026-03-14 09:00:00.000001 I | embed: ready to serve client requests",
    '2026-03-14 09:00:20.000001 W | etcdserver: request "header:<ID:1 > txn:<compare:<target:MOD key:',
  ];
  expect((await answerTo(lines.join("\n"))).state).toBe("no-findings");
});

test("the lines of an alarm that was disarmed are no sign of another fault", async () => {
  const alarm = { alarm: "NOSPACE" };
  const lines = [
    jsonLine(0, "info", "ready to serve client requests"),
    jsonLine(5, "warn", "alarm raised", alarm),
    jsonLine(9, "warn", "alarm disarmed", alarm),
  ];
  expect(await answerTo(lines.join("\n"))).toMatchObject({ state: "no-findings", past: [{ id: "quota-reached" }] });
});

test("members that share a name are told to take one each, and not to shorten their initial-cluster", async () => {
  const error =
    "--initial-cluster has db=http://b:2380,db=http://c:2380 but missing from --initial-advertise-peer-urls=http://a:2380 (len differs)";
  const [finding] = (await answerTo(jsonLine(0, "fatal", "discovery failed", { error }))).findings;
  expect(finding?.next).toContain("a name of its own");
});

test("a leader that steps down right after it has added a voter names that voter", async () => {
  const lines = [
    "2026-03-14 09:00:00.000001 I | etcdserver/membership: added member 2222222222222222 [http://b:2380] to cluster c1",
    "2026-03-14 09:00:02.000001 W | raft: 1111111111111111 stepped down to follower since quorum is not active",
  ];
  expect((await answerTo(lines.join("\n"))).findings[0]?.id).toBe("voter-never-started");
  const active = "2026-03-14 09:00:01.000001 I | rafthttp: peer 2222222222222222 became active";
  const { findings } = await answerTo([lines[0], active, lines[1]].join("\n"));
  expect(findings.map(({ id }) => id)).not.toContain("voter-never-started");
});
