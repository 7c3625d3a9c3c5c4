/**
 * `quorate destroy` removes everything that quorate installed on a host, and nothing else.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { Killed } from "../fake/killed.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { Scenario } from "./scenario.ts";

const unit = { mode: "0644", owner: "root", group: "root" };
const filesOf = (scenario: Scenario, folder: string): string[][] =>
  scenario.world.machines.map(({ files }) => files.names(folder));

/** Three members with 3.5.30, of which at least one was upgraded to 3.5.35 when quorate was killed. */
async function halfUpgraded(): Promise<Scenario> {
  const scenario = new Scenario(sampleSpec({ version: "3.5.30" }));
  scenario.world.operator.release.others = ["3.5.35"];
  await scenario.formed();
  const { killed } = await scenario.up({
    spec: sampleSpec({ version: "3.5.35" }),
    atBoundary: (_n, session) => {
      if (!scenario.world.machines.some(({ supervisor }) => supervisor.process?.version === "3.5.35")) return;
      session.kill();
      throw new Killed();
    },
  });
  expect(killed).toBe(true);
  expect(filesOf(scenario, "/opt/etcd")).toEqual(
    Array.from({ length: 3 }, () => ["current", "etcd-v3.5.30", "etcd-v3.5.35"]),
  );
  return scenario;
}

describe("destroy", () => {
  it.each(["3.5.30", "3.5.35"])(
    "removes both releases after an interrupted upgrade, with either version in the file (%s)",
    async (version) => {
      const scenario = await halfUpgraded();
      const { report } = await scenario.destroy({ spec: sampleSpec({ version }) });
      expect([report?.outcome, report?.failure, report?.deviations]).toEqual(["done", undefined, []]);
      expect(filesOf(scenario, "/opt/etcd")).toEqual([[], [], []]);
      expect((await scenario.destroy()).plan?.stages).toEqual([]);
    },
  );

  it("removes releases from a host on which nothing else is left", async () => {
    const scenario = await halfUpgraded();
    const machine = scenario.world.machine("b");
    await scenario.destroy();
    machine.files.makeFolder("/opt/etcd/etcd-v3.4.23", "0755", "root", "root");
    machine.files.write("/opt/etcd/etcd-v3.4.23/manifest", "", unit);
    const { plan, report } = await scenario.destroy();
    expect(plan?.stages.flatMap(({ steps }) => steps).map(({ kind, member }) => [kind, member])).toEqual([
      ["remove-files", "b"],
    ]);
    expect(report?.outcome).toBe("done");
    expect(filesOf(scenario, "/opt/etcd")).toEqual([[], [], []]);
  });

  it("keeps release folders that quorate did not write, and data that was moved aside, which it reports", async () => {
    const scenario = new Scenario(sampleSpec());
    await scenario.formed();
    const { files } = scenario.world.machine("b");
    files.makeFolder("/opt/etcd/etcd-v3.3.27", "0755", "root", "root");
    files.makeFolder("/var/lib/etcd.aside-2026", "0700", "etcd", "etcd");
    files.makeFolder("/var/lib/etcd.removed-2025", "0700", "etcd", "etcd");
    const { plan, report } = await scenario.destroy();
    expect(plan?.problems).toEqual([
      expect.objectContaining({
        code: "E_KEPT",
        member: "b",
        severity: "warn",
        found: "/var/lib/etcd.aside-2026, /var/lib/etcd.removed-2025",
        next: expect.stringContaining("rm -r -- '/var/lib/etcd.aside-2026' '/var/lib/etcd.removed-2025'") as string,
      }),
    ]);
    expect(report?.outcome).toBe("done");
    expect([files.names("/opt/etcd"), files.names("/var/lib")]).toEqual([
      ["etcd-v3.3.27"],
      expect.arrayContaining(["etcd.aside-2026", "etcd.removed-2025"]),
    ]);
    expect((await scenario.destroy()).plan?.problems.map(({ code }) => code)).toEqual(["E_KEPT"]);
  });

  it("keeps and reports binaries that the unit of another cluster uses", async () => {
    const scenario = new Scenario(sampleSpec());
    await scenario.formed();
    const { files } = scenario.world.machine("b");
    const other = "/etc/systemd/system/etcd-other.service";
    files.write(other, "[Service]\nExecStart=/opt/etcd/etcd-v3.5.30/etcd --name x\n", unit);
    const { plan, report } = await scenario.destroy();
    expect(plan?.problems.map(({ code, member, message }) => [code, member, message])).toEqual([
      ["E_KEPT", "b", expect.stringContaining(other)],
    ]);
    expect([report?.outcome, report?.failure, report?.deviations]).toEqual(["done", undefined, []]);
    expect(filesOf(scenario, "/opt/etcd")).toEqual([[], ["current", "etcd-v3.5.30"], []]);
    expect(files.text(other)).toContain("ExecStart");
    expect((await scenario.destroy()).plan?.stages).toEqual([]);
    files.remove(other);
    expect((await scenario.destroy()).report?.outcome).toBe("done");
    expect(filesOf(scenario, "/opt/etcd")).toEqual([[], [], []]);
  });
});
