/** The log lines were printed by real etcd processes. */
import { expect, it } from "vitest";
import { failureIn } from "../../src/engine/diagnosis/etcd-failure.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const line = (level: string, msg: string, more: Readonly<Record<string, string>> = {}): string =>
  JSON.stringify({ level, ts: "2026-12-18T21:28:03.1Z", caller: "etcdmain/etcd.go:204", msg, ...more });

const wal = "/var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal";
const shadowed = "is shadowed by corresponding command-line flag (either unset environment variable or disable flag)";
const changeOwner = /^on its host, as root, run `chown -R etcd:etcd \/var\/lib\/etcd`, and run the same command again$/;

it.each<[string, string[], RegExp, RegExp]>([
  [
    "a database file that belongs to root",
    [
      line("panic", "failed to open database", { error: "open /var/lib/etcd/member/snap/db: permission denied" }),
      "panic: failed to open database",
      "goroutine 1 [running]:",
    ],
    /^the user etcd has no permission for \/var\/lib\/etcd\/member\/snap\/db$/,
    changeOwner,
  ],
  [
    "a write-ahead log that belongs to root, with etcd 3.6",
    [
      line("fatal", "discovery failed", {
        error: `[openWALFiles] os.OpenFile failed ("${wal}"): open ${wal}: permission denied`,
      }),
    ],
    /has no permission for \/var\/lib\/etcd\/member\/wal\/0000000000000000-0000000000000000\.wal$/,
    changeOwner,
  ],
  [
    "a key that belongs to root",
    [line("fatal", "discovery failed", { error: "open /etc/etcd/live/peer-key.pem: permission denied" })],
    /has no permission for \/etc\/etcd\/live\/peer-key\.pem$/,
    /^give etcd access to it/,
  ],
  [
    "a damaged write-ahead log",
    [line("fatal", "discovery failed", { error: "walpb: crc mismatch" })],
    /^its data is damaged$/,
    /`quorate rebuild b`/,
  ],
  [
    "a damaged database",
    [line("panic", "failed to open database", { error: "invalid database" })],
    /^its data is damaged$/,
    /`quorate rebuild b`/,
  ],
  ["an empty write-ahead log", ["panic: cannot use none as id"], /^its data is damaged$/, /`quorate rebuild b`/],
  [
    "a variable that conflicts with a flag",
    [line("fatal", `conflicting environment variable ${shadowed})`, { "environment-variable": "ETCD_NAME" })],
    /^ETCD_NAME is set in its environment and also on its command line$/,
    /^`systemctl cat etcd` shows .* remove ETCD_NAME there/,
  ],
  [
    "a variable that conflicts with a flag, with etcd 3.4",
    [`2026-12-18 21:28:31.818611 C | pkg/flags: conflicting environment variable "ETCD_NAME" ${shadowed}`],
    /^ETCD_NAME is set in its environment/,
    /remove ETCD_NAME/,
  ],
  [
    "a full disk",
    ["write /x: no space left on device"],
    /^its disk is full$/,
    /^free at least 512 MiB on the disk of b \(see `df -h \/var\/lib\/etcd`/,
  ],
])("finds the cause: %s", (_, log, cause, next) => {
  const found = failureIn(log, sampleSpec(), "b");
  expect(found?.cause).toMatch(cause);
  expect(found?.next).toMatch(next);
});

it("suggests a recovery for damaged data when there is no quorum of other members", () => {
  const found = failureIn([line("fatal", "x", { error: "walpb: crc mismatch" })], sampleSpec({ members: 1 }), "a");
  expect(found?.next).toBe("run `quorate recover`; if that finds no usable data, run `quorate restore`");
});

it("names the recovery beside the rebuild, since the other members may be down", () => {
  const found = failureIn([line("fatal", "x", { error: "invalid database" })], sampleSpec(), "b");
  expect(found?.next).toMatch(/`quorate rebuild b`.*no quorum, run `quorate recover`$/);
});

it("finds no cause in warnings and unknown errors", () => {
  const log = [line("warn", "x", { error: "open /y: permission denied" }), line("fatal", "discovery failed")];
  expect(failureIn(log, sampleSpec(), "b")).toBeUndefined();
});

const started = line("info", "starting an etcd server");
const portTaken = line("fatal", "discovery failed", {
  error: "listen tcp 10.0.0.2:2380: bind: address already in use",
});
const damaged = line("fatal", "discovery failed", { error: "walpb: crc mismatch" });

it("names the cause of the last failure, also while the next start has not failed yet", () => {
  const found = failureIn([started, damaged, started, portTaken, started], sampleSpec(), "b");
  expect(found?.cause).toBe("another process listens at 10.0.0.2:2380");
});

it("does not name a failure after which etcd has served", () => {
  const log = [started, damaged, started, line("info", "ready to serve client requests"), "panic: something new"];
  expect(failureIn(log, sampleSpec(), "b")).toBeUndefined();
});

it("does not take the errors of k3s's other parts for etcd's", () => {
  const log = ['E1218 21:28:03.100000     811 file.go:104] "Unable to read" err="open /x: permission denied"'];
  expect(failureIn(log, sampleSpec(), "b")).toBeUndefined();
});
