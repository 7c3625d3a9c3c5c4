import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { specOfWorkload } from "../../src/cluster-file/workload-spec.ts";
import { joinsOnSnapshot } from "../../src/engine/steps/first-log.ts";
import { connectionOf } from "../../src/jobs/connect/workload/connection.ts";
import { membersOf } from "../../src/jobs/connect/workload/members.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { pod } from "./found.ts";

test.each([
  ["http://localhost:2380", ["/start.sh"], {}],
  ["http://10.244.0.35:2380", ["sh", "-c", "exec etcd"], {}],
  ["http://10.244.0.35:2380", ["/start.sh"], { "initial-advertise-peer-urls": "http://10.244.0.35:2380" }],
])("the logged peer URL %s behind %j gives the settings %j", async (url, command, kept) => {
  const line = JSON.stringify({
    level: "info",
    ts: "2026-01-01T00:00:00.000Z",
    caller: "embed/etcd.go:311",
    msg: "starting an etcd server",
    "etcd-version": "3.5.30",
    name: "a",
    "data-dir": "/data",
    "initial-advertise-peer-urls": [url],
    "initial-cluster": "",
  });
  const { settings } = await readStart({ ...pod("a", { command }), readLogStart: async () => [line] });
  expect(settings).toEqual({ name: "a", "data-dir": "/data", ...kept });
});

test("a member joins on a snapshot where a script hides what the others advertise", async () => {
  const start = (name: string) =>
    readStart({ ...pod(name, { command: ["/start.sh", "etcd", "--name", name, "--data-dir=/v"] }), volumes: ["/v"] });
  const connection = await connectionOf(
    { name: "etcd", starts: [await start("a"), await start("b")] },
    {},
    { HOME: "/h" },
  );
  expect(joinsOnSnapshot(specOfWorkload(connection, connection.workload, "/records"), () => undefined, "a")).toBe(true);
});

test.each([
  ["DNS:b.kv.shop.svc,DNS:a.kv.shop.svc", "a.kv.shop.svc"],
  ["DNS:*.kv.shop.svc", "a.kv.shop.svc"],
  ["DNS:a.kv.shop.svc,DNS:a", "a"],
  ["DNS:ab.kv", "a"],
])("a member that advertises nothing, with a certificate for %s, is asked as %s", async (names, host) => {
  const request = `req -x509 -newkey ed25519 -nodes -keyout /dev/null -subj /CN=x -addext subjectAltName=${names}`;
  const files = { "/tls.crt": execFileSync("openssl", request.split(" "), { encoding: "utf8", stdio: "pipe" }) };
  const command = ["etcd", "--listen-client-urls=https://0.0.0.0:2379", "--cert-file=/tls.crt"];
  const starts = await Promise.all(["a", "b"].map((name) => readStart(pod(name, { command, files }))));
  expect(membersOf(starts)[0]?.client.urls).toEqual([`https://${host}:2379`]);
});

const zap = (msg: string, fields: object): string =>
  JSON.stringify({ level: "info", ts: "2026-01-01T00:00:00.000Z", caller: "etcdmain/etcd.go:100", msg, ...fields });
const zapStart = zap("starting an etcd server", {
  "data-dir": "/data",
  "initial-advertise-peer-urls": ["http://10.244.0.35:2380"],
});
const zapDetection = zap("detected default host for advertise", { host: "10.244.0.35" });
const textStart = [
  "etcdmain: etcd Version: 3.4.23",
  'etcdmain: advertising using detected default host "10.244.0.35"',
  "embed: name = a",
  "embed: data dir = /data",
  "embed: initial advertise peer URLs = http://10.244.0.35:2380",
].map((text) => `2026-01-01 00:00:00.000000 I | ${text}`);

test.each([
  ["in its plain log", textStart, undefined],
  ["in its JSON log", [zapDetection, zapStart], undefined],
  ["at its second start", [zapStart, zapDetection, zapStart], undefined],
  ["only at an earlier start", [zapDetection, zapStart, zapStart], "http://10.244.0.35:2380"],
])("behind an unread script, 3.4 reports the address of the default route %s", async (_, lines, peerUrl) => {
  const { settings } = await readStart({ ...pod("a", { command: ["/start.sh"] }), readLogStart: async () => lines });
  expect([settings["data-dir"], settings["initial-advertise-peer-urls"]]).toEqual(["/data", peerUrl]);
});
