/** Excerpts whose last or loudest line does not name the cause. */
import { expect, test } from "vitest";
import { answerTo, jsonLine as line } from "./reading.js";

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
