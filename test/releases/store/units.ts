/** What a repair on a member's own machine leaves there, of a member in a unit that somebody wrote by hand. */
import { join } from "node:path";
import { must } from "../../lab/execute.ts";
import { programs } from "../../lab/on-the-host.ts";
import { type Ended, said } from "../../support/ended.ts";
import { takeFiles } from "../host-files.ts";
import { fix, keptFile, UnitHost, unitPaths } from "../unit-host.ts";
import type { Writer } from "./writer.ts";

/** A release that observes etcd just as it crashes finds no program, so the unit waits long before its next start. */
const unit = `[Service]
Type=notify
User=store
Environment=ETCD_NAME=solo ETCD_DATA_DIR=/srv/solo ETCD_QUOTA_BACKEND_BYTES=16777216
ExecStart=${programs}/etcd
Restart=on-failure
RestartSec=1h
[Install]
WantedBy=multi-user.target`;

async function onHost(writer: Writer, work: (host: UnitHost) => Promise<void>): Promise<void> {
  const host = await UnitHost.create();
  try {
    await host.shell("mkdir /opt/release");
    const files = ["dist", "package.json", "node_modules"].map((name) => join(writer.release.folder, name));
    const killer = join(import.meta.dirname, "../kill-after-step.mjs");
    await must(["cp", "-r", ...files, killer, join(host.today.host.root, "opt/release")]);
    await work(host);
  } finally {
    await host.lab.destroy();
  }
}

/** A new member with one key. */
async function begin(host: UnitHost): Promise<void> {
  await host.clear();
  await host.shell(`install -d -m 700 -o store /srv/solo; echo '${unit}' >/etc/systemd/system/etcd.service
systemctl daemon-reload; systemctl enable --now etcd`);
  await host.today.etcdctl("put kept yes");
}

/** Runs the release. @param killAfter a kind of step */
async function released(host: UnitHost, words: string, killAfter?: string): Promise<Ended> {
  console.log(`  quorate ${words}`);
  const env = `HOME=/root PATH=$PATH:${programs} KILL_AFTER=${killAfter ?? ""}`;
  const killer = killAfter === undefined ? "" : "--import /opt/release/kill-after-step.mjs";
  const command = `env ${env} /opt/quorate/node ${killer} /opt/release/dist/cli/main.js ${words}`;
  const ended = await host.today.host.exec(`cd /empty; ${command} </dev/null`, { timeout: 300_000 });
  if (ended.code !== (killAfter === undefined ? 0 : 137)) throw new Error(`the release failed: ${said(ended)}`);
  return ended;
}

async function keep(writer: Writer, host: UnitHost, stage: string, facts: object = {}): Promise<void> {
  const active = await host.shell("for unit in etcd client; do ! systemctl -q is-active $unit || echo $unit; done");
  const isEnabled = (await host.today.host.exec("systemctl is-enabled etcd")).code === 0;
  await takeFiles(host.today.host, "/", unitPaths, writer);
  writer.keep(stage, { active: active.split("\n").filter(Boolean), isEnabled, ...facts });
}

/** 1b0bec2 adopts the member for its repair. */
export const adoptedUnit = (writer: Writer): Promise<void> =>
  onHost(writer, async (host) => {
    await begin(host);
    await host.damage();
    await released(host, fix);
    // Since the recovery, its WAL no longer has every write.
    await released(host, `backup --file ${keptFile}`);
    const { runs } = JSON.parse((await released(host, `log --json --file ${keptFile}`)).stdout) as {
      runs: { run: string }[];
    };
    await keep(writer, host, "repaired", { runs: runs.map(({ run }) => run) });

    await begin(host);
    await host.damage();
    await released(host, fix, "remove-others");
    await keep(writer, host, "recovery-killed");
  });

/** From 5bd26f2 on, the unit stays its owner's. */
export const ownersUnit = (writer: Writer): Promise<void> =>
  onHost(writer, async (host) => {
    await begin(host);
    const ownersText = await host.shell("systemctl cat etcd");
    await host.damage();
    await released(host, fix, "remove-others");
    await keep(writer, host, "recovery-killed", { unit: ownersText });

    await begin(host);
    await host.shell(`printf '[Unit]\\nRequires=etcd.service\\n[Service]\\nExecStart=/bin/sleep infinity\\n' \\
  >/etc/systemd/system/client.service
systemctl daemon-reload; systemctl start client`);
    await released(host, "backup --no-verify");
    await host.today.etcdctl("del kept");
    await released(host, "restore latest --yes", "exchange-data");
    await keep(writer, host, "restore-killed");
  });
