/** What the repairs of releases have left on a member's own machine. The hosts have the real clock, and no TLS. */
import { afterAll, expect } from "vitest";
import { putFiles } from "../releases/host-files.ts";
import type { Opened } from "../releases/opened.ts";
import { fix, keptFile, UnitHost } from "../releases/unit-host.ts";
import { testsOf } from "../releases/writers.ts";
import { said } from "../support/ended.ts";

interface Facts {
  /** The units that ran. */
  readonly active: readonly string[];
  readonly isEnabled: boolean;
  readonly runs: readonly string[];
  /** The owner's, before the repair. */
  readonly unit: string;
}

const ofAdopted = testsOf("adopted-unit", {})<Facts>;
const ofOwners = testsOf("owners-unit", {})<Facts>;
const hasRealClock = true;
const host = await UnitHost.create();
afterAll(() => host.lab.destroy());

async function put(stored: Opened<Facts>): Promise<void> {
  await host.clear();
  await putFiles(host.today.host, "/", stored);
  await host.shell("systemctl daemon-reload");
  if (stored.facts.isEnabled) await host.shell("systemctl enable etcd");
  for (const unit of stored.facts.active) await host.shell(`systemctl start ${unit}`);
}

ofAdopted(
  "repaired",
  "its repair leaves a member that needs no restart, with journals and a backup",
  { hasRealClock },
  async (stored) => {
    await put(stored);
    expect(await host.shell("systemctl cat etcd")).toContain("QUORATE_CONFIG=");
    const logged = JSON.parse((await host.today.quorate(`log --json --file ${keptFile}`)).stdout) as {
      runs: { run: string }[];
    };
    expect(stored.facts.runs).not.toEqual([]);
    expect(logged.runs.map(({ run }) => run)).toEqual(stored.facts.runs);
    const planned = await host.today.quorate(`plan --json --file ${keptFile}`);
    expect([0, 2], said(planned)).toContain(planned.code);
    const { stages } = JSON.parse(planned.stdout) as { stages: { steps: { kind: string }[] }[] };
    expect(stages.flatMap(({ steps }) => steps).filter(({ kind }) => kind !== "install-unit")).toEqual([]);
    await host.damage();
    await host.today.must(fix);
    expect(await host.kept()).toBe("yes\n");
    expect(await host.shell("systemctl cat etcd")).toContain("16777216");
  },
);

ofAdopted(
  "recovery-killed",
  "its repair that was killed while the member was stopped is finished",
  { hasRealClock },
  async (stored) => {
    await put(stored);
    await host.shell(`test -s ${keptFile}`);
    await host.today.must(fix);
    expect(await host.kept()).toBe("yes\n");
  },
);

ofOwners(
  "recovery-killed",
  "its killed recovery is finished, and the unit stays the owner's",
  { hasRealClock },
  async (stored) => {
    await put(stored);
    expect(await host.shell("find /var/lib/quorate -name recovery.json")).not.toBe("");
    await host.today.must(fix);
    expect(await host.kept()).toBe("yes\n");
    expect(await host.shell("systemctl cat etcd")).toBe(stored.facts.unit);
  },
);

ofOwners(
  "restore-killed",
  "its killed restore is finished, and starts the unit that it had stopped",
  { hasRealClock },
  async (stored) => {
    await put(stored);
    expect(stored.facts.active).not.toContain("client");
    await host.today.must("restore latest --yes");
    expect(await host.kept()).toBe("yes\n");
    expect(await host.shell("systemctl is-active client")).toBe("active\n");
  },
);
