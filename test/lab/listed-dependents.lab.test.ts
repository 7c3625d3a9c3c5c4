/**
 * Real systemd keeps the units running that depend on a listed client. A unit that runs etcdctl stands in for flanneld,
 * and has the tutorial's `Restart=`, `RestartSec=` and `RequiredBy=docker.service`.
 */
import { copyFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { clientCommand } from "../../src/adapters/host/clients/commands.ts";
import { controls } from "../../src/adapters/host/places/systemd/controls.ts";
import { textOfCall } from "../../src/adapters/host/script-call.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { LabHost } from "./host.ts";
import { createLab, type Lab } from "./lab.ts";
import { expectExit, hostsNamed } from "./listed-clients.ts";
import { Operator } from "./operator.ts";

const more = "allow-single: true\nclients: { flannel: { hosts: [n1], unit: flanneld } }\nauth: { enabled: true }";
const long = 600_000;

const etcdctl =
  "/usr/local/bin/etcdctl --endpoints=${FLANNELD_ETCD_ENDPOINTS} --cacert=${FLANNELD_ETCD_CAFILE} " +
  "--cert=${FLANNELD_ETCD_CERTFILE} --key=${FLANNELD_ETCD_KEYFILE}";

const flannelUnit = ({ check = "true", restart = "always" } = {}): string => `[Unit]
Before=docker.service
[Service]
EnvironmentFile=/etc/flannel/etcd/flanneld.env
ExecStartPre=${check}
ExecStartPre=${etcdctl} get \${FLANNELD_ETCD_PREFIX}/config
ExecStart=${etcdctl} watch --prefix \${FLANNELD_ETCD_PREFIX}/subnets
Restart=${restart}
RestartSec=5
[Install]
RequiredBy=docker.service
`;

/** Each way to depend on flanneld. docker gets its dependency from flanneld's unit. */
const dependents = {
  docker: "",
  kubelet: "Requires=docker.service\nAfter=docker.service",
  part: "PartOf=flanneld.service",
  requisite: "Requisite=flanneld.service\nAfter=flanneld.service",
  bound: "BindsTo=flanneld.service\nAfter=flanneld.service",
};
const all = Object.keys(dependents);

let lab: Lab;
let operator: Operator;
let node: LabHost;

async function install(unit: string, text: string): Promise<void> {
  await writeFile(join(node.root, `etc/systemd/system/${unit}.service`), text);
  await node.must("systemctl daemon-reload");
}

/** @returns each unit's process; 0 for one that does not run */
async function pidsOf(...units: string[]): Promise<Record<string, number>> {
  const pidOf = async (unit: string) => Number(await node.must(`systemctl show --value --property=MainPID ${unit}`));
  return Object.fromEntries(await Promise.all(units.map(async (unit) => [unit, await pidOf(unit)])));
}

const expectRunning = (...units: string[]) =>
  expect.poll(async () => Object.values(await pidsOf(...units)), { timeout: 30_000 }).not.toContain(0);

const renew = (code: number) => expectExit(operator, code, "certs", "renew", "--force", "--yes");

beforeAll(async () => {
  lab = await createLab({ hosts: hostsNamed("a", "n1") });
  node = lab.host("n1");
  operator = await Operator.of(lab, { members: ["a"], more });
  await copyFile(join(operator.etcd, "etcdctl"), join(node.root, "usr/local/bin/etcdctl"));
  await expectExit(operator, 0, "up", "--yes");
  for (const [unit, lines] of Object.entries(dependents))
    await install(unit, `[Unit]\n${lines}\n[Service]\nExecStart=sleep infinity\n`);
}, long);
afterAll(() => lab?.destroy());

beforeEach(async () => {
  await install("flanneld", flannelUnit());
  await node.must("systemctl reset-failed && systemctl enable --now flanneld");
  await node.must(`systemctl start ${all.join(" ")}`);
}, long);

test(
  "a plain restart of the unit would restart all of them",
  async () => {
    const before = await pidsOf(...all);
    await node.must("systemctl restart flanneld");
    const untouched = async () => Object.entries(await pidsOf(...all)).filter(([unit, pid]) => pid === before[unit]);
    await expect.poll(untouched, { timeout: 30_000 }).toEqual([]);
  },
  long,
);

test(
  "a renewal restarts flannel alone, and the plan names the units that keep running",
  async () => {
    const [before, flannel] = [await pidsOf(...all), await pidsOf("flanneld")];
    const printed = await renew(0);
    expect(await pidsOf("flanneld")).not.toEqual(flannel);
    expect(await pidsOf(...all)).toEqual(before);
    expect(printed).toContain("docker.service");
  },
  long,
);

test(
  "a client that has failed is started alone",
  async () => {
    await install("flanneld", flannelUnit({ restart: "no" }));
    await node.must("systemctl kill --signal=KILL flanneld");
    await expect.poll(() => pidsOf("flanneld", "bound"), { timeout: 30_000 }).toEqual({ flanneld: 0, bound: 0 });
    const before = await pidsOf(...all);
    await renew(0);
    await expectRunning("flanneld");
    expect(await pidsOf(...all)).toEqual(before);
  },
  long,
);

test(
  "a client that fails with its new files gets the old ones back before systemd restarts it with its dependents",
  async () => {
    await node.must("cp /etc/flannel/etcd/flannel.pem /root/accepted.pem");
    await install("flanneld", flannelUnit({ check: "cmp /root/accepted.pem ${FLANNELD_ETCD_CERTFILE}" }));
    const unbound = all.filter((unit) => unit !== "bound");
    const before = await pidsOf(...unbound);
    expect(await renew(1)).toContain("It has its old files back, and is ready");
    expect(await pidsOf(...unbound)).toEqual(before);
    // systemd stops a unit with BindsTo= as soon as the start fails.
    await expectRunning("bound");
  },
  long,
);

test(
  "what stops with a paused client starts with it again, also through other units",
  async () => {
    const { clients = [] } = parseSpec(`name: lab\nmembers: { a: 10.0.0.1 }\n${more}\n`, { file: "cluster.yaml" });
    await node.must(clientCommand({ do: "pause-client", client: clients[0]! }).script);
    await expect.poll(async () => Math.max(...Object.values(await pidsOf(...all))), { timeout: 30_000 }).toBe(0);
    await node.must(clientCommand({ do: "resume-client", client: clients[0]! }).script);
    await expectRunning("flanneld", ...all);
  },
  long,
);

test(
  "a unit whose own command restarts Docker gets its certificate only when downtime is accepted",
  async () => {
    const restartsDocker = "ExecStartPost=systemctl --no-block try-restart docker\n[Install]";
    await install("flanneld", flannelUnit().replace("[Install]", restartsDocker));
    const before = await pidsOf("flanneld", ...all);
    expect(await renew(3)).toContain("its unit has a command that stops or restarts docker.service");
    expect(await pidsOf("flanneld", ...all)).toEqual(before);
    const serial = () => node.must("openssl x509 -noout -serial -in /etc/flannel/etcd/flannel.pem");
    const former = await serial();
    await expectExit(operator, 0, "up", "--yes", "--accept-downtime");
    expect(await serial()).not.toBe(former);
  },
  long,
);

test(
  "a user that cannot enter the directory is named before anything restarts",
  async () => {
    await install("flanneld", flannelUnit().replace("[Service]", "[Service]\nUser=nobody"));
    await node.must("systemctl stop flanneld && chmod 700 /etc/flannel");
    const printed = await expectExit(operator, 1, "up", "--yes").finally(() => node.must("chmod 755 /etc/flannel"));
    expect(printed).toContain("its user nobody cannot enter /etc/flannel");
  },
  long,
);

test.each([
  { stop: "before a restart", isBrief: true, stopped: [] },
  { stop: "for a repair", isBrief: false, stopped: ["flanneld", "bound"] },
])(
  "a member's stop $stop takes as few units along as it can, when a listed client requires it",
  async ({ isBrief, stopped }) => {
    await install("member", "[Service]\nExecStart=sleep infinity\n");
    await install("flanneld", flannelUnit().replace("[Unit]", "[Unit]\nRequires=member.service\nAfter=member.service"));
    await node.must("systemctl start member");
    const context = { unitPath: "/etc/systemd/system/member.service", state: "/var/lib/member", later: [] };
    const kept = ["flanneld", ...all].filter((unit) => !stopped.some((one) => one === unit));
    const before = await pidsOf(...kept);
    const stop = { do: "stop", unit: "member", graceSeconds: 5, isBrief, clientUnits: ["flanneld"] } as const;
    await node.must(textOfCall(controls.stop(stop, context)));
    await expect.poll(async () => Math.max(...Object.values(await pidsOf("member", ...stopped)))).toBe(0);
    await node.must(textOfCall(controls.start({ do: "start", unit: "member" }, context)));
    await expectRunning("member", ...stopped);
    expect(await pidsOf(...kept)).toEqual(before);
  },
  long,
);
