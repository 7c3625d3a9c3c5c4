/** Excerpts whose last or loudest line does not name the cause. */
import { expect, test } from "vitest";
import { answerTo, jsonLine as line } from "./reading.ts";

const every = (seconds: number, count: number, make: (second: number) => string): string =>
  Array.from({ length: count }, (_, index) => make(10 + index * seconds)).join("\n");
const starting = line(0, "info", "starting an etcd server", { name: "a", "etcd-version": "3.5.9" });
const started = `${starting}\n${line(1, "info", "ready to serve client requests")}\n`;
const k3s = (level: string, msg: string): string => `Mar 14 09:00:01 a k3s[7]: time="2026" level=${level} msg="${msg}"`;
const lateRevocation = (second: number): string =>
  line(second, "warn", "failed to revoke lease", { "lease-id": "1", error: "etcdserver: request timed out" });
const stalledDials = (...peers: string[]): string =>
  every(5, 6, (second) =>
    peers
      .map((peer) =>
        line(second, "warn", "prober detected unhealthy status", {
          "remote-peer-id": peer,
          error: "net/http: TLS handshake timeout",
        }),
      )
      .join("\n"),
  );
const stalledCall = (second: number, source: string): string =>
  line(second, "warn", "rejected connection", {
    "remote-addr": `${source}:4000`,
    error: `read tcp 10.0.0.1:2380->${source}:4000: i/o timeout`,
  });
const unpublished = every(7, 3, (second) =>
  line(second, "warn", "failed to publish local member to cluster through raft", {
    error: "etcdserver: request timed out",
  }),
);
const alone = line(1, "info", "started as single-node; fast-forwarding election ticks");

const firstOf = async (text: string) => (await answerTo(text)).findings[0];

test.each([
  ["writes-time-out", lateRevocation(10)],
  ["writes-time-out", started + every(5, 30, lateRevocation)],
  ["handshakes-stall", stalledDials("b1", "c1")],
  ["handshakes-stall", `${stalledCall(10, "10.0.0.2")}\n${stalledCall(12, "10.0.0.3")}`],
  ["peer-hangs-up", stalledDials("b1")],
  [
    "snapshot-refused",
    every(20, 3, (second) =>
      line(second, "warn", "failed to send database snapshot", {
        error: 'unexpected http status Internal Server Error while posting to "https://b:2380/raft/snapshot"',
      }),
    ),
  ],
  ["k3s-refuses", k3s("fatal", "/a/ca.key newer than datastore and could cause cluster outage")],
  ["invalid-flag", 'Mar 14 09:00:05 a Etcd: unexpected TLS cipher suite "X"'],
  [
    "quota-reached",
    `${starting}\n${k3s("info", "Local etcd datastore using 8 of 9 bytes; errors: [memberID:1 alarm:NOSPACE ]")}`,
  ],
  [
    "slow-disk",
    JSON.stringify({
      log: line(0, "warn", "slow fdatasync", { took: "8s" }),
      stream: "stderr",
      time: "2026-03-14T09:00:00Z",
    }),
  ],
])("%s comes first: %#", async (id, text) => {
  expect((await firstOf(text))?.id).toBe(id);
});

test("the header of `systemctl status` and the journal's lines below it are of one member", async () => {
  const { findings } = await answerTo(`ops@a:~$ systemctl status etcd.service
× etcd.service - etcd
     Active: failed (Result: exit-code)
   Main PID: 9 (code=exited, status=203/EXEC)

Mar 14 09:00:06 a systemd[1]: etcd.service: Failed with result 'exit-code'.`);
  expect(findings.map(({ id }) => id)).toEqual(["not-executed"]);
});

test("a write that has timed out once in a whole log is no fault", async () => {
  expect((await answerTo(started + lateRevocation(10))).findings).toEqual([]);
});

test("a write that times out without a leader blames no disk", async () => {
  const leaderless = (second: number): string =>
    `${line(second, "info", "a1 is starting a new election at term 7")}\n${lateRevocation(second)}`;
  expect((await answerTo(every(2, 10, leaderless))).findings.map(({ id }) => id)).toEqual(["waits-for-quorum"]);
});

test("a cluster of one is not told to bring the others back", async () => {
  expect((await firstOf(`${starting}\n${alone}\n${unpublished}`))?.what).toContain("is the only voter");
});

test("a member that began alone, and now asks another for its vote, is", async () => {
  const asking = line(5, "info", "a1 [logterm: 1, index: 3] sent MsgVote request to b1 at term 2");
  expect((await firstOf(`${starting}\n${alone}\n${asking}\n${unpublished}`))?.what).toContain("too few other members");
});

test.each([
  [false, "has no connection to the member b1"],
  [true, "a peer does not keep up"],
])("a full buffer for a peer that is active: %s", async (isActive, what) => {
  const dropped = line(0, "warn", "dropped internal Raft message since sending buffer is full (overloaded network)", {
    "remote-peer-id": "b1",
    "remote-peer-active": isActive,
  });
  expect((await firstOf(dropped))?.what).toContain(what);
});

const hungUp = (second: number, source: string): string =>
  line(second, "warn", "rejected connection", { "remote-addr": `${source}:4000`, error: "EOF" });

test("callers that give up count as stalled handshakes only beside one that has timed out", async () => {
  const given = `${hungUp(11, "10.0.0.2")}\n${hungUp(12, "10.0.0.3")}`;
  expect((await firstOf(`${stalledCall(10, "10.0.0.2")}\n${given}`))?.id).toBe("handshakes-stall");
  expect(await firstOf(given)).toBeUndefined();
});

test.each([
  ["09:00:30", "likely"],
  ["01:00:00", "possible"],
])("the kernel's line of %s counts below a log that names no host", async (time, certainty) => {
  const kill = `2026-03-14T${time}+0000 a kernel: Task in /docker/0f3e killed as a result of limit of /docker/0f3e`;
  expect(await firstOf(`${line(29, "info", "starting remote peer")}\n${kill}`)).toMatchObject({
    id: "out-of-memory",
    certainty,
  });
});

test.each([
  line(9, "warn", "apply request took too long", { took: "130ms" }),
  line(9, "warn", "leader failed to send out heartbeat on time", { "exceeded-duration": "20ms" }),
])("a brief delay in an excerpt is no fault, and has a note with a test: %#", async (slow) => {
  expect(await answerTo(slow)).toMatchObject({
    findings: [],
    notes: [{ id: "brief-delays", test: expect.stringContaining("--endpoints") }],
  });
  expect((await answerTo(started + slow)).notes).toEqual([]);
});

test("a member that starts ahead of two peers may have other data; ahead of one, that one is slow", async () => {
  const checking = (...peers: string[]): string =>
    [
      line(1, "info", "starting initial corruption check"),
      ...peers.map((peer) =>
        line(1, "warn", "failed hash kv request", {
          "remote-peer-endpoint": `https://${peer}:2380`,
          error: "etcdserver: mvcc: required revision is a future revision",
        }),
      ),
    ].join("\n");
  expect(await firstOf(checking("b", "c"))).toMatchObject({ id: "ahead-of-peers", certainty: "possible" });
  expect(await firstOf(checking("b"))).toBeUndefined();
  expect(
    await firstOf(`${starting}\n${checking("b", "c")}\n${line(2, "info", "ready to serve client requests")}`),
  ).toBeUndefined();
});

test.each([
  ["177", "the alarm is that of the member b1"],
  ["161", "the database has reached its quota"],
])("the alarm of the member %s, beside a small database", async (id, what) => {
  const own = line(0, "info", "saved snapshot", { "local-member-id": "a1" });
  const status = `Local etcd datastore using 8000 of 9000 bytes; errors: [memberID:${id} alarm:NOSPACE ]`;
  expect((await firstOf(`${own}\ntime="2026" level=info msg="${status}"`))?.what).toContain(what);
});

const ofPd = (second: number, level: string, rest: string): string =>
  `[2026/03/14 09:00:${second}.000 +00:00] [${level}] [main.go:1] ${rest}`;

test("PD's own error about the cluster ID has its cause", async () => {
  const fatal = ofPd(10, "FATAL", '["run server failed"] [error="Etcd cluster ID mismatch, expect 1, got 2"]');
  expect((await firstOf(fatal))?.next).toContain("--join");
});

test("etcd's lines in PD's format are read like its own", async () => {
  const probe =
    '["prober detected unhealthy status"] [remote-peer-id=b1] [error="dial tcp 10.0.0.2:2380: connect: connection refused"]';
  const log = every(5, 6, (second) => ofPd(second, "WARN", `${probe} [local-member-id=a1]`));
  expect((await firstOf(log))?.id).toBe("peer-down");
});

test.each([
  [1, "a wrong clock is likelier"],
  [7, "has expired, or a clock is wrong"],
])("a certificate outside its dates, at a member whose last entry has the term %i", async (term, what) => {
  const asking = line(5, "info", `a1 [logterm: ${term}, index: 3] sent MsgVote request to b1 at term 9`);
  const rejected = line(5, "warn", "rejected connection on peer endpoint", {
    "remote-addr": "10.0.0.2:4000",
    error: "x509: certificate has expired or is not yet valid",
  });
  expect((await firstOf(`${asking}\n${rejected}`))?.what).toContain(what);
});

test.each([
  [["10.0.0.2", "127.0.0.1"], "is for 10.0.0.2, and lacks"],
  [["127.0.0.1"], "none of its names resolves"],
])("a peer with the addresses %j dials from another one", async (addresses, what) => {
  const rejected = line(5, "warn", "rejected connection", {
    "remote-addr": "10.1.0.2:4000",
    "ip-addresses": addresses,
    error: 'tls: "10.1.0.2" does not match any of DNSNames ["b"]',
  });
  expect(await firstOf(rejected)).toMatchObject({
    what: expect.stringContaining(what),
    next: expect.stringContaining("add 10.1.0.2"),
  });
});

test.each([
  ["a-1=https://10.0.0.1:2380", true],
  ["b-2=https://10.0.0.2:2380 a-1=https://10.0.0.1:2380", false],
])("a server of k3s with a new address is reset only if it is alone: %s", async (list, isReset) => {
  const refusal = `this server is a not a member of the etcd cluster. Found [${list}], expect: a-1=10.0.0.9`;
  const { next = "" } = (await firstOf(k3s("info", refusal))) ?? {};
  expect([next.includes("the address 10.0.0.1 back"), next.includes("--cluster-reset")]).toEqual([true, isReset]);
});

const damaged = line(9, "panic", "failed to open database", { error: "invalid database" });
const leading = line(2, "info", "a1 became leader at term 5");

test.each([
  ["has led alone", [alone, leading], false],
  ["has not read all of its member list", [alone], true],
  ["has got a peer since", [alone, leading, line(3, "info", "added remote peer", { "remote-peer-id": "b1" })], true],
])("a damaged member that %s is told to join the others: %#", async (_, lines, isTold) => {
  expect((await firstOf([starting, ...lines, damaged].join("\n")))?.next.includes("member add")).toBe(isTold);
});

test.each([
  ["3.3.25", false],
  ["3.4.23", true],
])("a member of %s joins as a learner: %s", async (version, isLearner) => {
  const { next = "" } = (await firstOf(`etcdmain: etcd Version: ${version}\n${damaged}`)) ?? {};
  expect(["member add", "--learner", "member promote"].map((words) => next.includes(words))).toEqual([
    true,
    isLearner,
    isLearner,
  ]);
});

test.each([
  ["3.5.9", "remove --discovery"],
  ["3.7.3", "remove --discovery-token"],
])("the flags of discovery are those of %s", async (version, words) => {
  const start = line(0, "info", "starting an etcd server", { name: "a", "etcd-version": version });
  const full = line(1, "fatal", "discovery failed", { error: "discovery: cluster is full" });
  expect((await firstOf(`${start}\n${full}`))?.next).toMatch(new RegExp(`${words}(?!-)`));
});

test.each([
  ["experimental-initial-corrupt-check", "in 3.7, it is --feature-gates=InitialCorruptCheck=true"],
  ["watch-progress-notify-interval", "in 3.4 and 3.5, it is --experimental-watch-progress-notify-interval"],
  ["enable-v2", "is a flag of etcd 3.4 and 3.5"],
  ["data-dri", "the nearest flag is --data-dir"],
])("an unknown flag is looked up in the other versions: %s", async (flag, words) => {
  const finding = await firstOf(`Mar 14 09:00:05 a etcd[9]: flag provided but not defined: -${flag}`);
  expect(finding?.evidence.at(-1)).toContain(words);
});
