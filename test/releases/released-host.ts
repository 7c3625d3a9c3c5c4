/** A host with one member in a unit that somebody wrote by hand. It has both a release and today's build. */
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach } from "vitest";
import { must, type Ended } from "../lab/execute.ts";
import { createLab, tutorialHosts, type Lab } from "../lab/lab.ts";
import { OnTheHost, programs, shred } from "../lab/on-the-host.ts";
import type { Release } from "./releases.ts";

export const fix = "doctor --sample 0.5 --fix --yes --name etcd";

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

export class ReleasedHost {
  /** Runs today's build. */
  today!: OnTheHost;

  /** Each test begins with a new member that has one key, and with no earlier log or record. */
  constructor({ folder }: Release) {
    let lab: Lab | undefined;
    afterAll(() => lab?.destroy());

    beforeAll(async () => {
      lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
      this.today = await OnTheHost.of(lab.host("etcd-host0"));
      await this.shell("useradd --system store; mkdir /opt/release");
      const files = ["dist", "package.json", "node_modules"].map((name) => join(folder, name));
      const killer = join(import.meta.dirname, "kill-after-step.mjs");
      await must(["cp", "-r", ...files, killer, join(this.today.host.root, "opt/release")]);
    });

    beforeEach(async () => {
      await this.shell(`systemctl stop etcd; journalctl --rotate --vacuum-size=1
rm -rf /var/lib/quorate /root/.local/state/quorate /srv/solo* /etc/systemd/system/etcd.service*
install -d -m 700 -o store /srv/solo; echo '${unit}' >/etc/systemd/system/etcd.service
systemctl daemon-reload; systemctl enable --now etcd`);
      await this.today.etcdctl("put kept yes");
    });
  }

  shell(script: string): Promise<string> {
    return this.today.host.must(script);
  }

  async damage(): Promise<void> {
    await this.shell(`systemctl stop etcd; ${shred("/srv/solo")}; systemctl start etcd; true`);
  }

  async kept(): Promise<string> {
    return (await this.today.etcdctl("get kept --print-value-only")).stdout;
  }

  /** @param killAfter a kind of step */
  released(words: string, killAfter?: string): Promise<Ended> {
    const env = `HOME=/root PATH=$PATH:${programs} KILL_AFTER=${killAfter ?? ""}`;
    const killer = killAfter === undefined ? "" : "--import /opt/release/kill-after-step.mjs";
    const command = `env ${env} /opt/quorate/node ${killer} /opt/release/dist/cli/main.js ${words}`;
    return this.today.host.exec(`cd /empty; ${command} </dev/null`, { timeout: 300_000 });
  }
}
