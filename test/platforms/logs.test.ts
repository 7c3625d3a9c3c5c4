/** From the lines of a log to the platform's commands. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { quorate } from "../cli/memory-terminal.ts";

const cwd = mkdtempSync(join(tmpdir(), "quorate-platforms-"));
afterAll(() => rmSync(cwd, { recursive: true }));

function logOf(host: string, dataDir: string): string[] {
  const start = { name: "m", "data-dir": dataDir, "initial-advertise-peer-urls": [`http://${host}:2380`] };
  const error = "the member has been permanently removed from the cluster";
  return [
    {
      level: "info",
      ts: "2026-03-14T12:00:00.000Z",
      caller: "embed/etcd.go:1",
      msg: "starting an etcd server",
      ...start,
    },
    { level: "warn", ts: "2026-03-14T12:00:01.000Z", caller: "etcdserver/server.go:1", msg: "server error", error },
  ].map((line) => JSON.stringify(line));
}

const talosReset = "talosctl -n 10.0.0.1 reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL";
const talosTls = JSON.stringify({
  level: "info",
  ts: "2026-03-14T11:59:59.900Z",
  caller: "etcdmain/etcd.go:1",
  msg: "Running: ",
  args: ["/usr/local/bin/etcd", "--name=m", "--cert-file=/system/secrets/etcd/server.crt"],
});

test.each([
  ["statefulset", "a StatefulSet", logOf("kv-1.kv.shop.svc", "/data"), "kubectl -n shop delete pod kv-1"],
  ["compose", "Docker Compose", logOf("kv", "/data").map((line) => `kv-1  | ${line}`), "docker compose stop kv"],
  ["docker", "Docker or Podman", ["$ docker logs etcd", ...logOf("10.0.0.1", "/data")], "docker stop etcd"],
  ["systemd", "systemd", ["$ journalctl -u etcd", ...logOf("10.0.0.1", "/data")], "systemctl stop etcd.service"],
  ["k3s", "k3s", logOf("10.0.0.1", "/var/lib/rancher/k3s/server/db/etcd"), "systemctl stop k3s"],
  ["k0s", "k0s", logOf("10.0.0.1", "/var/lib/k0s/etcd"), "k0s token create --role=controller --expiry=1h"],
  ["k0s", "k0s", ["$ journalctl -u k0scontroller", ...logOf("10.0.0.1", "/srv/etcd")], "k0s stop"],
  ["talos", "Talos", ["$ talosctl -n 10.0.0.1 logs etcd", ...logOf("10.0.0.1", "/var/lib/etcd")], talosReset],
  ["talos", "Talos", [talosTls, ...logOf("10.0.0.1", "/var/lib/etcd")].map((line) => `10.0.0.1: ${line}`), talosReset],
])("a removed member's log shows %s", async (platform, name, lines, command) => {
  writeFileSync(join(cwd, "etcd.log"), `${lines.join("\n")}\n`);
  const { diagnosis } = JSON.parse((await quorate(["doctor", "--logs", "etcd.log", "--json"], { cwd })).out);
  expect(diagnosis.platform).toBe(platform);
  expect(diagnosis.findings[0].commands).toContainEqual(command.split(" "));
  expect((await quorate(["doctor", "--logs", "etcd.log"], { cwd })).out).toContain(`platform  ${name}`);
});
