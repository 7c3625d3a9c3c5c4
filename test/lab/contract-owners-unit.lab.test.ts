/** The contract of places, on somebody else's unit with an environment file, which another unit requires. */
import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { eventually, placeContract } from "../places/contract.ts";
import { addDependent, data, digestsOf, environmentFile, etcdctlIn, onHost } from "../places/on-host.ts";
import { settingsAt, succeeds, version } from "../places/on-host.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { putFiles } from "./by-layout.ts";
import type { LabHost } from "./host.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";

const unit = `[Service]
Type=notify
EnvironmentFile=/etc/etcd.env
ExecStart=/usr/local/bin/etcd
Restart=always
RestartSec=1
`;

let lab: Lab;
let host: LabHost;
afterAll(() => lab?.destroy());

const contract = placeContract(async () => {
  lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
  host = lab.host("etcd-host0");
  const settings = settingsAt(host);
  await copyFile(join(etcdFolder(version), "etcd"), join(host.root, "usr/local/bin/etcd"));
  await putFiles(host, { "/etc/systemd/system/etcd.service": unit, "/etc/etcd.env": environmentFile(settings) });
  await host.must("systemctl daemon-reload && systemctl start etcd");
  return {
    ...onHost(lab, host),
    ...(await addDependent(host)),
    found: { kind: "owners-unit", name: "one", data, settings },
    etcdctl: etcdctlIn(lab, [`--endpoints=http://${host.address}:2379`]),
    definition: () => digestsOf(host, "/etc /usr/local/bin"),
  };
});

test("a start while systemd waits to restart it leaves the unit that requires it running", async () => {
  await host.must("sed -i s/RestartSec=1/RestartSec=1h/ /etc/systemd/system/etcd.service && systemctl daemon-reload");
  await host.must("kill -KILL $(systemctl show --property=MainPID --value etcd)");
  await eventually(() => host.must("systemctl show --property=SubState --value etcd")).toBe("auto-restart\n");
  expect(await succeeds(host, "systemctl is-active client")).toBe(true);
  await contract.inRun((run) => run.start());
  await eventually(() => succeeds(host, "systemctl is-active etcd")).toBe(true);
  expect(await succeeds(host, "systemctl is-active client")).toBe(true);
});

test("it says how soon the unit's watchdog would kill it", async () => {
  await host.must("echo WatchdogSec=630 >>/etc/systemd/system/etcd.service");
  await host.must("systemctl daemon-reload && systemctl restart etcd");
  const { stopEffects } = await contract.inRun((run) => run.observe());
  expect(stopEffects).toContainEqual({ kind: "watchdog", by: "systemd", seconds: 315 });
});
