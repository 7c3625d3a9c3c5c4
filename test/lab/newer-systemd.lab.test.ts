/** What differs between the systemd of Debian 12 and that of Debian 13. Each host's own systemd is the judge. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { environmentFileOf } from "../../src/adapters/host/places/systemd/environment-file.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const newer = "etcd-host1";
const dropIns = "/etc/systemd/system/etcd.service.d";

let lab: Lab;
let operator: Operator;

const quorate = (code: number, ...words: string[]) => operator.exits(code, words);

beforeAll(async () => {
  lab = await createLab({ hasDebian13: (host) => host === newer });
  operator = await Operator.of(lab);
  await quorate(0, "up", "--yes");
}, 600_000);
afterAll(() => lab?.destroy());

/** As snapd does. */
async function enableAnotherUnit(): Promise<void> {
  const shown = await lab.host(newer).must(`cd /etc/systemd/system
printf '[Service]\\nExecStart=/bin/true\\n[Install]\\nWantedBy=multi-user.target\\n' >other.service
systemctl disable --quiet --no-reload other; systemctl enable --quiet --no-reload other
systemctl show --value -p NeedDaemonReload etcd`);
  expect(shown.trim()).toBe("yes");
}

test("another unit that is enabled without a reload is no drift", async () => {
  await enableAnotherUnit();
  expect(await quorate(0, "plan")).toContain("Nothing to do");
}, 120_000);

test("nor is it after a boot without any reload", async () => {
  await lab.host(newer).reboot();
  await enableAnotherUnit();
  expect(await quorate(0, "plan")).toContain("Nothing to do");
}, 120_000);

test.each([
  ["the unit is written anew", "touch /etc/systemd/system/etcd.service"],
  ["a drop-in is added", `mkdir ${dropIns} && echo '[Unit]' >${dropIns}/a.conf`],
  ["a drop-in is removed", `rm -r ${dropIns}`],
])(
  "systemd still needs a reload when %s",
  async (_what, edit) => {
    await lab.host(newer).must(edit);
    await enableAnotherUnit();
    await quorate(2, "plan");
    await lab.host(newer).must("systemctl daemon-reload");
  },
  120_000,
);

test.each(["etcd-host0", newer])("an environment file is read as the systemd of %s reads it", async (name) => {
  const host = lab.host(name);
  const text = "A=1\n#A=2 \\\nA=3\n";
  const run = "systemd-run --quiet --wait --pipe -p EnvironmentFile=/root/variables printenv A";
  const read = await host.must(`cat >/root/variables && ${run} </dev/null`, { input: text });
  const version = Number.parseInt(await host.must("systemctl show --value -p Version"), 10);
  expect(environmentFileOf(text, version)).toEqual({ A: read.trim() });
});

test("a host whose systemd does not answer is given up, and named", async () => {
  const { init } = lab.host(newer);
  process.kill(init, "SIGSTOP");
  const ended = await operator.quorate(["plan"]).finally(() => process.kill(init, "SIGCONT"));
  expect(said(ended).replaceAll(/\s+/g, " ")).toContain("systemd has not answered");
}, 300_000);
