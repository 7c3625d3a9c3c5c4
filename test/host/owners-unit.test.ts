/** The scripts for somebody else's unit, run with stand-ins for systemctl and docker that log their arguments. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { commandsFor } from "../../src/adapters/host/commands/commands.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import type { MachinePlace } from "../../src/cluster-file/place.ts";

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-unit-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

const place: MachinePlace = { kind: "owners-unit", machine: { kind: "local" } };
const stop: HostAction = { do: "stop", unit: "etcd", graceSeconds: 15 };
const start: HostAction = { do: "start", unit: "etcd" };

/** @param answers branches of a `case` over the arguments of systemctl. @returns the calls that change something */
function run(actions: readonly HostAction[], answers = "", container?: MachinePlace["container"]): string[] {
  const log = join(folder, "calls");
  writeFileSync(log, "");
  writeFileSync(join(folder, "systemctl"), `#!/bin/sh\necho "$*" >>"$CALLS"; case $* in ${answers} esac\n`, {
    mode: 0o755,
  });
  writeFileSync(join(folder, "docker"), '#!/bin/sh\necho "docker $*" >>"$CALLS"; exit 1\n', { mode: 0o755 });
  const env = { PATH: `${folder}:${process.env["PATH"]}`, CALLS: log, user_id: String(process.geteuid?.()) };
  const service = { kind: "owners-unit", unitPath: "/none", place: { ...place, container } } as const;
  for (const { script } of commandsFor(actions, { service, state: join(folder, "state") }))
    expect(spawnSync("sh", ["-c", script], { env, encoding: "utf8" })).toMatchObject({ status: 0, stderr: "" });
  const calls = readFileSync(log, "utf8").split("\n");
  return calls.filter((call) => call !== "" && !/^(?:show|reset-failed) /.test(call));
}

it("never enables, disables or reloads it", () => {
  expect(run([{ do: "disable", unit: "etcd" }, { do: "reload-units" }, { do: "enable", unit: "etcd" }])).toEqual([]);
});

it("stops the units that run and depend on it first, and starts them with it, once", () => {
  const answers = `*RequiredBy*etcd.service) echo patroni.service idle.service;; *RequiredBy*patroni.service) echo pool.service etcd.service;;
    *ActiveState*idle.service) echo inactive;; *ActiveState*) echo active;;`;
  expect(run([stop], answers)).toEqual(["stop -- patroni.service pool.service", "stop etcd.service"]);
  // A second stop finds them down, and must not forget them.
  expect(run([stop, start])).toEqual([
    "stop etcd.service",
    "start --no-block etcd.service",
    "start --no-block -- patroni.service",
    "start --no-block -- pool.service",
  ]);
  expect(run([start])).toEqual(["start --no-block etcd.service"]);
});

it("stops its container after the unit, also when that is gone already", () => {
  expect(run([stop], "", { program: "docker", name: "etcd1", image: "etcd" })).toEqual([
    "stop etcd.service",
    "docker stop -t 1 -- etcd1",
  ]);
});

describe("before quorate's unit replaces it", () => {
  function keep(text: string): Record<string, string> {
    const path = join(folder, "etcd.service");
    writeFileSync(path, text);
    run([{ do: "keep-unit", path, to: `${path}.before-quorate` }]);
    const copies = readdirSync(folder).filter((name) => name.includes("before-quorate"));
    return Object.fromEntries(copies.map((name) => [name, readFileSync(join(folder, name), "utf8")]));
  }

  it("a copy is kept of each text that it had, and none of quorate's own", () => {
    expect(keep("Environment=QUORATE_CONFIG=1")).toEqual({});
    expect(keep("first")).toEqual({ "etcd.service.before-quorate": "first" });
    expect(keep("first")).toEqual({ "etcd.service.before-quorate": "first" });
    expect(keep("second")).toEqual({
      "etcd.service.before-quorate": "first",
      "etcd.service.before-quorate-2": "second",
    });
  });
});
