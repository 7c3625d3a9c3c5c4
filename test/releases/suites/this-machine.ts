/** The cluster file, unit and records that `doctor --fix` of 1b0bec2 leaves on a member's own machine. */
import { beforeEach, expect, it } from "vitest";
import { said } from "../../lab/operator.ts";
import { fix, ReleasedHost } from "../released-host.ts";
import type { Release } from "../releases.ts";

const keptFile = "/root/.local/state/quorate/here/etcd-solo/cluster.yaml";

const runsIn = (output: string): string[] =>
  (JSON.parse(output) as { runs: { run: string }[] }).runs.map(({ run }) => run);

export function thisMachineOf(release: Release): void {
  const host = new ReleasedHost(release);
  beforeEach(() => host.damage());

  it("its repair leaves a member that needs no restart, has its journals, and gets its backup back", async () => {
    const repaired = await host.released(fix);
    expect(repaired.code, said(repaired)).toBe(0);
    expect(await host.shell("systemctl cat etcd")).toContain("QUORATE_CONFIG=");
    const runs = runsIn((await host.released(`log --json --file ${keptFile}`)).stdout);
    expect(runs).not.toEqual([]);
    expect(runsIn((await host.today.quorate(`log --json --file ${keptFile}`)).stdout)).toEqual(runs);
    const planned = await host.today.quorate(`plan --json --file ${keptFile}`);
    expect([0, 2], said(planned)).toContain(planned.code);
    const { stages } = JSON.parse(planned.stdout) as { stages: { steps: { kind: string }[] }[] };
    expect(stages.flatMap(({ steps }) => steps).filter(({ kind }) => kind !== "install-unit")).toEqual([]);
    // Since the recovery, its WAL no longer has every write.
    const backedUp = await host.released(`backup --file ${keptFile}`);
    expect(backedUp.code, said(backedUp)).toBe(0);
    await host.damage();
    await host.today.must(fix);
    expect(await host.kept()).toBe("yes\n");
    expect(await host.shell("systemctl cat etcd")).toContain("16777216");
  });

  it("its repair that was killed while the member was stopped is finished", async () => {
    const killed = await host.released(fix, "remove-others");
    expect(killed.code, said(killed)).toBe(137);
    await host.shell(`test -s ${keptFile}`);
    await host.today.must(fix);
    expect(await host.kept()).toBe("yes\n");
  });
}
