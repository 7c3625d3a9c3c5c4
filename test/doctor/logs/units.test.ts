/** What doctor answers to systemd's complaints about a unit, in old and new wordings. */
import { expect, test } from "vitest";
import { answerTo, jsonLine as line } from "./reading.ts";

const file = "/etc/systemd/system/etcd.service";
const systemd = (message: string): string => `Mar 14 09:00:00 a systemd[1]: ${message}`;
const etcd = (message: string): string => `Mar 14 09:00:01 a etcd[7]: ${message}`;
const exited = "Mar 14 09:00:02 a systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE";
const ready = etcd(line(1, "info", "ready to serve client requests"));
const unset = (names: string): string =>
  `Mar 14 09:00:00 a (etcd)[7]: etcd.service: Referenced but unset environment variable evaluates to an empty string: ${names}`;
const status = (flags: string): string => `● etcd.service - etcd
   Active: failed (Result: exit-code)
  Process: 7 ExecStart=/usr/bin/etcd ${flags} (code=exited, status=1/FAILURE)`;

test.each([
  ["etcd.service:12 Unknown lvalue '--data-dir'", "continuation"],
  [systemd(`[${file}:12] Unknown lvalue '--data-dir' in section 'Service'`), "continuation"],
  [systemd(`${file}:12: Unknown key name '--data-dir' in section 'Service', ignoring.`), "continuation"],
  [`${file}:7: Unknown key '--data-dir' in section [Service], ignoring.`, "continuation"],
  [`${systemd(`${file}:6: Missing '=', ignoring line.`)}\n${exited}`, "continuation"],
  [etcd(String.raw`error verifying flags, '\' is not a valid flag. See 'etcd --help'.`), "continuation"],
  [line(0, "warn", "failed to verify flags", { error: String.raw`"\\" is not a valid flag` }), "continuation"],
  [systemd(`${file}:1: Assignment outside of section. Ignoring.`), "ignores"],
  [systemd("etcd.service lacks both ExecStart= and ExecStop= setting. Refusing."), "refuses"],
  [systemd("etcd.service: Service has more than one ExecStart= setting, which is only allowed for"), "second"],
  ["Failed to start etcd.service: Unit etcd.service has a bad unit file setting.", "refuses"],
  ["Failed to start etcd.service: Unit is not loaded properly: Invalid argument.", "refuses"],
  ["Failed to start etcd.service: Unit etcd.service is masked.", "masked"],
])("a broken unit is the only cause of %s", async (text, words) => {
  expect((await answerTo(text)).findings).toMatchObject([{ id: "unit-broken", what: expect.stringContaining(words) }]);
});

test.each([
  [status("--listen-peer-urls https://${NODE_IP}:2380"), "possible", "NODE_IP"],
  [`${unset("NODE_IP")}\n${exited}`, "likely", "NODE_IP"],
  [etcd('invalid value "http://${NODE_IP}:2380" for flag -listen-peer-urls: invalid character'), "likely", "NODE_IP"],
  [etcd("error verifying flags, expected IP in URL for binding (http://:2380)"), "likely", "no host"],
])("a variable without a value is the only cause of %s", async (text, certainty, words) => {
  expect((await answerTo(text)).findings).toMatchObject([
    { id: "variable-unset", certainty, what: expect.stringContaining(words) },
  ]);
});

test.each([
  ["another unit", systemd("/etc/systemd/system/web.service:3: Unknown lvalue '--port'"), []],
  ["a setting of a newer systemd", systemd(`[${file}:3] Unknown lvalue 'TasksMax' in section 'Service'`), []],
  ["a unit that was corrected", `${systemd(`${file}:6: Missing '='.`)}\n${ready}`, []],
  ["a variable of a member that serves", `${unset("NODE_IP")}\n${ready}`, []],
  ["Debian's optional arguments", `${unset("DAEMON_ARGS")}\n${exited}`, ["process-exited"]],
  ["the variables of Red Hat's unit", status('--name="${ETCD_NAME}"'), ["process-exited"]],
  ["a variable beside another cause", `${unset("A")}\n${etcd("walpb: crc mismatch")}\n${exited}`, ["damaged-log"]],
])("doctor does not blame %s", async (_, text, ids) => {
  expect((await answerTo(text)).findings.map(({ id }) => id)).toEqual(ids);
});
