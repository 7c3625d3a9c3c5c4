import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { LockHolder } from "../../src/adapters/host/host.ts";
import { lockFolder, lockingRuns } from "../../src/adapters/records/folder-lock.ts";
import { holderOf } from "../../src/engine/apply/lock.ts";
import { FolderLease } from "../../src/serve/monitor/folder-lease.ts";

const everyMs = 30_000;
let records: string;

beforeEach(() => {
  records = mkdtempSync(join(tmpdir(), "quorate-lease-"));
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(records, { recursive: true });
});

const leaseOf = (run: string, more: Partial<LockHolder> = {}): FolderLease =>
  new FolderLease({ ...holderOf("quorate serve", run, Date.now()), ...more });
const roleOf = async (lease: FolderLease): Promise<string> => (await lease.claim(records, everyMs)).role;

test("of several that start together, never two are active, and one is after their next turns", async () => {
  const leases = ["a", "b", "c", "d"].map((run) => leaseOf(run));
  expect((await Promise.all(leases.map(roleOf))).filter((role) => role === "active").length).toBeLessThan(2);
  const roles: string[] = [];
  for (const lease of leases) roles.push(await roleOf(lease));
  expect(roles.sort()).toEqual(["active", "standby", "standby", "standby"]);
});

test("the lease of a process that has ended is taken at once", async () => {
  await roleOf(leaseOf("killed", { pid: spawnSync("true").pid }));
  expect(await roleOf(leaseOf("next"))).toBe("active");
});

test("the lease of another machine counts until it expires, and its holder then stands by", async () => {
  const hung = leaseOf("hung", { machine: "elsewhere", pid: spawnSync("true").pid });
  const next = leaseOf("next");
  await roleOf(hung);
  expect(await next.claim(records, everyMs)).toMatchObject({ role: "standby", holder: { machine: "elsewhere" } });
  vi.setSystemTime(Date.now() + 4 * everyMs);
  expect([await roleOf(next), await roleOf(hung)]).toEqual(["active", "standby"]);
});

test("the lease is not the lock of maintenance, whose holder can be read", async () => {
  await roleOf(leaseOf("serve"));
  const release = await lockFolder(records, holderOf("quorate defrag", "run-1", Date.now()));
  expect(await lockingRuns(records)).toEqual(["run-1"]);
  await release();
  expect(await lockingRuns(records)).toEqual([]);
});
