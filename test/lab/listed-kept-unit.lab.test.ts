/** A restore onto another host, while a listed client on the old one requires etcd's unit. etcdctl stands in for flanneld. */
import { copyFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { createLab, type Lab } from "./lab.ts";
import { expectExit, hostsNamed } from "./listed-clients.ts";
import { Operator } from "./operator.ts";

const more = "allow-single: true\nclients: { flannel: { hosts: [a] } }\nauth: { enabled: true }";

const flannelUnit = (dependency: string): string => `[Unit]
${dependency}
After=etcd.service
[Service]
EnvironmentFile=/etc/flannel/etcd/flanneld.env
ExecStart=/usr/local/bin/etcdctl --endpoints=\${FLANNELD_ETCD_ENDPOINTS} --cacert=\${FLANNELD_ETCD_CAFILE} \\
  --cert=\${FLANNELD_ETCD_CERTFILE} --key=\${FLANNELD_ETCD_KEYFILE} watch probe
`;

let lab: Lab | undefined;
afterAll(() => lab?.destroy());

test("the unit stays without starting a member, Docker keeps running, and the printed edit ends that", async () => {
  lab = await createLab({ hosts: hostsNamed("a", "b") });
  const node = lab.host("a");
  async function install(unit: string, text: string): Promise<void> {
    await writeFile(join(node.root, `etc/systemd/system/${unit}.service`), text);
    await node.must("systemctl daemon-reload");
  }
  const pidOf = async (unit: string) => Number(await node.must(`systemctl show --value --property=MainPID ${unit}`));
  const old = await Operator.of(lab, { members: ["a"], more });
  await copyFile(join(old.etcd, "etcdctl"), join(node.root, "usr/local/bin/etcdctl"));
  await expectExit(old, 0, "up", "--yes");
  await install("flanneld", flannelUnit("Requires=etcd.service"));
  await install("docker", "[Unit]\nRequires=flanneld.service\n[Service]\nExecStart=sleep infinity\n");
  await node.must("systemctl start docker");
  const docker = await pidOf("docker");
  await expectExit(old, 0, "backup");

  const operator = await Operator.of(lab, { members: ["b"], more, folder: old.folder });
  const edit = "in /etc/systemd/system/flanneld.service, delete etcd.service from Requires=";
  expect(await expectExit(operator, 0, "restore", "--yes")).toContain(edit);
  expect(await node.must("pgrep -a etcdctl")).toContain(`--endpoints=https://${lab.host("b").address}:2379 `);
  await node.must("systemctl start etcd");
  expect([await pidOf("etcd"), await pidOf("docker")]).toEqual([0, docker]);

  await install("flanneld", flannelUnit(""));
  await expectExit(operator, 0, "up", "--yes");
  expect(await node.must("find /etc/systemd/system -type f -path '*etcd.service*'")).toBe("");
  expect(await pidOf("docker")).toBe(docker);
}, 600_000);
