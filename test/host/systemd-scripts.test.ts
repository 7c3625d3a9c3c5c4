/** The scripts of systemd, run with stand-ins for its programs that log their arguments. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { commandsFor } from "../../src/adapters/host/commands/commands.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";

const service = { kind: "systemd", unitPath: "/etc/systemd/system/etcd.service" } as const;

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-systemd-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** @param answers branches of a `case` over the arguments of systemctl. @returns its calls, and then any failures */
function runActions(actions: readonly HostAction[], answers = ""): string[] {
  const log = join(folder, "calls");
  writeFileSync(log, "");
  const programs = {
    systemctl: `echo "$*" >>"$CALLS"; case $* in ${answers} esac`,
    "systemd-run": 'while [ "$1" != /bin/sh ]; do shift; done; exec "$@"',
  };
  for (const [name, text] of Object.entries(programs))
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const env = { PATH: `${folder}:${process.env["PATH"]}`, CALLS: log };
  const failures = commandsFor(actions, { service, state: folder })
    .map(({ script }) => spawnSync("sh", ["-c", script], { env, encoding: "utf8" }))
    .filter(({ status }) => status !== 0)
    .map(({ stderr }) => `failed: ${stderr.trim()}`);
  return [...readFileSync(log, "utf8").trim().split("\n"), ...failures];
}

it("starts a unit without blocking, after it ends a pending automatic restart and resets earlier failures", () => {
  expect(runActions([{ do: "start", unit: "etcd" }], "show*) echo auto-restart;;")).toEqual([
    "show --property=SubState --value etcd.service",
    "stop --job-mode=ignore-dependencies etcd.service",
    "reset-failed etcd.service",
    "start --no-block etcd.service",
  ]);
});

it("does not stop a running unit that is to start", () => {
  expect(runActions([{ do: "start", unit: "etcd" }], "show*) echo running;;")).not.toContainEqual(
    expect.stringMatching(/^stop /),
  );
});

it("reloads systemd once, after it enables a unit", () => {
  expect(runActions([{ do: "reload-units" }, { do: "enable", unit: "etcd" }])).toEqual([
    "enable --quiet --no-reload etcd.service",
    "daemon-reload",
  ]);
});

it("lets systemctl reload systemd when it only enables a unit", () => {
  expect(runActions([{ do: "enable", unit: "etcd" }])).toEqual(["enable --quiet etcd.service"]);
});

it.each([
  ["not-found", "show --property=LoadState --value etcd.service"],
  ["loaded", "failed: refused"],
])("fails to disable a unit only if it exists (%s)", (state, last) => {
  const answers = `disable*) echo refused; exit 1;; show*) echo ${state};;`;
  expect(runActions([{ do: "disable", unit: "etcd" }], answers).at(-1)).toBe(last);
});

it("stops a unit with a grace period, then with SIGKILL", () => {
  const answers = 'stop*) grep -q KILL "$CALLS" || exec sleep 600;;';
  expect(runActions([{ do: "stop", unit: "etcd", graceSeconds: 0.1 }], answers).slice(-3)).toEqual([
    "kill --signal=KILL etcd.service",
    "stop etcd.service",
    "reset-failed etcd.service",
  ]);
});

it("gives a stop a timeout longer than its grace period", () => {
  expect(
    commandsFor([{ do: "stop", unit: "etcd", graceSeconds: 300 }], { service, state: folder })[0]?.timeoutMs,
  ).toBeGreaterThan(300_000);
});

it("starts a killed unit again without stopping it", () => {
  expect(runActions([{ do: "revive", unit: "etcd" }])).toEqual([
    "reset-failed etcd.service",
    "start --no-block etcd.service",
  ]);
});

it("starts the dependents of a killed unit too, also after one that is gone", () => {
  const revive: HostAction = { do: "revive", unit: "etcd", dependents: ["gone.service", "pg@a\\x2db.service"] };
  expect(runActions([revive], "*gone*) exit 5;;").slice(2)).toEqual([
    "start --no-block -- gone.service",
    "start --no-block -- pg@a\\x2db.service",
  ]);
});

describe("a unit that depends on it", () => {
  const stop = { do: "stop", unit: "etcd", graceSeconds: 15 } as const;
  const start = { do: "start", unit: "etcd" } as const;
  const answers = "*RequiredBy*etcd.service) echo patroni.service;; *ActiveState*) echo active;;";
  const changes = (...actions: HostAction[]): string[] =>
    runActions(actions, answers).filter((call) => !/^(?:show|reset-failed) /.test(call));

  it("stops first, and starts again with it", () => {
    expect(changes(stop, start)).toEqual([
      "stop -- patroni.service",
      "stop etcd.service",
      "start --no-block etcd.service",
      "start --no-block -- patroni.service",
    ]);
  });

  it("stays stopped after a final stop, also if an interrupted run has noted it", () => {
    changes(stop);
    expect(changes({ ...stop, isFinal: true }, start)).toEqual([
      "stop -- patroni.service",
      "stop etcd.service",
      "start --no-block etcd.service",
    ]);
  });
});
