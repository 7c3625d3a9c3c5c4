/** Members whose directories for data and WAL are mount points, which cannot be renamed. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { harm } from "../harness/harms.ts";
import { ourUnits } from "./fault-places.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const more = "allow-even: true\npaths: { wal: /srv/wal }";

let lab: Lab;
let operator: Operator;

async function must(...args: readonly string[]) {
  const ended = await operator.quorate(args);
  expect(ended.code, said(ended)).toBe(0);
  return ended;
}

beforeAll(async () => {
  lab = await createLab();
  for (const host of lab.hosts)
    for (const path of ["/var/lib/etcd", "/srv/wal"])
      await host.must(`mount --mkdir -t tmpfs -o size=1g,mode=0700 lab-disk ${path}`);
  operator = await Operator.of(lab, { more });
  await must("up", "--yes");
  const put = await operator.etcdctl(["put", "kept", "yes"]);
  expect(put.code, said(put)).toBe(0);
}, 600_000);

afterAll(() => lab.destroy());

test.each([
  ["etcd-host1", ["rebuild", "etcd-host1"]],
  ["etcd-host2", ["doctor", "--fix"]],
])("the damaged database of %s is replaced by %j, and stays on its disk", async (name, command) => {
  const host = lab.host(name);
  await harm(ourUnits, "meta pages overwritten", [host]);
  await host.must("systemctl start --no-block etcd");

  await must(...command, "--yes", "--name", "lab");
  const own = { ETCDCTL_ENDPOINTS: `https://${host.address}:2379` };
  expect((await operator.etcdctl(["get", "kept"], own)).stdout).toBe("kept\nyes\n");
  expect(await host.must("ls /var/lib/etcd/member.aside-*/snap")).toContain("db");
  expect(await host.must("findmnt --noheadings --output SOURCE --target /var/lib/etcd/member")).toBe("lab-disk\n");
});

const listMembers = (members: readonly string[]) => Operator.of(lab, { folder: operator.folder, members, more });

async function membersOfEtcd() {
  const { stdout } = await operator.etcdctl(["member", "list", "-w", "json"]);
  return (JSON.parse(stdout) as { members: { name: string }[] }).members.map(({ name }) => name).sort();
}

test("a removed member's data stays on its disk, and nothing is left to do", async () => {
  await listMembers(["etcd-host0", "etcd-host1"]);
  await must("up", "--yes", "--accept-downtime");
  expect(await membersOfEtcd()).toEqual(["etcd-host0", "etcd-host1"]);
  expect(await lab.host("etcd-host2").must("ls /var/lib/etcd/member.aside-removed-*/member/snap")).toContain("db");
  await must("plan");
});

test("foreign data is moved aside on its disk, and the member joins", async () => {
  const host = lab.host("etcd-host2");
  const alone = "timeout 3 /opt/etcd/*3.5.30/etcd --data-dir /var/lib/etcd --wal-dir /srv/wal/wal --name other";
  await host.exec(alone);
  const before = await host.must("ls -d /var/lib/etcd/member.aside-* | wc -l");
  await listMembers(lab.hosts.map(({ name }) => name));
  await must("up", "--yes", "--move-aside", host.name);
  expect(await membersOfEtcd()).toEqual(["etcd-host0", "etcd-host1", "etcd-host2"]);
  expect(Number(await host.must("ls -d /var/lib/etcd/member.aside-* | wc -l"))).toBe(Number(before) + 1);
});

test("destroy removes the data, and names what it keeps on the disks", async () => {
  const ended = await must("destroy", "--yes", "--name", "lab");
  const host = lab.host("etcd-host2");
  const left = (await host.must("ls /var/lib/etcd")).trim().split("\n");
  expect(left.map((name) => name.replace(/-.*/, ""))).toEqual(["member.aside", "member.aside", "member.aside"]);
  for (const name of left) expect(said(ended)).toContain(`/var/lib/etcd/${name}`);
});
