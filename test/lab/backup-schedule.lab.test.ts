/** `quorate backup schedule` under a real systemd. A host of the lab is the operator's machine. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { BackupState } from "../../src/index.ts";
import { createLab, tutorialHosts } from "./lab.ts";
import { installQuorate } from "./operator-machine.ts";
import { said } from "../support/ended.ts";

const lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
afterAll(() => lab.destroy());
const host = lab.host("etcd-host0");
const folder = "/home/ops/my 100% cluster";
const program = await installQuorate(host);
await mkdir(join(host.root, folder));
await writeFile(
  join(host.root, folder, "cluster.yaml"),
  `{ name: lab, hosts: local, allow-single: true, members: { only: {} }, etcd: { version: 3.5.30 },
     release: { sources: [given], from: /opt/quorate/3.5.30 }, backup: { every: 5s } }`,
);
await host.must("chown -R ops: /home/ops");

const asUser = "runuser -u ops -- env XDG_RUNTIME_DIR=/run/user/$(id -u ops)";
const quorate = (args: string, as = asUser) => host.exec(`cd '${folder}' && ${as} ${program} ${args}`);
const prints = (text: string, args: string, as?: string) =>
  expect.poll(async () => said(await quorate(args, as)), { timeout: 120_000, interval: 2_000 }).toContain(text);

async function moreProvenBackups(count: number): Promise<void> {
  const proven = async (): Promise<number> =>
    (JSON.parse((await quorate("backups --json")).stdout) as BackupState).backups.filter(({ provenAt }) => provenAt)
      .length;
  const enough = (await proven()) + count;
  await expect.poll(proven, { timeout: 180_000, interval: 4_000 }).toBeGreaterThanOrEqual(enough);
}

test("a timer of the system takes backups as the owner of the records, also after a reboot and a failure", async () => {
  await prints("is healthy", "up --yes");
  await prints("quorate-backup-lab.timer is enabled and active", "backup schedule", "");
  expect(await host.must("systemd-analyze verify /etc/systemd/system/quorate-backup-lab.* 2>&1")).toBe("");
  await moreProvenBackups(2);
  await host.reboot();
  await prints("exit-code, exit 1", "backup schedule --show", "");
  await prints("is healthy", "up --yes");
  await moreProvenBackups(1);
  await host.must(`cp '${folder}/cluster.yaml' /root`);
  await prints("E_SCHEDULE", "backup schedule --remove -f /root/cluster.yaml", "");
  await prints("Removed the system unit quorate-backup-lab.timer.", "backup schedule --remove", "");
  expect(await host.must("find /home/ops -user root; find /etc/systemd -name 'quorate*'")).toBe("");
});

test("a timer of a user needs that user's systemd", async () => {
  await prints("E_SCHEDULE", "backup schedule");
  // The lab's hosts have no PAM module of systemd, which would start this at a login.
  await host.must(`u=$(id -u ops); install -d -o ops -m 700 /run/user/$u
    systemd-run --uid=ops -p Delegate=yes -p Type=notify -E XDG_RUNTIME_DIR=/run/user/$u /lib/systemd/systemd --user`);
  await prints("enable-linger", "backup schedule");
  await moreProvenBackups(2);
  await prints("success, exit 0", "backup schedule --show");
  await prints("Removed the user unit quorate-backup-lab.timer.", "backup schedule --remove");
});

test("the archive runs as a service that survives a kill, and as a timer", async () => {
  await prints("is healthy", "up --yes");
  const archives = async (key: string): Promise<void> => {
    await host.must(`echo '{"type":"key","key":"${key}","value":"its value"}' > /opt/quorate/key.jsonl`);
    await prints("create 1", "import keys /opt/quorate/key.jsonl --partial --yes");
    await prints("its value", `keys get --from latest ${key} --revision latest`);
  };
  await prints("no lag", "archive --once");
  await prints("quorate-archive-lab.service is enabled and active", "archive schedule --interval 1", "");
  await host.must("systemctl kill -s KILL quorate-archive-lab");
  await archives("service");
  await prints("quorate-archive-lab.timer is enabled and active", "archive schedule --every 2", "");
  await archives("timer");
  expect(said(await quorate("archive schedule --remove", ""))).toContain(
    "Removed the system unit quorate-archive-lab.timer.",
  );
});

test("a timer takes backups at the times of `at`", async () => {
  await host.must(`sed -i 's/every: 5s/at: "* * * * *"/' '${folder}/cluster.yaml'`);
  await prints("is healthy", "up --yes");
  await prints("quorate-backup-lab.timer is enabled and active", "backup schedule", "");
  expect(await host.must("systemctl show -p TimersCalendar quorate-backup-lab.timer")).toContain("*:00/1:00 UTC");
  await moreProvenBackups(2);
  await prints("Removed the system unit quorate-backup-lab.timer.", "backup schedule --remove", "");
});

test("a timer requests the ping, whose URL is only in service.env", async () => {
  const receiver = `require("http").createServer((asked, answer) => { require("fs").appendFileSync("/run/pings", asked.url); answer.end(); }).listen(8099, "127.0.0.1")`;
  await writeFile(join(host.root, "opt/quorate/receiver.cjs"), receiver);
  await host.must(`systemd-run /opt/quorate/node /opt/quorate/receiver.cjs && touch /run/pings && cd '${folder}'
    sed -i 's/backup: {[^}]*}/backup: { every: 5s, ping: "\${BACKUP_PING}" }/' cluster.yaml
    echo BACKUP_PING=http://127.0.0.1:8099/secret-word | install -o ops -m 600 /dev/stdin .quorate/lab/service.env`);
  await prints("is healthy", "up --yes");
  await prints("quorate-backup-lab.timer is enabled and active", "backup schedule", "");
  await expect.poll(() => host.must("cat /run/pings"), { timeout: 180_000, interval: 1_000 }).toContain("/secret-word");
  const visible = await host.must("systemctl cat quorate-backup-lab.service; journalctl -u quorate-backup-lab.service");
  expect(visible).not.toContain("secret-word");
  await prints("Removed the system unit quorate-backup-lab.timer.", "backup schedule --remove", "");
});
