/**
 * A member that the first round of a recovery stops is started only by the round that has replaced its data.
 * @module-tag promise/recover
 */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { buildByTutorial, tutorialCertificates } from "./by-hand.ts";
import { createLab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const version = "3.5.30";
const client =
  "[Unit]\nWants=etcd.service\nStartLimitIntervalSec=0\n[Service]\nExecStart=/bin/false\nRestart=always\nRestartSec=200ms\n";

test("a client with Wants= does not start a member on the data of its own empty cluster", async () => {
  const lab = await createLab();
  onTestFinished(() => lab.destroy());
  const addresses = lab.hosts.map(({ address }) => address);
  const certificates = await tutorialCertificates(join(lab.folder, "certificates"), addresses);
  await buildByTutorial(lab, certificates, version);
  const operator = await Operator.of(lab);
  await rm(operator.file);
  const { ca, cert, key } = certificates;
  const login = [`--endpoints=https://${addresses[1]}:2379`, `--cacert=${ca}`, `--cert=${cert}`, `--key=${key}`];
  const etcdctl = (...args: string[]) => lab.run([join(etcdFolder(version), "etcdctl"), ...login, ...args]);
  expect((await etcdctl("put", "/kept", "v")).code).toBe(0);

  const founder = lab.host("etcd-host0");
  const peer = `https://${founder.address}:2380`;
  await founder.must(`set -e
    systemctl stop etcd; rm -r /var/lib/etcd/member
    cp /etc/systemd/system/etcd.service /root/etcd.service
    sed -i 's#--initial-cluster=.* #--initial-cluster=${founder.name}=${peer} #' /etc/systemd/system/etcd.service
    systemctl daemon-reload; systemctl start etcd
    cp /root/etcd.service /etc/systemd/system/etcd.service; systemctl daemon-reload`);
  await founder.must("cat >/etc/systemd/system/client.service && systemctl start --no-block client", { input: client });
  await lab.host("etcd-host2").must("systemctl stop etcd");
  const status = async (): Promise<string> => said(await etcdctl("endpoint", "status"));
  await expect.poll(status, { timeout: 60_000 }).toContain("no leader");
  const starts = async (): Promise<number> =>
    Number(await founder.must(`journalctl --sync; journalctl -u etcd | grep -c '"msg":"Running: "'`));
  const before = await starts();

  const target = addresses.flatMap((address) => ["--ssh", `root@${address}`]);
  const printed = await operator.exits(0, ["recover", "--yes", "--name", "etcd", "--json", ...target]);

  expect(printed.match(/"type":"run-finished"/g)?.length, printed).toBeGreaterThan(1);
  expect(await starts(), printed).toBe(before + 1);
  expect(said(await etcdctl("endpoint", "health", "--cluster")).match(/is healthy/g)).toHaveLength(3);
  expect((await etcdctl("get", "/kept", "--print-value-only")).stdout).toBe("v\n");
  expect(await founder.must("find /etc/systemd /run/systemd -name zz-quorate-hold.conf")).toBe("");
});
