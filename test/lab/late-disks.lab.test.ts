/** A member waits for every disk that its files lie on, and the journal of a destroyed cluster is not the next one's. */
import { readFile, writeFile } from "node:fs/promises";
import { once } from "node:events";
import { afterAll, beforeAll, expect, test } from "vitest";
import { nothingToDo } from "./change.ts";
import type { LabHost } from "./host.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const units = "/etc/systemd/system";

let lab: Lab;
let operator: Operator;

const quorate = (code: number, ...words: string[]) => operator.exits(code, words);

const shown = async (host: LabHost, property: string): Promise<string> =>
  (await host.must(`systemctl show --value -p ${property} etcd`)).trim();

/** Moves the files of a directory to a disk that is mounted at `/mnt/NAME` only when a unit asks for it. */
async function toLateDisk(host: LabHost, directory: string, name: string): Promise<void> {
  const mount = `[Mount]\nWhat=/srv/${name}\nWhere=/mnt/${name}\nType=none\nOptions=bind\n`;
  await host.must(`cat >${units}/mnt-${name}.mount && systemctl daemon-reload`, { input: mount });
  await host.must(`systemctl stop etcd && mv ${directory} /srv/${name} && systemctl start mnt-${name}.mount`);
}

async function expectStartAfterBoot(host: LabHost): Promise<void> {
  await host.reboot();
  await expect.poll(() => shown(host, "ActiveState"), { timeout: 60_000 }).toBe("active");
}

beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
  await quorate(0, "up", "--yes");
}, 600_000);
afterAll(() => lab?.destroy());

test("a half-built cluster is not judged by the journal of a destroyed one", async () => {
  await quorate(0, "destroy", "--yes", "--name", "lab");
  const [started, ...others] = lab.hosts;
  const hold = "/run/systemd/system/etcd.service.d";
  for (const host of others)
    await host.must(`mkdir -p ${hold} && cat >${hold}/hold.conf`, { input: "[Unit]\nConditionPathExists=/none\n" });
  const up = operator.start(["up", "--yes"]);
  const hasWal = async (): Promise<unknown> => (await started?.exec("ls /var/lib/etcd/member/wal/*.wal"))?.code;
  await expect.poll(hasWal, { timeout: 120_000 }).toBe(0);
  up.kill("SIGKILL");
  await once(up, "exit");
  for (const host of others) await host.must(`rm -r ${hold} && systemctl daemon-reload`);

  const answer = said(await operator.quorate(["doctor", "--verbose"]));
  expect(answer).not.toMatch(/cluster ID mismatch|restore/);
  expect(answer).toContain("quorate up");
  await quorate(0, "up", "--yes");
}, 300_000);

test("a member waits for the disk behind a link, and is not restarted for that", async () => {
  const host = lab.host("etcd-host1");
  await toLateDisk(host, "/var/lib/etcd", "data");
  await host.must("ln -s /mnt/data /var/lib/etcd && systemctl start etcd");
  const pid = await shown(host, "MainPID");
  await quorate(0, "up", "--yes");
  expect(await shown(host, "MainPID")).toBe(pid);
  await nothingToDo(operator);
  await expectStartAfterBoot(host);
}, 300_000);

test("a member waits for a disk that is mounted at its wal-dir", async () => {
  const host = lab.host("etcd-host2");
  await host.must("install -d -o etcd -g etcd -m 700 /mnt/wal");
  const text = await readFile(operator.file, "utf8");
  await writeFile(
    operator.file,
    text.replace(/etcd-host2: (\S+)/, "etcd-host2: { address: $1, paths: { wal-dir: /mnt/wal } }"),
  );
  await quorate(0, "up", "--yes");
  await toLateDisk(host, "/mnt/wal", "wal");
  await expectStartAfterBoot(host);
}, 300_000);
