/** A member that has lost its data stays down, also through systemd's automatic restart, which from 254 on is special. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { heldUnit, releasedUnit } from "../../src/engine/observe/held-unit.ts";
import { members, nothingToDo } from "./change.ts";
import type { LabHost } from "./host.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";

const unit = "/etc/systemd/system/etcd.service";
const data = "/var/lib/etcd";

let lab: Lab;
let operator: Operator;
/** With systemd 257. */
let newer: LabHost;
let older: LabHost;

const quorate = (code: number, ...words: string[]) => operator.exits(code, words);

const shown = async (host: LabHost, property: string): Promise<string> =>
  (await host.must(`systemctl show --value -p ${property} etcd`)).trim();

const pids = (): Promise<string[]> => Promise.all(lab.hosts.map((host) => shown(host, "MainPID")));

/** @returns the state of the unit once systemd has made its automatic restart */
async function afterCrash(host: LabHost, harm: string): Promise<string> {
  await host.must(`pid=$(systemctl show --value -p MainPID etcd) && kill -STOP $pid && ${harm} && kill -KILL $pid`);
  await expect.poll(() => shown(host, "SubState")).toBe("auto-restart");
  await expect.poll(() => shown(host, "SubState"), { timeout: 30_000 }).toMatch(/^(dead|running)$/);
  return shown(host, "ActiveState");
}

beforeAll(async () => {
  lab = await createLab({ hasDebian13: (host) => host === "etcd-host1" });
  [newer, older] = [lab.host("etcd-host1"), lab.host("etcd-host2")];
  expect(await newer.must("systemctl show --value -p Version")).toMatch(/^257\b/);
  operator = await Operator.of(lab);
  await quorate(0, "up", "--yes");
}, 600_000);
afterAll(() => lab?.destroy());

test("a member with its data is restarted after a crash", async () => {
  expect(await afterCrash(newer, "true")).toBe("active");
}, 120_000);

test("a held unit is not restarted", async () => {
  const record = { phase: "copying", from: { data }, to: { data: "/srv/etcd" }, kept: [] } as const;
  const held = heldUnit(await newer.must(`cat ${unit}`), record);
  await newer.must(`cat >${unit} && systemctl daemon-reload`, { input: held });
  expect(await afterCrash(newer, "true")).toBe("inactive");
  await newer.must(`cat >${unit} && systemctl daemon-reload && systemctl start etcd`, { input: releasedUnit(held) });
}, 120_000);

test("a unit without the guard gets it without a restart, and its member then stays down without data", async () => {
  for (const host of lab.hosts) await host.must(`sed -i /^ExecCondition=/d ${unit} && systemctl daemon-reload`);
  const before = await pids();
  await quorate(0, "up", "--yes");
  expect(await pids()).toEqual(before);
  await nothingToDo(operator);

  expect(await afterCrash(newer, `rm -r ${data}/member`)).toBe("inactive");
  expect(await newer.must(`ls -A ${data}`)).toBe("");
  expect(await newer.must("journalctl --sync; journalctl -u etcd -n 20")).toContain("has no WAL");
  expect(await quorate(1, "status")).not.toMatch(/was stopped/);
  await quorate(0, "recover", "--yes");
  expect(await members(operator)).toHaveLength(3);
}, 300_000);

test("where systemd ignores ExecCondition=, a member stays down whose WAL is lost but for the spare file", async () => {
  await older.must(`sed -i /^ExecCondition=/d ${unit} && systemctl daemon-reload`);
  expect(await afterCrash(older, `rm ${data}/member/wal/*.wal`)).toBe("inactive");
  expect(await older.must(`ls -A ${data}/member/wal`)).toMatch(/^\d\.tmp\n$/);
}, 120_000);
