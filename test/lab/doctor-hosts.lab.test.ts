/** What `doctor` learns on real hosts, with a cluster file and without. Judges are tried elsewhere. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import type { Measurement } from "../../src/jobs/doctor/measure/measurement.ts";
import { evidenceBy, labCluster, type LabCluster } from "./doctor-scene.ts";
import { partition } from "./faults.ts";
import { createLab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const memberOf = ({ members }: ClusterEvidence, index: number): MemberEvidence | undefined =>
  members.find(({ name }) => name === `etcd-host${index}`);

describe("one member paused, one killed and one cut off from it", () => {
  const cleanUps: (() => unknown)[] = [];
  let cluster: LabCluster;
  let pausedPid: number;
  let killedPid: number;
  beforeAll(async () => {
    const more = "service: { memory-max: 1GiB }";
    cluster = await labCluster({ version: "3.5.30", atEnd: (clean) => void cleanUps.push(clean) }, { more });
    const { lab } = cluster;
    const mainPid = "systemctl show --value -p MainPID etcd";
    pausedPid = Number(await lab.host("etcd-host0").must(`${mainPid}; kill -STOP $(${mainPid})`));
    const dropIns = "/run/systemd/system/etcd.service.d";
    const noRestart = `mkdir ${dropIns}; printf '[Service]\\nRestart=no\\n' >${dropIns}/no.conf`;
    await lab.host("etcd-host1").must(`${noRestart}; systemctl daemon-reload`);
    killedPid = Number(await lab.host("etcd-host1").must(`${mainPid}; kill -KILL $(${mainPid})`));
    await partition(lab.host("etcd-host0"), [lab.host("etcd-host2")], { direction: "in", ports: [2380] });
  }, 300_000);
  afterAll(async () => {
    for (const clean of cleanUps) await clean();
  });

  test.each(["a cluster file", "--ssh"])("is seen with %s", async (way) => {
    const evidence = await evidenceBy(cluster.operator, way === "--ssh" ? cluster.sshFlags : []);
    expect(evidence.members).toHaveLength(3);
    expect(memberOf(evidence, 0)).toMatchObject({
      settings: { "listen-peer-urls": "https://10.64.3.7:2380" },
      hasAllSettings: true,
      host: {
        process: { state: "paused", pid: pausedPid, cpuUsed: 0 },
        supervisor: { kind: "systemd", unit: "etcd", state: "running" },
        cpu: { cores: expect.any(Number) },
        disk: { isReadOnly: false },
        listeners: expect.arrayContaining([{ port: 2380, pid: pausedPid, command: "etcd" }]),
      },
    });
    const killed = memberOf(evidence, 1);
    expect(killed).toMatchObject({
      settings: { name: "etcd-host1" },
      served: { peer: { names: expect.arrayContaining(["10.64.3.8"]) } },
      data: { content: "member", files: { database: { clusterVersion: "3.5.0", alarms: [] } } },
      host: {
        process: { state: "absent", lastPid: killedPid },
        supervisor: {
          state: "failed",
          log: expect.arrayContaining([{ at: expect.any(Number), text: expect.stringContaining("status=9/KILL") }]),
        },
        limits: { memoryBytes: 2 ** 30 },
        listeners: [],
      },
    });
    expect(killed?.data?.files?.damage).toBeUndefined();
    expect(killed?.log?.events.map(({ kind }) => kind)).toEqual(expect.arrayContaining(["start", "ready"]));
    expect(memberOf(evidence, 2)?.host).toMatchObject({
      process: { state: "running" },
      dials: expect.arrayContaining([
        expect.objectContaining({ to: "etcd-host0", result: "timeout", source: "10.66.3.86" }),
        expect.objectContaining({ to: "etcd-host1", result: "refused" }),
      ]),
    });
  });

  test("and the last is examined when one host drops every packet, and one hangs at the login", async () => {
    const { lab, operator, sshFlags, endpointFlags } = cluster;
    await partition(lab.host("etcd-host0"), [{ address: "10.64.3.1" }]);
    await lab.host("etcd-host1").must("echo 'exec sleep 600' >/root/.bashrc");
    for (const args of [[], [...sshFlags, ...endpointFlags]]) {
      const evidence = await evidenceBy(operator, args);
      expect(evidence.members).toHaveLength(3);
      expect(memberOf(evidence, 0)?.host?.state).toBe("unreachable");
      // It has accepted the login, so it gets the whole time of a login.
      expect(memberOf(evidence, 1)?.host).toEqual({ state: "unreachable", why: expect.stringContaining("shell") });
      expect(memberOf(evidence, 2)?.host).toMatchObject({ process: { state: "running" } });
      expect(evidence.sources).toContainEqual(expect.objectContaining({ kind: "host", state: "failed" }));
    }
  });
});

test("measures disks and round trips before there is a cluster, and names a port that drops packets", async (context) => {
  const lab = await createLab();
  context.onTestFinished(() => lab.destroy());
  const operator = await Operator.of(lab);
  await partition(lab.host("etcd-host0"), [lab.host("etcd-host2")], { ports: [2380] });
  const before = await lab.host("etcd-host1").must("ls -A /var/lib");
  const ended = await operator.quorate(["doctor", "--measure", "--json"]);
  expect(ended.code, said(ended)).toBe(3);
  const { measurement } = JSON.parse(ended.stdout) as { measurement: Measurement };
  expect(measurement.disks.map(({ folder }) => folder)).toEqual(Array(3).fill("/var/lib"));
  expect(measurement.roundTrips).toMatchObject(Array.from({ length: 4 }, () => ({ method: "tcp", samples: 9 })));
  expect(measurement.failures.map(({ of }) => of)).toEqual(["etcd-host0 to etcd-host2", "etcd-host2 to etcd-host0"]);
  expect(await lab.host("etcd-host1").must("ls -A /var/lib")).toBe(before);
});
