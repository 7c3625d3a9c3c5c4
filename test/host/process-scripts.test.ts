/**
 * The scripts of a plain process for drills and trials, on this machine.
 * @module-tag slow
 */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { Host } from "../../src/adapters/host/host.ts";
import { until } from "../support/until.ts";
import { localTrial, me, type LocalTrial } from "./local-trial.ts";

let trial: LocalTrial;
let host: Host;
beforeEach(async () => {
  trial = await localTrial();
  host = trial.open();
  await host.act([{ do: "make-directory", path: trial.state, mode: "0700", ...me }]);
});
afterEach(async () => {
  await host.act([{ do: "stop", unit: "etcd", graceSeconds: 1 }]);
  await trial.remove();
});

/** A process with etcd's name that has a database open. */
async function startMember() {
  const data = join(trial.folder, "data");
  await mkdir(join(data, "member/snap"), { recursive: true });
  await writeFile(join(data, "member/snap/db"), "old");
  await writeFile(join(trial.folder, "etcd"), "#!/bin/sh\nwhile :; do sleep 1 <&-; done\n", { mode: 0o755 });
  await writeFile(trial.unitPath, `#!/bin/sh\nexec ${trial.folder}/etcd <${data}/member/snap/db\n`, { mode: 0o755 });
  await host.act([{ do: "start", unit: "etcd" }]);
  const { pid } = (await trial.observe(host)).service;
  await until(() => readFileSync(`/proc/${pid}/comm`, "utf8") === "etcd\n", 30_000);
  return { data, pid };
}

const isFrozen = (pid: number | undefined) => /\) T /.test(readFileSync(`/proc/${pid}/stat`, "utf8"));
const stateNow = async () => (await trial.observe(host)).service.state;
const isPending = () => existsSync(join(trial.state, "drill"));

it("kills a member and starts a new process", async () => {
  const { data, pid } = await startMember();
  await host.act([{ do: "signal", signal: "KILL", data }]);
  await until(async () => (await stateNow()) !== "running", 30_000);
  await host.act([{ do: "revive", unit: "etcd" }]);
  const after = (await trial.observe(host)).service;
  expect(after.state).toBe("running");
  expect(after.pid).not.toBe(pid);
});

it("does not start a killed member that was stopped on purpose since", async () => {
  await startMember();
  await host.act([
    { do: "stop", unit: "etcd", graceSeconds: 1 },
    { do: "revive", unit: "etcd" },
  ]);
  expect(await stateNow()).toBe("stopped");
});

it("signals no etcd that has another database open", async () => {
  const { pid } = await startMember();
  const data = join(trial.folder, "other");
  await expect(host.act([{ do: "signal", signal: "STOP", data }])).rejects.toMatchObject({ code: "E_DRILL_PLACE" });
  expect(isFrozen(pid)).toBe(false);
});

it("wakes a frozen member by itself, after the connection has ended", async () => {
  const { data, pid } = await startMember();
  const undo = [{ do: "signal", signal: "CONT", data }] as const;
  const other = trial.open();
  await other.act([{ do: "signal", signal: "STOP", data }]);
  await until(() => isFrozen(pid), 30_000);
  await other.act([{ do: "schedule-undo", undo, seconds: 1 }]);
  await other.close();
  await until(() => !isPending(), 30_000);
  expect(isFrozen(pid)).toBe(false);
});

it.each([
  ["undo-now", false],
  ["cancel-undo", true],
] as const)("after %s no undo is pending, and the member is frozen: %s", async (how, expected) => {
  const { data, pid } = await startMember();
  const answers: boolean[] = [];
  const undo = [{ do: "signal", signal: "CONT", data }] as const;
  const schedule = { do: "schedule-undo", undo, seconds: 600, answer: (was: boolean) => answers.push(was) } as const;
  await host.act([schedule, { do: "signal", signal: "STOP", data }, schedule]);
  await until(() => isFrozen(pid), 30_000);
  await host.act([{ do: how }]);
  expect([answers, isPending(), isFrozen(pid)]).toEqual([[false, true], false, expected]);
});

describe("data that was moved aside", () => {
  const start = { do: "start", unit: "etcd" } as const;
  const textIn = (data: string) => readFileSync(join(data, "member/db"), "utf8");
  async function dataWith(name: string, text: string) {
    await mkdir(join(trial.folder, name, "member"), { recursive: true, mode: 0o700 });
    await writeFile(join(trial.folder, name, "member/db"), text);
    return join(trial.folder, name);
  }

  it.each([
    ["beside its directory", "data.aside-1"],
    ["within a mount point", "data/member.aside-1"],
  ])("comes back from %s", async (_, name) => {
    const [path, from] = [await dataWith("data", "old"), join(trial.folder, name)];
    await host.act([{ do: "move-aside", path, to: from }]);
    expect(existsSync(join(path, "member"))).toBe(false);
    await host.act([{ do: "move-back", path, from }]);
    expect([textIn(path), existsSync(from)]).toEqual(["old", false]);
  });

  it("comes back through a link, with its mode", async () => {
    const [real, path] = [await dataWith("disk", "old"), join(trial.folder, "data")];
    await symlink(real, path);
    await host.act([
      { do: "move-aside", path, to: `${path}.aside-1` },
      { do: "move-back", path, from: `${path}.aside-1` },
    ]);
    expect([textIn(real), statSync(real).mode & 0o777]).toEqual(["old", 0o700]);
    expect(readdirSync(trial.folder).filter((name) => name.includes("aside"))).toEqual([]);
  });

  it("is put back by the host alone, which then starts the member", async () => {
    const { data } = await startMember();
    const from = `${data}.aside-1`;
    await host.act([
      { do: "stop", unit: "etcd", graceSeconds: 1 },
      { do: "move-aside", path: data, to: from },
      { do: "schedule-undo", undo: [{ do: "move-back", path: data, from }, start], seconds: 0 },
    ]);
    await until(() => !isPending(), 30_000);
    expect([existsSync(from), await stateNow()]).toEqual([false, "running"]);
  });

  it("keeps the member stopped when it cannot come back", async () => {
    const { data } = await startMember();
    const undo = [{ do: "move-back", path: join(trial.folder, "missing/data"), from: data }, start] as const;
    await host.act([
      { do: "stop", unit: "etcd", graceSeconds: 1 },
      { do: "schedule-undo", undo, seconds: 600 },
    ]);
    await expect(host.act([{ do: "undo-now" }])).rejects.toMatchObject({ code: "E_HOST_COMMAND" });
    expect([isPending(), await stateNow()]).toEqual([true, "stopped"]);
  });

  it("stays aside when a repair has put new data in its place", async () => {
    const [path, from] = [await dataWith("data", "new"), await dataWith("data.aside-1", "old")];
    await host.act([{ do: "move-back", path, from }]);
    expect([textIn(path), textIn(from)]).toEqual(["new", "old"]);
  });
});

it.each([
  ["nothing when it becomes ready", "echo ready to serve client requests; exec sleep 600", undefined],
  ["its log when it ends", "echo no such flag; exit 2", "no such flag"],
])("answers the trial of a run script with %s", async (_, text, expected) => {
  const answers: (string | undefined)[] = [];
  await host.act([{ do: "try-unit", unit: "trial", text, path: trial.state, answer: (log) => answers.push(log) }]);
  expect(answers).toEqual([expected]);
});
