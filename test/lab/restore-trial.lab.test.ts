/** An adopted cluster whose hosts dial from a second address, and whose sshd forwards no ports. */
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parseDocument } from "yaml";
import { buildByTutorial, tutorialCertificates } from "./by-hand.ts";
import { heal, partition } from "./faults.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

let lab: Lab;
let operator: Operator;

const secondOf = (address: string): string => address.replace(/\d+$/, (last) => `${Number(last) + 100}`);
const onEach = (script: string): Promise<string[]> => Promise.all(lab.hosts.map((host) => host.must(script)));
const pids = (): Promise<string[]> => onEach("systemctl show -P MainPID etcd");
const units = (): Promise<string[]> => onEach("cat /etc/systemd/system/etcd.service; systemctl is-enabled etcd");
const keys = async (): Promise<string[]> =>
  (await operator.etcdctl(["get", "k/", "--prefix", "--keys-only"])).stdout.split("\n").filter(Boolean);

async function must(...args: string[]): Promise<string> {
  const ended = await operator.quorate(args);
  expect(ended.code, said(ended)).toBe(0);
  return ended.stdout;
}

/** Connections that are open stay as they are, so the old cluster goes on. */
async function dialFromSecondAddresses(verb: "add" | "del"): Promise<void> {
  for (const host of lab.hosts)
    for (const peer of lab.hosts.filter((other) => other !== host)) {
      const way = `$(ip route get ${peer.address} | sed -n '1s/^[^ ]* \\(.*\\) src .*/\\1/p')`;
      await host.must(`ip route ${verb} ${peer.address} ${way} src ${secondOf(host.address)}`);
    }
}

beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
  await rm(operator.file);
  const addresses = tutorialHosts.map(({ address }) => address);
  await buildByTutorial(lab, await tutorialCertificates(operator.folder, addresses), "3.5.30");
  const login = ["--cacert", "ca.pem", "--cert", "etcd.pem", "--key", "etcd-key.pem", "--ca-key", "ca-key.pem"];
  await must("adopt", "10.64.3.7", "--ssh-user", "root", ...login, "--yes");
  const more = `release: { sources: [given], from: ${operator.etcd} }\nbackup: { to: [${join(lab.folder, "vault")}] }\n`;
  await writeFile(operator.file, `${await readFile(operator.file, "utf8")}${more}`);
  await operator.etcdctl(["put", "k/before", "1"]);
  await must("backup");
  await operator.etcdctl(["put", "k/later", "1"]);
  await onEach("sed -i '1i AllowTcpForwarding no' /etc/ssh/sshd_config && systemctl restart ssh");
  for (const host of lab.hosts) {
    const device = `$(ip -o address show to ${host.address} | cut -d ' ' -f 2)`;
    await host.must(`ip address add ${secondOf(host.address)}/24 dev ${device}`);
  }
}, 300_000);
afterAll(() => lab.destroy());

test("a source address that the new certificates lack is advised, and found before any member stops", async () => {
  await dialFromSecondAddresses("add");
  const before = await pids();
  expect(said(await operator.quorate(["advise"]))).toContain("dials its peers from 10.64.3.107");
  const refused = said(await operator.quorate(["restore", "--yes"]));
  expect(refused).toMatch(/E_RESTORE_TRIAL: \S+ would refuse etcd-host0, which dials from 10.64.3.107/);
  expect(await pids()).toEqual(before);
  expect((await onEach("ls -d /var/lib/etcd.* /run/systemd/system/quorate* 2>/dev/null || :")).join("")).toBe("");
  expect(await keys()).toEqual(["k/before", "k/later"]);
});

test("without the trial, the failure has its cause, no wait is silent, and --undo brings the old cluster back", async () => {
  const before = await units();
  const failed = said(await operator.quorate(["restore", "--yes", "--skip-host-checks"]));
  expect(failed.replaceAll(/\s+/g, " ")).toMatch(
    /still waiting(:| for) [^]*dials its peers from 10\.6\d\.3\.1\d\d[^]*quorate restore --undo/,
  );
  await dialFromSecondAddresses("del");
  await must("restore", "--undo", "--yes");
  expect(await units()).toEqual(before);
  expect(await keys()).toEqual(["k/before", "k/later"]);
  await must("plan");
}, 400_000);

test("a firewall between two hosts is found before any member stops", async () => {
  const before = await pids();
  await partition(lab.host("etcd-host1"), [lab.host("etcd-host2")], { ports: [2380] });
  const refused = said(await operator.quorate(["restore", "--yes"]));
  await heal(lab.host("etcd-host1"));
  expect(refused).toMatch(/E_RESTORE_TRIAL: etcd-host1 cannot connect to port 2380 of etcd-host2/);
  expect(await pids()).toEqual(before);
});

test("with certificates of quorate that have these addresses, the cluster is restored", async () => {
  await dialFromSecondAddresses("add");
  const file = parseDocument(await readFile(operator.file, "utf8"));
  file.deleteIn(["tls", "certificates"]);
  file.setIn(
    ["tls", "sans"],
    tutorialHosts.map(({ address }) => secondOf(address)),
  );
  await writeFile(operator.file, file.toString());
  await must("restore", "--yes");
  expect(await keys()).toEqual(["k/before"]);
  await must("plan");
});
