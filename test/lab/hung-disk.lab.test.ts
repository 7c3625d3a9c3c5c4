/** The disk of one voter is frozen while the cluster is idle, so that it lags by nothing. etcdctl judges. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { leadBy } from "./change.ts";
import { execute, must } from "./execute.ts";
import { createLab, type Lab } from "./lab.ts";
import { mountLoopDisk } from "./loop-disk.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const hung = "etcd-host2";

let lab: Lab;
let operator: Operator;
let disk = "";

const quorate = async (code: number, ...words: string[]) => (await operator.exits(code, words)).replaceAll(/\s+/g, " ");

async function whileFrozen(work: () => Promise<void>): Promise<void> {
  await must(["fsfreeze", "--freeze", disk]);
  await work().finally(() => execute(["fsfreeze", "--unfreeze", disk]));
  await expect.poll(async () => (await operator.quorate(["status"])).code, { timeout: 60_000 }).toBe(0);
}

const pids = (): Promise<string[]> =>
  Promise.all(lab.hosts.map((host) => host.must("systemctl show --value -p MainPID etcd")));

const ofOther = () => ({ ETCDCTL_ENDPOINTS: `https://${lab.host("etcd-host1").address}:2379` });

async function expectWrite(): Promise<void> {
  const written = await operator.etcdctl(["put", "key", "value"], ofOther());
  expect(written.code, said(written)).toBe(0);
}

beforeAll(async () => {
  lab = await createLab({ startsOff: true });
  disk = await mountLoopDisk(lab.host(hung), "/var/lib/etcd");
  await Promise.all(lab.hosts.map((host) => host.boot()));
  operator = await Operator.of(lab);
  await quorate(0, "up", "--yes");
}, 300_000);
afterAll(async () => {
  // A process that waits for a frozen disk cannot be killed.
  if (disk !== "") await execute(["fsfreeze", "--unfreeze", disk]);
  await lab?.destroy();
});

test.each([
  ["a follower", "etcd-host0"],
  ["the leader", hung],
])(
  "while the disk of %s hangs, no other voter is stopped or restarted",
  async (_role, leader) => {
    await leadBy(operator, leader);
    const before = await pids();
    await whileFrozen(async () => {
      const refused = await quorate(1, "stop", "etcd-host1", "--yes");
      expect(refused).toMatch(/E_NO_SPARE/);
      expect(refused).toContain(hung);
      expect(await quorate(1, "restart", "etcd-host1", "--yes")).toMatch(/E_NO_SPARE/);
      await expectWrite();
    });
    expect(await pids()).toEqual(before);
  },
  300_000,
);

test("the leader's hung disk is named, nothing is begun on its host, and the advice ends in three healthy members", async () => {
  await quorate(0, "backup");
  await leadBy(operator, hung);
  const before = await pids();
  await whileFrozen(async () => {
    await expect
      .poll(() => operator.etcdctl(["put", "a", "b"], ofOther()), { timeout: 60_000 })
      .toMatchObject({ code: 0 });
    const status = await quorate(1, "status");
    expect(status.match(/ leader 3\.5/g)).toHaveLength(1);
    expect(status).toContain(`the disk of ${hung} at /var/lib/etcd hangs`);
    for (const words of [["restart", hung], ["restore"]])
      expect(await quorate(1, ...words, "--yes"), words[0]).toContain("E_DISK_HANGS");

    const hosts = lab.hosts.flatMap(({ address }) => ["--ssh", `root@${address}`]);
    const withoutFile = await operator.quorate(["doctor", "--json", ...hosts], { cwd: lab.folder });
    const [first] = JSON.parse(withoutFile.stdout).diagnosis.findings;
    expect(first).toMatchObject({ id: "disk-hangs", members: [hung] });
    const [thaw] = first.steps[0].commands;
    await lab.host(hung).must(thaw.join(" "));
    const health = () => operator.etcdctl(["endpoint", "health", "--cluster"]);
    await expect.poll(health, { timeout: 60_000 }).toMatchObject({ code: 0 });
  });
  expect(await pids()).toEqual(before);
}, 400_000);

test("a command ends by itself when it meets the hung disk of a member that does not run", async () => {
  await quorate(0, "stop", hung, "--yes");
  await must(["fsfreeze", "--freeze", disk]);
  const refused = await quorate(1, "restore", "--yes").finally(() => must(["fsfreeze", "--unfreeze", disk]));
  expect(refused).toContain("E_DISK_HANGS");
  await expectWrite();
  await quorate(0, "up", "--yes");
}, 400_000);

test("after the thaw, the stop is done", async () => {
  await quorate(0, "stop", "etcd-host1", "--yes");
  expect((await pids())[1]).toBe("0\n");
}, 120_000);
