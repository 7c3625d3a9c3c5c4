/** Commands that change hosts leave alone an etcd that runs as kubeadm's static pods do, or under any other supervisor. */
import { appendFile, copyFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { kubeadmPod } from "../adopt/layouts.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { trust } from "./adopt-each.ts";
import { tutorialCertificates } from "./by-hand.ts";
import { until } from "./execute.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const manifest = "/etc/kubernetes/manifests/etcd.yaml";
const slice = `kubepods-pod${"1f".repeat(16)}.slice`;
const destroy = ["destroy", "--yes", "--name", "etcd"];
let lab: Lab;
let operator: Operator;
let members: string[];

const etcdctl = (...words: string[]) =>
  lab.run([join(operator.etcd, "etcdctl"), ...trust, "--endpoints=https://10.64.3.7:2379", ...words], {
    cwd: operator.folder,
  });
const everywhere = (script: string) => Promise.all(lab.hosts.map((host) => host.must(script)));

/** What quorate would have removed or installed. */
const traces = () => everywhere("ls -d /var/lib/etcd*/member /etc/systemd/system/etcd* /opt/etcd 2>/dev/null; true");
const untouched = Array.from({ length: 3 }, () => "/var/lib/etcd/member\n");

async function refusal(words: string[]) {
  const ended = await operator.quorate(words);
  expect(ended.code, said(ended)).toBe(1);
  expect(said(ended)).toContain("E_FOREIGN_ETCD");
  expect(await traces()).toEqual(untouched);
  return said(ended).replace(/\s+/g, " ");
}

beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
  await rm(operator.file);
  const addresses = lab.hosts.map(({ address }) => address);
  const files = await tutorialCertificates(operator.folder, addresses);
  const [ca = "", cert = "", key = ""] = await Promise.all(
    [files.ca, files.cert, files.key].map((path) => readFile(path, "utf8")),
  );
  const pods = kubeadmPod({ ca, cert, key });
  members = pods.map(({ name }) => name);
  for (const [index, host] of lab.hosts.entries()) {
    for (const [path, text] of Object.entries(pods[index]?.files ?? {})) {
      await mkdir(dirname(join(host.root, path)), { recursive: true });
      await writeFile(join(host.root, path), text, { mode: 0o600 });
    }
    await copyFile(join(etcdFolder("3.5.30"), "etcd"), join(host.root, "usr/local/bin/etcd"));
    // kubelet's part: the manifest's command, in the control group of a static pod.
    const command = pods[index]?.processes[0]?.arguments.join(" ");
    await host.must(`setsid -f systemd-run --scope --unit=pod --slice=${slice} ${command} >/dev/null 2>&1 </dev/null`);
  }
  await until("the pods to serve", 60_000, async () => (await etcdctl("put", "kept", "yes")).code === 0);
  const look = await operator.quorate(["--json", "adopt", "10.64.3.7", "--ssh-user", "root", ...trust, "--look"]);
  await writeFile(operator.file, (JSON.parse(look.stdout.split("\n")[0] ?? "") as { file: string }).file);
  await appendFile(operator.file, `release: { sources: [given], from: ${operator.etcd} }\n`);
});
afterAll(() => lab.destroy());

test("`destroy` removes nothing under running pods", async () => {
  expect(await refusal(destroy)).toMatch(/static pod \S+etcd.yaml .* runs etcd on \/var\/lib\/etcd \(process \d+\)/);
  expect((await etcdctl("get", "kept")).stdout).toBe("kept\nyes\n");
});

test("`advise` finds the process of a pod by its data", async () => {
  expect((await operator.quorate(["advise"])).stdout).toContain("clients-open-peer-port");
});

test("`rebuild` installs no unit beside a pod whose process has ended", async () => {
  await lab.host("etcd-host2").must("systemctl stop pod.scope");
  expect(await refusal(["rebuild", members[2] ?? "", "--yes"])).toContain("kubelet restarts it whenever it exits");
  expect((await etcdctl("member", "list")).stdout.match(/, started,/g)).toHaveLength(3);
});

test("a copy of the manifest counts, since kubelet reads it", async () => {
  await everywhere(`mv ${manifest} ${manifest}.bak`);
  expect(await refusal(["up", "--yes"])).toContain(`mv ${manifest}.bak /root/etcd.yaml.bak`);
});

test("a process without a manifest counts", async () => {
  await everywhere(`mv ${manifest}.bak /root/etcd.yaml.bak`);
  expect(await refusal(destroy)).toContain(`outside of unit etcd (control group /kubepods.slice/${slice}/pod.scope)`);
});

test("data that nothing uses is not removed, and `up` starts it after the advised command", async () => {
  await everywhere("systemctl kill -s KILL pod.scope; systemctl stop pod.scope; true");
  await operator.quorate(destroy);
  expect(await traces()).toEqual(untouched);
  const [, command = ""] = /`(mkdir -p .*?)` as root/.exec(await refusal(["up", "--yes"])) ?? [];
  await lab.host("etcd-host0").must(command);
  const up = await operator.quorate(["up", "--yes"]);
  expect(up.code, said(up)).toBe(0);
  expect((await etcdctl("get", "kept")).stdout).toBe("kept\nyes\n");
});
