/** Nothing starts a member that a repair has stopped, although other units want it. The tests build on each other. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { explores } from "../support/matrix.ts";
import { buildByTutorial, tutorialCertificates } from "./by-hand.ts";
import type { LabHost } from "./host.ts";
import { createLab, type Lab } from "./lab.ts";
import { shred } from "./on-the-host.ts";
import { Operator } from "./operator.ts";
import { type Ended, said } from "../support/ended.ts";

const version = "3.5.30";
const hold = "/etc/systemd/system.control/etcd.service.d/zz-quorate-hold.conf";

/** One for each host: a client that keeps failing, a unit that upholds etcd, and a timer. */
const starters = [
  {
    "starter.service":
      "[Unit]\nWants=etcd.service\nStartLimitIntervalSec=0\n[Service]\nExecStart=/bin/false\nRestart=always\nRestartSec=1",
  },
  { "starter.service": "[Unit]\nUpholds=etcd.service\n[Service]\nExecStart=/bin/sleep infinity" },
  {
    "starter.timer": "[Timer]\nOnActiveSec=1\nOnUnitActiveSec=1\nAccuracySec=100ms",
    "starter.service": "[Unit]\nStartLimitIntervalSec=0\n[Service]\nExecStart=systemctl start --no-block etcd",
  },
];

async function addStarter(host: LabHost, index: number): Promise<void> {
  const units = Object.entries(starters[index] ?? {});
  for (const [name, text] of units)
    await host.must(`cat >/etc/systemd/system/${name}`, { input: `${text}\n[Install]\nWantedBy=multi-user.target\n` });
  await host.must(`systemctl enable --quiet ${units[0]?.[0]} && systemctl start --no-block ${units[0]?.[0]}`);
}

const stateOf = async (host: LabHost): Promise<string> =>
  (await host.must("systemctl show --value -p ActiveState etcd")).trim();

const filesOf = (host: LabHost): Promise<string> =>
  host.must("find /etc/systemd /run/systemd/system.control -type f -exec sha256sum {} + 2>/dev/null | sort");

/** The member stays up until the harm is done, so that no starter comes in between. */
const crashAfter = (host: LabHost, harm: string): Promise<string> =>
  host.must(
    `set -e; pid=$(systemctl show --value -p MainPID etcd); [ $pid != 0 ]; kill -STOP $pid; ${harm}; kill -9 $pid`,
  );

describe.each([
  ["quorate's", "lab"],
  ["the owner's", "etcd"],
])("with %s units", (whose, name) => {
  let lab: Lab;
  let operator: Operator;
  let target: string[] = [];
  let etcdctl: (args: readonly string[]) => Promise<Ended>;
  let files: string[];

  const quorate = (code: number, ...words: string[]) =>
    operator.exits(code, [...words, ...target], { env: { COLUMNS: "10000" } });

  async function expectWhole(): Promise<void> {
    expect(said(await etcdctl(["endpoint", "health", "--cluster"])).match(/is healthy/g)).toHaveLength(3);
    expect((await etcdctl(["get", "/kept", "--print-value-only"])).stdout).toBe("v\n");
    expect(await Promise.all(lab.hosts.map(filesOf))).toEqual(files);
  }

  /** Kills the command once a member is stopped. @returns that member's host */
  async function killAfterStop(...words: string[]): Promise<LabHost> {
    const running = operator.start([...words, ...target]);
    const host = lab.host("etcd-host0");
    const loop = `until test -e ${hold} && ! systemctl is-active --quiet etcd; do sleep 0.02; done`;
    await host.must(loop, { timeout: 120_000 });
    const ended = new Promise((resolve) => running.once("exit", resolve));
    running.kill("SIGKILL");
    await ended;
    return host;
  }

  beforeAll(async () => {
    lab = await createLab({ hasDebian13: (host) => host !== "etcd-host2" });
    operator = await Operator.of(lab);
    if (whose === "quorate's") {
      await quorate(0, "up", "--yes");
      etcdctl = await operator.exportedEtcdctl();
    } else {
      const addresses = lab.hosts.map(({ address }) => address);
      const certificates = await tutorialCertificates(join(lab.folder, "certificates"), addresses);
      const { ca, cert, key } = certificates;
      await buildByTutorial(lab, certificates, version);
      const folder = join(lab.folder, "without-file");
      mkdirSync(folder);
      operator = await Operator.of(lab, { folder });
      await lab.run(["rm", operator.file]);
      target = addresses.flatMap((address) => ["--ssh", `root@${address}`]);
      const flags = [`--endpoints=https://${addresses[0]}:2379`, `--cacert=${ca}`, `--cert=${cert}`, `--key=${key}`];
      etcdctl = (args) => lab.run([join(etcdFolder(version), "etcdctl"), ...flags, ...args]);
    }
    expect((await etcdctl(["put", "/kept", "v"])).code).toBe(0);
    await quorate(0, "backup");
    await Promise.all(lab.hosts.map(addStarter));
    files = await Promise.all(lab.hosts.map(filesOf));
  }, 600_000);
  afterAll(() => lab?.destroy());

  test("a restore that is killed leaves its members stopped, also after a reboot, and doctor says why", async () => {
    const host = await killAfterStop("restore", "--yes");
    await host.powerLoss();
    await host.boot({ awaitsUnits: false });
    const tries = async (): Promise<number> => Number(await host.must("systemctl show --value -p NRestarts starter"));
    await expect.poll(tries, { timeout: 60_000 }).toBeGreaterThan(2);
    expect(await stateOf(host)).toBe("inactive");
    expect(await host.must(`cat ${hold}`)).toContain(`rm ${hold}`);
    expect(said(await operator.quorate(["doctor", "--json", ...target]))).toContain("held-by-repair");
  }, 300_000);

  test("undoing it removes the drop-ins", async () => {
    await quorate(0, "restore", "--undo", "--yes");
    await expectWhole();
  }, 300_000);

  // The drop-in is the same for both, and held-between-rounds has a whole repair of the owner's units.
  if (whose === "the owner's" && !explores) return;

  test("a whole restore leaves none", async () => {
    await quorate(0, "restore", "--yes");
    await expectWhole();
  }, 300_000);

  test("a recovery from one member ends with three", async () => {
    await Promise.all(lab.hosts.slice(1).map((host) => crashAfter(host, "rm -r /var/lib/etcd/member")));
    await quorate(0, "recover", "--yes", "--name", name);
    await expectWhole();
  }, 300_000);

  test("a member with a damaged database is rebuilt", async () => {
    await crashAfter(lab.host("etcd-host1"), shred("/var/lib/etcd"));
    await quorate(0, "rebuild", "etcd-host1", "--yes", "--name", name);
    await expectWhole();
  }, 300_000);
});
