/** What would stop the join of a member in its owner's unit is found while that member is still listed. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { heal, partition } from "./faults.ts";
import { said } from "./operator.ts";
import { SetUpCluster } from "./set-ups/cluster.ts";
import { withoutBootstrapFlags } from "./set-ups/on-hosts.ts";
import { Shell } from "./set-ups/shell.ts";

let cluster: SetUpCluster;

beforeAll(async () => {
  cluster = await SetUpCluster.of(withoutBootstrapFlags);
}, 300_000);
afterAll(() => cluster.destroy());

const member = "etcd2";
const host = () => cluster.hostOf(member);
const rebuild = () => Shell.ofOperator(cluster).quorate("rebuild", member, "--force", "--yes");

async function state() {
  return {
    members: (await cluster.etcdctl("etcd1", ["member", "list"])).stdout,
    pid: await host().must("systemctl show -P MainPID etcd"),
    files: await host().must("ls -d /var/lib/etcd* /var/lib/etcd/*; ls /run/systemd/system"),
  };
}

async function expectRefusal(reason: RegExp) {
  const before = await state();
  expect(before.members).toContain(member);
  const ended = await rebuild();
  expect(said(ended).replace(/\s+/g, " ")).toMatch(reason);
  expect(ended.code).not.toBe(0);
  expect(await state()).toEqual(before);
}

test("a unit that refuses a manual stop", async () => {
  const dropIn = "/etc/systemd/system/etcd.service.d/refuse.conf";
  await host().must(
    `printf '[Unit]\\nRefuseManualStop=yes\\n' | install -D /dev/stdin ${dropIn}; systemctl daemon-reload`,
  );
  await expectRefusal(/RefuseManualStop=yes/).finally(() => host().must(`rm ${dropIn}; systemctl daemon-reload`));
});

test("a program that does not start outside of its unit", async () => {
  const program = "/usr/local/bin/etcd";
  await host().must(`chmod go-x ${program}`);
  await expectRefusal(/E_JOIN_TRIAL .*Permission denied/).finally(() => host().must(`chmod go+x ${program}`));
});

test("a firewall before the peer port", async () => {
  await cluster.stop([member]);
  const others = cluster.lab.hosts.filter((other) => other !== host());
  await partition(host(), others, { ports: [2380] });
  await expectRefusal(/E_NOT_CONNECTED .*cannot connect to port 2380/).finally(() => heal(host()));
});

test("without them, the member joins", async () => {
  const ended = await rebuild();
  expect(ended.code, said(ended)).toBe(0);
  expect((await cluster.etcdctl(member, ["put", "joined", "1"])).code).toBe(0);
});
