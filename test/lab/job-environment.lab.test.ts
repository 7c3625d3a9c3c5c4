/** What an installed job inherits, under a real systemd. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { shellWord } from "../../src/base/errors/advice.ts";
import { until } from "./execute.ts";
import { createLab, tutorialHosts } from "./lab.ts";
import { installQuorate } from "./operator-machine.ts";

const lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
afterAll(() => lab.destroy());
const host = lab.host("etcd-host0");
const program = await installQuorate(host);
await host.must(`mkdir /srv/job; cp -rL /opt/quorate/3.5.30 '/tmp/my bin'
  systemd-run /opt/quorate/3.5.30/etcd --data-dir /srv/etcd; /opt/quorate/3.5.30/etcdctl --command-timeout 60s put a b`);
await writeFile(
  join(host.root, "srv/job/cluster.yaml"),
  '{ name: job, endpoints: ["http://127.0.0.1:2379"], backup: { every: 1h } }',
);

const proxy = 'http://ops:hunter2%41$x"@127.0.0.1:9';
const quorate = (args: string): Promise<string> =>
  host.must(`cd /srv/job; PATH="/tmp/my bin:$PATH" https_proxy=${shellWord(proxy)} ${program} ${args}`);

test("a timer makes its test restore with the etcd on the command's PATH", async () => {
  await quorate("backup schedule");
  await until("a test restore", 120_000, async () => /"provenAt"/.test(await quorate("backups --json || true")));
  await quorate("backup schedule --remove");
  expect(await host.must("find /etc/systemd -name 'quorate*'")).toBe("");
});

test("the service has that etcd and the proxy, whose password no other user can read", async () => {
  expect(await quorate("serve --install --dry-run")).not.toContain("hunter2");
  await quorate("serve --install");
  const service = "/proc/$(systemctl show -P MainPID quorate-serve)";
  expect((await host.must(`tr '\\0' '\\n' < ${service}/environ`)).split("\n")).toContain(`https_proxy=${proxy}`);
  expect(await host.must(`ls ${service}/root/tmp/'my bin'`)).toContain("etcdutl");
  expect(await host.must("systemctl show quorate-serve")).not.toContain("hunter2");
  expect((await host.must("grep -rl hunter2 /etc/systemd /srv/job | xargs stat -c %a")).trim()).toBe("600");
});
