/** Members that are hard to reach or to stop. */
import { readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { buildCluster } from "../repairs/build-cluster.ts";
import { labOfFile } from "../repairs/fixed-cases.ts";
import { plainTraits, withTraits } from "../repairs/generate.ts";
import { judgeMembers } from "../repairs/judge.ts";
import { stageFault } from "../repairs/stage-fault.ts";
import { inNetworkOf } from "../repairs/units/host-circumstances.ts";
import type { Hosts } from "../repairs/units/hosts.ts";
import { writeBeforeBackup } from "../repairs/writes.ts";
import { untilServing } from "../harness/etcdctl.ts";
import { must } from "./execute.ts";

const lab = labOfFile("units");

async function built(traits: string) {
  const one = withTraits({ id: "plain", ...plainTraits }, traits);
  const site = await lab().open(one);
  onTestFinished(() => site.remove());
  await buildCluster(site, one);
  async function quorate(...args: string[]) {
    const { code, stdout, stderr } = await site.shell.quorate(args, {}, 300_000);
    return { code, output: stdout + stderr };
  }
  return { one, site, quorate, host: (site.layout as Hosts).of("etcd-2") };
}

test("without forwarding, a blocked client port refuses a repair, and an open one is dialled", async () => {
  const { one, site, quorate, host } = await built("victims=majority,forwarding=disabled,version=3.6.16");
  const keys = await writeBeforeBackup(site, one);
  await stageFault(site, one);
  const nft = (input: string) => must([...inNetworkOf(host), "nft", "-f", "-"], { input });
  await nft("table inet shut {\nchain input {\ntype filter hook input priority 0\ntcp dport 2379 drop\n}\n}\n");
  const data = site.dataOf("etcd-2");
  const layout = () => [
    readdirSync(dirname(data)).filter((name) => name.includes("etcd")),
    readdirSync(data),
    readdirSync(join(data, "member/wal")),
  ];
  const before = layout();
  const flags = [...site.shell.target(), "--yes", "--name", "etcd"];
  const refused = await quorate("recover", ...flags).finally(() => nft("delete table inet shut\n"));
  expect(refused.output).toContain("E_CANNOT_ASK");
  expect(layout()).toEqual(before);
  const { code, output } = await quorate("doctor", "--fix", ...flags);
  expect([code, await judgeMembers(site, one, [keys], 15_000)], output).toEqual([0, undefined]);
});

test("a container on one of three hosts is rehearsed only while no unit stops it", async () => {
  const { site, quorate, host } = await built("runs=detached,version=3.5.30");
  const rehearse = () => quorate("rebuild", "etcd-2", "--rehearse", "--container", `root@${host.address}/etcd`);
  const unit = "/etc/systemd/system/etcd.service";
  await host.must(`sed -i 's,^ExecStart=.*,ExecStart=/bin/sleep infinity,' ${unit} && systemctl daemon-reload`);
  expect((await rehearse()).output).toContain("E_ADOPT_KEEPER");
  await host.must(`sed -i /^ExecStop/d ${unit} && systemctl daemon-reload && systemctl stop etcd`);
  await untilServing(site);
  const { code, output } = await rehearse().finally(() => host.must("docker rm -f etcd"));
  expect(code, output).toBe(0);
});

test("`doctor --fix` repairs a lost quorum where sshd forwards nothing, and allows five logins", async () => {
  const { one, site, quorate } = await built("victims=majority,forwarding=disabled,logins=limited,version=3.5.30");
  const keys = await writeBeforeBackup(site, one);
  await stageFault(site, one);
  const { code, output } = await quorate("doctor", "--fix", ...site.shell.target(), "--yes", "--name", "etcd");
  expect([code, await judgeMembers(site, one, [keys], 15_000)], output).toEqual([0, undefined]);
});
