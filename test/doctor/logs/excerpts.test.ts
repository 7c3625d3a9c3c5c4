/** What doctor answers to the few lines that people paste into a bug report. */
import { expect, test } from "vitest";
import { answerTo, jsonLine as line } from "./reading.ts";

const lines = (count: number, make: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => make(index)).join("\n");
const causesOf = async (text: string): Promise<string[]> => (await answerTo(text)).findings.map(({ id }) => id);
const starting = (second: number): string => line(second, "info", "starting an etcd server", { name: "a" });
const ready = (second: number): string => line(second, "info", "ready to serve client requests");

const prefixes = [
  "Mar 14 09:00:00 host etcd[7]: ",
  "host etcd[7]: ",
  "etcd[7]: ",
  "host etcd: ",
  "09:00:00 host etcd[7]: ",
  "14 09:00:00 host etcd: ",
  "Mar 14 09:00:00 etcd[7]: ",
  "2026-03-14 09:00:00 host etcd[7]: ",
  "│ Mar 14 09:00:00 host etcd[7]: ",
  "",
];
const messages = [
  [
    'rejected connection from "10.0.0.2:4000" (error "remote error: tls: bad certificate", ServerName "")',
    "handshakes-rejected",
  ],
  ["sync duration of 2.5s, expected less than 1s", "slow-disk"],
  ["failed to send out heartbeat on time (exceeded the 100ms timeout for 1.2s)", "slow-disk"],
  ["health check for peer b1 could not connect: dial tcp 10.0.0.2:2380: connect: connection refused", "peer-down"],
] as const;

test.each(prefixes)("the prefix '%s' does not change the cause", async (prefix) => {
  const found = await Promise.all(messages.map(([message]) => causesOf(lines(4, () => prefix + message))));
  expect(found).toEqual(messages.map(([, id]) => expect.arrayContaining([id])));
});

test.each(["Forbidden", "Service Unavailable", "proxyconnect tcp: dial tcp 10.0.0.9:3128: i/o timeout"])(
  "dials that end in '%s' likely go through a proxy",
  async (error) => {
    const round = (at: number): string =>
      `${line(at, "warn", "prober detected unhealthy status", { "remote-peer-id": "b1", error })}
${line(at, "info", "a1 is starting a new election at term 7")}`;
    expect((await answerTo(lines(40, round))).findings).toMatchObject([
      { id: "proxy", certainty: "likely", next: expect.stringContaining("NO_PROXY") },
    ]);
  },
);

test("four reads below 200 ms are no fault", async () => {
  const read = (at: number): string => line(2 * at, "warn", "apply request took too long", { took: "180ms" });
  expect(await causesOf(lines(4, read))).toEqual([]);
});

test.each([5, 1200])("four slow syncs, %i s apart, are a slow disk although harmless lines follow", async (pause) => {
  const syncs = lines(4, (at) => line(pause * at, "warn", "slow fdatasync", { took: "1.4s" }));
  const harmless = lines(2, (at) => line(4 * pause + 600 + at, "info", "saved snapshot"));
  expect(await causesOf(`${syncs}\n${harmless}`)).toEqual(["slow-disk"]);
});

const higher = "2019-03-14 09:00:00.000001 W | etcdserver: member b1 has a higher version 3.4.3";
const fatal = (error: string, message = "discovery failed"): string => line(5, "fatal", message, { error });

test.each([
  ["waits-for-quorum", lines(3, () => "etcdserver: publish error: etcdserver: request timed out")],
  ["handshakes-rejected", messages[0][0].replaceAll(/"(.*?)"/g, "“$1”")],
  ["handshakes-rejected", messages[0][0].replaceAll('"', "&quot;")],
  ["client-error", "connect etcd: dial tcp 10.0.0.2:2379: connection refused"],
  ["client-error", 'a k3s[7]: level=info msg="Failed to test data store connection: context deadline exceeded"'],
  ["cluster-id-mismatch", "a etcd[7]: request sent was ignored (cluster ID mismatch: peer[8e9e..."],
  ["upgrade-unfinished", higher],
  ["upgrade-unfinished", line(0, "warn", "leader found higher-versioned member")],
  ["file-system-unfit", "panic: cannot open database at /d/member/snap/db (invalid argument)"],
  ["file-system-unfit", fatal("errno 524", "failed to open database")],
  ["file-system-unfit", fatal("sync /d/member: invalid argument", "failed to create WAL")],
  ["data-directory-unfit", fatal("open f/x: not a directory", "failed to list data directory")],
  ["invalid-flag", fatal('unexpected TLS cipher suite "X"')],
  ["invalid-flag", fatal("auth: invalid auth options")],
  ["invalid-flag", 'a etcd[7]: panic: unrecognized level: "foo"'],
  ["invalid-flag", "a etcd[7]: flag needs an argument: -name"],
])("%s is the cause of %s", async (id, text) => {
  expect(await causesOf(text)).toEqual([id]);
});

test("an upgrade that has finished is no fault", async () => {
  const updated = "2019-03-14 09:00:09.000001 N | etcdserver/membership: updated the cluster version from 3.3 to 3.4";
  expect(await causesOf(`${higher}\n${updated}`)).toEqual([]);
});

test.each(["-- Reboot --", "-- Boot 0123456789abcdef0123456789abcdef --"])(
  "a run that breaks off at '%s' was not killed",
  async (boot) => {
    const run = (at: number): string => `a etcd[${at}]: ${starting(at)}\na etcd[${at}]: ${ready(at + 1)}`;
    expect(await answerTo([10, 100, 200].map(run).join(`\n${boot}\n`))).toMatchObject({ findings: [], past: [] });
  },
);

test("one run that breaks off is not blamed on memory", async () => {
  const { past } = await answerTo([starting(0), ready(1), starting(99), ready(100)].join("\n"));
  expect(past).toMatchObject([{ what: "a was killed, or its host lost power" }]);
});

test("a warning of a start is over once the member has published itself", async () => {
  const failed = line(1, "warn", "failed to publish local member to cluster through raft");
  const answer = await answerTo(`${failed}\n${line(2, "info", "published local member to cluster through raft")}`);
  expect(answer).toMatchObject({ findings: [], unexplained: [] });
  expect((await answerTo(failed)).unexplained).toHaveLength(1);
});

test("a refused rename of the new WAL is the file system's fault", async () => {
  const error = "rename /d/member/wal.tmp /d/member/wal: permission denied";
  expect(await causesOf(line(1, "panic", "failed to create WAL", { error }))).toEqual(["file-system-unfit"]);
});
