/** Logs of which a part is missing, or which contradict themselves: doctor must not claim more than they show. */
import { describe, expect, test } from "vitest";
import { answerTo, jsonLine as line } from "./reading.ts";

const cluster = [1, 2, 3].map((number) => `m${number}=http://etcd${number}:2380`).join(",");
const startOf = (name: string, fields = {}) =>
  line(0, "info", "starting an etcd server", {
    name,
    "data-dir": "/var/lib/etcd",
    "initial-cluster": cluster,
    ...fields,
  });
const damage = line(5, "fatal", "failed to read WAL, cannot be repaired", { error: "walpb: crc mismatch" });
const removal = line(5, "warn", "server error", { error: "the member has been permanently removed from the cluster" });
const readyAt = (second: number) => line(second, "info", "ready to serve client requests");
const compactions = Array.from({ length: 12 }, (_, index) =>
  line(900 + 300 * index, "info", "finished scheduled compaction", { took: "1ms" }),
);
const log = (...lines: string[]) => lines.join("\n");
const ids = (findings: readonly { id: string }[]) => findings.map(({ id }) => id);

describe("a member that serves again, in a log without its second start", () => {
  test.each([
    ["member-removed", removal],
    ["damaged-log", damage],
    ["process-exited", line(5, "fatal", "unheard of")],
  ])("has %s behind it", async (id, end) => {
    const { findings, past, unexplained } = await answerTo(log(end, readyAt(600), ...compactions));
    expect({ findings, past: ids(past), unexplained }).toEqual({ findings: [], past: [id], unexplained: [] });
  });

  test("is still removed if it was only ready while it stopped", async () => {
    expect(ids((await answerTo(log(removal, readyAt(6)))).findings)).toEqual(["member-removed"]);
  });
});

describe("a path that a pager has cut", () => {
  const whole = line(0, "info", "Running: ", { args: ["etcd", "--name=m1", "--data-dir=/var/lib/etcd"] });
  const cutJson = `${startOf("m1").split("ib/etcd")[0]}>`;
  const cutText = "Mar 14 09:00:00 a etcd[9]: 2026-03-14 09:00:00.000001 I | etcdserver: data dir = /var/l>";

  test.each([cutJson, cutText])("is in no command: %#", async (cut) => {
    const { findings } = await answerTo(log(cut, cut === cutText ? `Mar 14 09:00:05 a etcd[9]: ${damage}` : damage));
    expect(ids(findings)).toEqual(["damaged-log"]);
    expect(findings[0]?.next).not.toContain("/var/l");
  });

  test("does not replace the whole one of an earlier line", async () => {
    const { findings } = await answerTo(log(whole, cutJson, damage));
    expect(findings[0]?.next).toContain("mv /var/lib/etcd/member ");
  });
});

describe("damaged members", () => {
  test("are not rebuilt from each other when all are damaged", async () => {
    const { summary, findings } = await answerTo(...["m1", "m2", "m3"].map((name) => log(startOf(name), damage)));
    expect(summary).toContain("the cluster is down");
    for (const { next } of findings) {
      expect(next).toContain("quorate doctor --data-dir /var/lib/etcd");
      expect(next).not.toContain("member remove");
    }
    expect(findings).toHaveLength(3);
  });

  test("may have a quorum of others while one of those is not seen", async () => {
    const { summary, findings } = await answerTo(...["m1", "m2"].map((name) => log(startOf(name), damage)));
    expect(summary).not.toContain("the cluster is down");
    expect(findings[0]?.next).toContain("if the others have a quorum");
  });

  test("first get the steps for a single member if their settings name no other", async () => {
    const { findings } = await answerTo(log(startOf("m1", { "initial-cluster": "m1=http://etcd1:2380" }), damage));
    expect(findings[0]?.next).toMatch(/^if it is the only member.*--data-dir.*if the others have a quorum/);
  });
});

test("an unknown error before a known end is quoted, unless it comes with that end", async () => {
  const errorAt = (second: number) => line(second, "error", "failed to save", { error: "unheard of" });
  expect(await answerTo(log(startOf("m1"), errorAt(3), damage))).toMatchObject({
    findings: [{ id: "damaged-log", certainty: "likely" }],
    unexplained: ["log of m1: 1× failed to save: unheard of"],
  });
  expect((await answerTo(log(startOf("m1"), errorAt(5), damage))).unexplained).toEqual([]);
});

test.each([
  ["permission denied", "has no permission for /srv/etcd data/db"],
  ["no such file or directory", "/srv/etcd data/db"],
])("a path with a space is whole: %s", async (error, words) => {
  const fatal = line(5, "fatal", "failed to open database", { error: `open /srv/etcd data/db: ${error}` });
  const { findings } = await answerTo(log(startOf("m1"), fatal));
  expect(findings[0]?.id).not.toBe("process-exited");
  expect(findings[0]?.what).toContain(words);
});

test("the owner of a data directory is changed by a command", async () => {
  const fatal = line(5, "fatal", "discovery failed", { error: "open /var/lib/etcd/.touch: permission denied" });
  expect((await answerTo(log(startOf("m1"), fatal))).findings[0]?.next).toContain("`chown -R USER /var/lib/etcd`");
});

test("a unit that is named only before etcd's lines is its platform", async () => {
  const starting = "Mar 14 09:00:00 a systemd[1]: Starting etcd.service - etcd...";
  const ofEtcd = [startOf("m1"), damage].map((text) => `Mar 14 09:00:00 a etcd[9]: ${text}`);
  const { platform, findings } = await answerTo(log(starting, ...ofEtcd));
  expect(platform).toBe("systemd");
  expect(findings[0]?.next).toContain("systemctl stop etcd.service");
});

test("etcdctl gets the certificates of a cluster with TLS", async () => {
  const flags = ["advertise-client-urls=https://etcd1:2379", "trusted-ca-file=/ca", "cert-file=/crt", "key-file=/key"];
  const running = line(0, "info", "Running: ", { args: ["etcd", "--name=m1", ...flags.map((flag) => `--${flag}`)] });
  const { findings } = await answerTo(log(running, damage));
  expect(findings[0]?.next).toContain("--endpoints OTHER_MEMBER_URL --cacert /ca --cert /crt --key /key`");
});

test.each([
  ["http://etcd2:2379", readyAt(1), "http://etcd2:2379"],
  ["http://etcd2:2379", damage, "OTHER_MEMBER_URL"],
  ["http://127.0.0.1:2379", readyAt(1), "OTHER_MEMBER_URL"],
])("etcdctl asks another member at %s only if that may lead to one that runs: %#", async (url, last, endpoint) => {
  const other = log(startOf("m2", { "advertise-client-urls": [url] }), last);
  const { findings } = await answerTo(log(startOf("m1"), damage), other);
  expect(findings[0]?.next).toContain(`member list --endpoints ${endpoint}\``);
});

test("etcdctl runs in a pod that only the settings name", async () => {
  const urlOf = (number: number) => `http://etcd-${number}.etcd.shop.svc:2380`;
  const settings = {
    "initial-advertise-peer-urls": [urlOf(0)],
    "initial-cluster": [0, 1, 2].map((number) => `etcd-${number}=${urlOf(number)}`).join(","),
  };
  const { findings } = await answerTo(log(startOf("etcd-0", settings), damage));
  expect(findings[0]?.next).toContain("kubectl -n shop exec etcd-1 -- etcdctl member remove");
});

test("a name and a URL that are not known are noted before the member is removed", async () => {
  expect((await answerTo(damage)).findings[0]?.next).toMatch(/note the name and the peer URL.*member remove/);
});

test("the last words of an API server that cannot reach etcd show whose log it is", async () => {
  const { findings } = await answerTo(
    log(
      'W0314 09:00:01.000001 1 logging.go:59] Err: desc = "transport: dial tcp 127.0.0.1:2379: connect: connection refused"',
      "F0314 09:00:20.000001 1 instance.go:292] Error creating leases: error creating storage factory: context deadline exceeded",
    ),
  );
  expect(JSON.stringify(findings)).toContain("kube-apiserver");
});

test("the repair of a full database says that it gives up the history", async () => {
  const alarm = line(0, "warn", "serving /health false due to an alarm", { alarm: "memberID:1 alarm:NOSPACE " });
  expect((await answerTo(alarm)).findings[0]?.loses).toContain("old revisions");
});
