/** The cluster file, unit and records that `doctor --fix` of a release leaves on a member's own machine. */
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { must, type Ended } from "../../lab/execute.js";
import { createLab, tutorialHosts, type Lab } from "../../lab/lab.js";
import { OnTheHost, programs, shred } from "../../lab/on-the-host.js";
import { said } from "../../lab/operator.js";
import type { Release } from "../releases.js";

const fix = "doctor --sample 0.5 --fix --yes --name etcd";
const keptFile = "/root/.local/state/quorate/here/etcd-solo/cluster.yaml";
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

export function thisMachineOf({ folder }: Release): void {
  let lab: Lab;
  let here: OnTheHost;
  afterAll(() => lab?.destroy());

  beforeAll(async () => {
    lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
    here = await OnTheHost.of(lab.host("etcd-host0"));
    await here.host.must("useradd --system store; mkdir /opt/release");
    const files = ["dist", "package.json", "node_modules"].map((name) => join(folder, name));
    const killer = join(import.meta.dirname, "..", "kill-after-step.mjs");
    await must(["cp", "-r", ...files, killer, join(here.host.root, "opt/release")]);
  });

  /** A unit that somebody wrote by hand, with no earlier log, one key, and then a damaged database. */
  beforeEach(async () => {
    await here.host.must(`systemctl stop etcd; journalctl --rotate --vacuum-size=1
rm -rf /var/lib/quorate /root/.local/state/quorate /srv/solo* /etc/systemd/system/etcd.service*
install -d -m 700 -o store /srv/solo; echo '${unit}' >/etc/systemd/system/etcd.service
systemctl daemon-reload; systemctl enable --now etcd`);
    await here.etcdctl("put kept yes");
    await damage();
  });

  const damage = (): Promise<string> =>
    here.host.must(`systemctl stop etcd; ${shred("/srv/solo")}; systemctl start etcd; true`);
  const kept = async (): Promise<string> => (await here.etcdctl("get kept --print-value-only")).stdout;
  const runsIn = (output: string): string[] =>
    (JSON.parse(output) as { runs: { run: string }[] }).runs.map(({ run }) => run);

  /** @param killAfter a kind of step */
  function released(words: string, killAfter?: string): Promise<Ended> {
    const env = `HOME=/root PATH=$PATH:${programs} KILL_AFTER=${killAfter ?? ""}`;
    const killer = killAfter === undefined ? "" : "--import /opt/release/kill-after-step.mjs";
    const command = `env ${env} /opt/quorate/node ${killer} /opt/release/dist/cli/main.js ${words}`;
    return here.host.exec(`cd /empty; ${command} </dev/null`, { timeout: 300_000 });
  }

  it("its repair leaves a member that needs no restart, has its journals, and gets its backup back", async () => {
    const repaired = await released(fix);
    expect(repaired.code, said(repaired)).toBe(0);
    expect(await here.host.must("systemctl cat etcd")).toContain("QUORATE_CONFIG=");
    const runs = runsIn((await released(`log --json --file ${keptFile}`)).stdout);
    expect(runs).not.toEqual([]);
    expect(runsIn((await here.quorate(`log --json --file ${keptFile}`)).stdout)).toEqual(runs);
    const planned = await here.quorate(`plan --json --file ${keptFile}`);
    expect([0, 2], said(planned)).toContain(planned.code);
    const { stages } = JSON.parse(planned.stdout) as { stages: { steps: { kind: string }[] }[] };
    expect(stages.flatMap(({ steps }) => steps).filter(({ kind }) => kind !== "install-unit")).toEqual([]);
    // Since the recovery, its WAL no longer has every write.
    const backedUp = await released(`backup --file ${keptFile}`);
    expect(backedUp.code, said(backedUp)).toBe(0);
    await damage();
    await here.must(fix);
    expect(await kept()).toBe("yes\n");
    expect(await here.host.must("systemctl cat etcd")).toContain("16777216");
  });

  it("its repair that was killed while the member was stopped is finished", async () => {
    const killed = await released(fix, "remove-others");
    expect(killed.code, said(killed)).toBe(137);
    await here.host.must(`test -s ${keptFile}`);
    await here.must(fix);
    expect(await kept()).toBe("yes\n");
  });
}
