/** `quorate stop MEMBER` with real systemd, as docs/members.md uses it. etcdctl and systemctl judge. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { leadBy, members, nothingToDo, underLoad } from "./change.ts";
import type { LabHost } from "./host.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";

let lab: Lab;
let operator: Operator;
let host: LabHost;

const quorate = async (code: number, ...words: string[]) => (await operator.exits(code, words)).replaceAll(/\s+/g, " ");

const stateOf = async (unit: string, on: LabHost = host): Promise<string> =>
  (await on.exec(`systemctl is-active ${unit}`)).stdout.trim();

const records = (): Promise<string[]> =>
  Promise.all(lab.hosts.map(async (one) => (await one.must("find /var/lib/quorate -name stops.json | wc -l")).trim()));

const stopped = /etcd-host1 was stopped by \S+ at \S+ with `quorate stop etcd-host1`/;

beforeAll(async () => {
  lab = await createLab();
  host = lab.host("etcd-host1");
  operator = await Operator.of(lab);
  await quorate(0, "up", "--yes");
  const unit = "[Unit]\nRequires=etcd.service\nAfter=etcd.service\n[Service]\nExecStart=sleep infinity";
  await host.must(`cat >/etc/systemd/system/app.service <<'END'\n${unit}\nEND`);
  await host.must("systemctl daemon-reload && systemctl start app");
}, 300_000);
afterAll(() => lab?.destroy());

test("the leader is stopped under load with the unit that needs it, and `up` starts both", async () => {
  await leadBy(operator, "etcd-host1");
  await underLoad(operator, "stop of the leader", async (during) => {
    const output = await during(() => quorate(0, "stop", "etcd-host1", "--yes"));
    expect(output).toMatch(/app\.service/);
    expect(output).toContain("transfer leadership");
    expect([await stateOf("etcd"), await stateOf("app")]).toEqual(["inactive", "inactive"]);
    expect([(await host.must("systemctl is-enabled etcd")).trim(), await records()]).toEqual([
      "enabled",
      ["1", "1", "1"],
    ]);

    expect(await quorate(1, "stop", "etcd-host2", "--yes")).toContain("E_NO_SPARE");
    expect(await stateOf("etcd", lab.host("etcd-host2"))).toBe("active");
    await host.must("systemctl daemon-reload");
    expect(await quorate(1, "status")).toMatch(stopped);
    await during(() => quorate(0, "up", "--yes"));
  });
  await expect.poll(() => stateOf("app"), { timeout: 20_000 }).toBe("active");
  expect([(await members(operator)).length, await records()]).toEqual([3, ["0", "0", "0"]]);
}, 300_000);

test("the record explains a host that is off, and no failure after its boot", async () => {
  await quorate(0, "stop", "etcd-host1", "--yes");
  expect(await quorate(3, "doctor")).toMatch(stopped);
  await host.powerLoss();
  expect(await quorate(1, "status")).toMatch(stopped);
  await host.boot();
  await expect.poll(async () => (await operator.etcdctl(["endpoint", "health"])).code, { timeout: 60_000 }).toBe(0);
  await quorate(0, "status");

  await host.must("systemctl stop etcd");
  expect(await records()).toEqual(["1", "1", "1"]);
  expect(await quorate(1, "status")).not.toMatch(stopped);
  await quorate(0, "up", "--yes");
  expect(await records()).toEqual(["0", "0", "0"]);
  await nothingToDo(operator);
}, 300_000);

test("the record does not explain a member that has run since without a reboot", async () => {
  await quorate(0, "stop", "etcd-host1", "--yes");
  await host.must("systemctl start etcd && systemctl stop etcd");
  expect(await records()).toEqual(["1", "1", "1"]);
  expect(await quorate(1, "status")).not.toMatch(stopped);
}, 300_000);
