/** What would stop the join of a member in its owner's unit is found while that member is still listed. */
import { expect } from "vitest";
import { heal, partition } from "./faults.ts";
import { said } from "../support/ended.ts";
import type { Cluster } from "../harness/cluster.ts";
import { Units } from "../harness/drivers/units.ts";
import { testOn } from "../harness/fixture.ts";
import { withoutBootstrapFlags } from "./set-ups/on-hosts.ts";

const test = testOn(() => Units.of(withoutBootstrapFlags));

const member = "etcd2";
const rebuild = ["rebuild", member, "--force", "--yes"];

async function state(place: Units) {
  return {
    members: (await place.etcdctl("etcd1", ["member", "list"])).stdout,
    pid: await place.hostOf(member).must("systemctl show -P MainPID etcd"),
    files: await place.hostOf(member).must("ls -d /var/lib/etcd* /var/lib/etcd/*; ls /run/systemd/system"),
  };
}

async function expectRefusal(cluster: Cluster<Units>, reason: RegExp) {
  const { place } = cluster;
  const before = await state(place);
  expect(before.members).toContain(member);
  const ended = await cluster.run(...rebuild);
  expect(said(ended).replace(/\s+/g, " ")).toMatch(reason);
  expect(ended.code).not.toBe(0);
  expect(await state(place)).toEqual(before);
}

test("a unit that refuses a manual stop", async ({ cluster, place }) => {
  const dropIn = "/etc/systemd/system/etcd.service.d/refuse.conf";
  await place
    .hostOf(member)
    .must(`printf '[Unit]\\nRefuseManualStop=yes\\n' | install -D /dev/stdin ${dropIn}; systemctl daemon-reload`);
  await expectRefusal(cluster, /RefuseManualStop=yes/).finally(() =>
    place.hostOf(member).must(`rm ${dropIn}; systemctl daemon-reload`),
  );
});

test("a program that does not start outside of its unit", async ({ cluster, place }) => {
  const program = "/usr/local/bin/etcd";
  await place.hostOf(member).must(`chmod go-x ${program}`);
  await expectRefusal(cluster, /E_JOIN_TRIAL .*Permission denied/).finally(() =>
    place.hostOf(member).must(`chmod go+x ${program}`),
  );
});

test("a firewall before the peer port", async ({ cluster, place }) => {
  await place.stop([member]);
  const others = place.lab.hosts.filter((other) => other !== place.hostOf(member));
  await partition(place.hostOf(member), others, { ports: [2380] });
  await expectRefusal(cluster, /E_NOT_CONNECTED .*cannot connect to port 2380/).finally(() =>
    heal(place.hostOf(member)),
  );
});

test("without them, the member joins", async ({ cluster, place }) => {
  const ended = await cluster.run(...rebuild);
  expect(ended.code, said(ended)).toBe(0);
  expect((await place.etcdctl(member, ["put", "joined", "1"])).code).toBe(0);
});
