import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { LocalOperator } from "../cli/quorate.ts";
import { said } from "../support/ended.ts";
import { until } from "../support/until.ts";
import { pidsWith } from "../support/processes.ts";

const names = ["etcd-0", "etcd-1", "etcd-2"] as const;

/** The output matches the processes on this machine. Each test continues from the state that the last one left. */
describe("three real members, and a file with fewer", () => {
  const operator = new LocalOperator();
  const state = join(operator.folder, ".quorate", "trial");
  const file = join(operator.folder, "cluster.yaml");
  const member = (name: string, ...path: string[]): string => join(state, "members", name, ...path);
  let whole = "";
  const pids = new Map<string, number>();

  beforeAll(async () => {
    const made = await operator.init();
    expect(made.code, said(made)).toBe(0);
    whole = await readFile(file, "utf8");
    const up = await operator.quorate("up", "--yes");
    expect(up.code, said(up)).toBe(0);
    for (const name of names) pids.set(name, processOf(member(name, "data")));
    expect([...pids.values()]).not.toContain(0);
  });
  afterAll(async () => {
    for (const pid of pids.values()) signal(pid, "SIGCONT");
    await writeFile(file, whole);
    await operator.leave();
  });

  test("`plan` reports deviations while two members are frozen", async () => {
    for (const name of ["etcd-1", "etcd-2"]) signal(pids.get(name) ?? 0, "SIGSTOP");
    const frozen = await operator.quorate("plan");
    for (const name of ["etcd-1", "etcd-2"]) signal(pids.get(name) ?? 0, "SIGCONT");
    expect(frozen.code, said(frozen)).toBe(1);
    expect(frozen.stdout + frozen.stderr).not.toMatch(/is as the file says\.$/m);
    expect(frozen.stdout + frozen.stderr).toContain("E_NOT_AS_WANTED");
    await until(async () => (await operator.quorate("plan")).code === 0, 60_000);
  });

  test("`stop` also stops members that are no longer in the file", async () => {
    await writeFile(file, `${whole.replace(/^ {2}etcd-[12]: .*\n/gm, "")}\nallow-single: true\n`);
    const stopped = await operator.quorate("stop", "--yes");
    expect(stopped.code, said(stopped)).toBe(0);
    expect(names.filter((name) => processOf(member(name, "data")) !== 0)).toEqual([]);
  });

  test("`destroy` also removes them, and the records last", async () => {
    const destroyed = await operator.quorate("destroy", "--yes", "--name", "trial");
    expect(destroyed.code, said(destroyed)).toBe(0);
    expect(destroyed.stdout).toMatch(/^Cluster "trial" removed\. Kept:\s/m);
    expect(names.filter((name) => existsSync(member(name)))).toEqual([]);
    expect(existsSync(join(state, "roster.json"))).toBe(false);
  });
});

function signal(pid: number, name: "SIGSTOP" | "SIGCONT"): void {
  if (lives(pid)) process.kill(pid, name);
}

/** The PID of the process with this data folder, or 0. Zombie processes have no arguments, so they do not count. */
function processOf(data: string): number {
  return pidsWith(`--data-dir=${data}`)[0] ?? 0;
}

function lives(pid: number): boolean {
  try {
    return pid > 0 && process.kill(pid, 0);
  } catch {
    return false;
  }
}
