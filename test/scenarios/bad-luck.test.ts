/** @module-tag slow */
import { describe, expect, it } from "vitest";
import { attempt } from "../fake/attempt.ts";
import { fakeOperator, FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { Scenario } from "./scenario.ts";

describe("up with missing or foreign data", () => {
  it("reports data of another cluster, and moves it aside only with --move-aside", async () => {
    const scenario = new Scenario();
    const { data } = scenario.world.machine("b").member.paths;
    scenario.event("b still has the data of another cluster", () => {
      const { files } = scenario.world.machine("b");
      files.makeFolder(`${data}/member/wal`, "0700", "root", "root");
      files.write(
        `${data}/member/wal/0000000000000000-0000000000000000.wal`,
        JSON.stringify({ clusterId: "c0ffee", memberId: "f00d", voters: [] }),
        {
          mode: "0600",
          owner: "root",
          group: "root",
        },
      );
    });
    await scenario.up();
    expect(scenario.world.machines.flatMap(({ done }) => done)).toEqual([]);
    await scenario.up({ moveAside: ["b"] });
    const aside = scenario.world
      .machine("b")
      .files.names("/var/lib")
      .filter((name) => name.includes(".aside-"));
    expect(aside).toHaveLength(1);
    expect(
      scenario.world.machine("b").files.text(`/var/lib/${aside[0]}/member/wal/0000000000000000-0000000000000000.wal`),
    ).toContain("c0ffee");
    await scenario.expectGolden("foreign-data");
  });

  it("reports files that do not belong to etcd", async () => {
    const scenario = new Scenario({ members: 1, wal: true });
    scenario.event("the data folder of a has a text file", () => {
      const { files, member } = scenario.world.machine("a");
      files.makeFolder(member.paths.data, "0755", "root", "root");
      files.write(`${member.paths.data}/notes.txt`, "buy milk", { mode: "0644", owner: "root", group: "root" });
    });
    await scenario.up();
    await scenario.up({ moveAside: ["a"] });
    await scenario.expectGolden("foreign-files");
  });

  it("replaces a member without data only with --replace-data, while the others serve", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    scenario.event("c loses its data", () => scenario.world.machine("c").loseData());
    await scenario.up();
    await scenario.up({ replaceData: ["c"] });
    await scenario.up();
    await scenario.expectGolden("lost-disk");
  });

  it("keeps a member down that crashes after it has lost its data", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    const { files, member, supervisor } = scenario.world.machine("c");
    files.remove(`${member.paths.data}/member`);
    supervisor.crash();
    expect([supervisor.look(false).state, files.names(member.paths.data)]).toEqual(["stopped", []]);
  });

  it("does not replace a member whose disk is not mounted, and names the expected mount point", async () => {
    const scenario = new Scenario();
    const c = scenario.world.machine("c");
    c.mount = c.member.paths.data;
    await scenario.formed();
    scenario.event("the host of c boots without its data disk", () => c.unmountData());
    const { plan } = await scenario.up();
    expect(plan?.problems).toMatchObject([
      { code: "E_DATA_LOST", member: "c", severity: "refuse", expected: "a disk mounted at /var/lib/etcd" },
    ]);
    scenario.event("the disk is mounted", () => c.mountData());
    const { report } = await scenario.up();
    expect(report?.outcome).toBe("done");
    await scenario.expectGolden("disk-not-mounted");
  });

  it("does not replace a member whose disk is not mounted when the cluster had no quorum before the run", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    const c = scenario.world.machine("c");
    scenario.event("etcd on b is stopped, and the host of c boots without its data disk", () => {
      scenario.world.machine("b").supervisor.stop();
      c.unmountData();
    });
    await scenario.world.clock.sleep(10_000);
    const { plan, report } = await scenario.up();
    expect(plan?.stages.flatMap(({ steps }) => steps.map(({ kind, member }) => [kind, member]))).toEqual([
      ["start-member", "b"],
    ]);
    expect(report?.outcome).toBe("degraded");
    expect((await scenario.up()).plan?.problems).toMatchObject([
      { code: "E_DATA_LOST", member: "c", severity: "refuse" },
    ]);
    scenario.event("the disk is mounted", () => c.mountData());
    expect((await scenario.up()).report?.outcome).toBe("done");
    await scenario.expectGolden("disk-not-mounted-without-quorum");
  });

  it("replaces lost data with --replace-data even if the cluster had no quorum before the run", async () => {
    const world = new FakeWorld(sampleSpec());
    await attempt(world);
    world.machine("b").supervisor.stop();
    world.machine("c").loseData();
    await world.clock.sleep(10_000);
    const { report } = await attempt(world, { replaceData: ["c"] });
    expect([report?.outcome, report?.deviations, report?.failure]).toEqual(["done", [], undefined]);
  });

  it("does not start a member without data when its host boots, even if no other member runs", async () => {
    const world = new FakeWorld(sampleSpec());
    await attempt(world);
    const c = world.machine("c");
    for (const machine of world.machines) machine.powerOff();
    c.loseData();
    c.powerOn();
    expect(c.supervisor.process).toBeUndefined();
    for (const name of ["a", "b"]) world.machine(name).powerOn();
    world.etcd.settle();
    world.clock.advance(1_000);
    expect((await attempt(world, { replaceData: ["c"] })).report?.outcome).toBe("done");
    expect(world.etcd.amnesia).toEqual([]);
  });

  it("does not start a member without data while no member serves the member list", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    scenario.event("all hosts lose power; the data and the marker of c are lost", () => {
      for (const machine of scenario.world.machines) machine.powerOff();
      scenario.world.machine("c").loseData();
      scenario.world.machine("c").files.remove("/var/lib/quorate/tutorial/member.json");
      for (const machine of scenario.world.machines) {
        machine.supervisor.disable();
        machine.powerOn();
      }
    });
    await scenario.up();
    await scenario.up({ remark: "now the member list shows that c had started" });
    await scenario.up({ replaceData: ["c"] });
    await scenario.up();
    await scenario.expectGolden("lost-disk-without-quorum");
  });

  it("does not start a member without data after its foreign data was moved aside", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    scenario.event("c has lost its data, and its folder has a foreign file", () => {
      const { files } = scenario.world.machine("c");
      scenario.world.machine("c").loseData();
      files.write("/var/lib/etcd/strange", "?", { mode: "0600", owner: "root", group: "root" });
    });
    await scenario.up();
    await scenario.up({ moveAside: ["c"] });
    await scenario.expectGolden("foreign-in-place-of-lost");
  });
});

describe("up when another program or operator is active", () => {
  it("fails and names the holder of the lock while another run is active", async () => {
    const scenario = new Scenario();
    const other = scenario.world.session(fakeOperator("theirs"));
    const holder = {
      operator: "ann",
      machine: "laptop",
      pid: 4711,
      command: "quorate up",
      since: "2026-11-22T09:59:00.000Z",
      run: "r1",
    };
    scenario.event("ann holds the lock on b", () => undefined);
    await other.host("b").lock(holder);
    await scenario.up();
    expect(scenario.world.machines.flatMap(({ done }) => done)).toEqual([]);
    await scenario.up({ steal: true, remark: "ann's run will not finish" });
    await expect(other.host("b").act([{ do: "reload-units" }])).rejects.toMatchObject({ code: "E_LOCK_LOST" });
    await scenario.expectGolden("locked-by-another-run");
  });

  it("lets only one of two simultaneous runs continue", async () => {
    const scenario = new Scenario();
    const outcomes = await Promise.all([
      attempt(scenario.world),
      attempt(scenario.world, { operator: fakeOperator("theirs") }),
    ]);
    const succeeded = outcomes.filter(({ report }) => report?.outcome === "done");
    const refused = outcomes.filter(({ error }) => error?.code === "E_LOCKED" || error?.code === "E_CHANGED");
    expect([succeeded.length, refused.length]).toEqual([1, 1]);
    expect(scenario.world.machines.filter(({ lock }) => lock !== undefined)).toEqual([]);
  });

  it("changes nothing when a host changed after the plan was made", async () => {
    const scenario = new Scenario();
    await scenario.up({
      remark: "after planning, the data folder of b gets a file",
      meanwhile() {
        const { files } = scenario.world.machine("b");
        files.makeFolder("/var/lib/etcd/lost", "0755", "root", "root");
      },
    });
    expect(scenario.world.machines.flatMap(({ done }) => done)).toEqual([]);
    await scenario.expectGolden("host-changed-after-planning");
  });

  it("changes nothing when a host went down after the plan was made", async () => {
    const scenario = new Scenario();
    await scenario.up({
      remark: "after planning, b goes down",
      meanwhile: () => scenario.world.machine("b").powerOff(),
    });
    expect(scenario.world.machines.flatMap(({ done }) => done)).toEqual([]);
    await scenario.expectGolden("host-down-after-planning");
  });

  it("refuses an etcd that quorate did not start, in the unit of the member", async () => {
    const scenario = new Scenario({ members: 1 });
    await scenario.formed();
    scenario.event("the unit of a is replaced manually, and a is restarted", () => {
      const { files, member, supervisor } = scenario.world.machine("a");
      const text = (files.text(member.paths.unit) ?? "").replace(/^Environment=.*QUORATE_CONFIG.*$/m, "");
      files.write(member.paths.unit, text, { mode: "0644", owner: "root", group: "root" });
      supervisor.stop();
      supervisor.reload();
      supervisor.start("etcd");
    });
    await scenario.up();
    await scenario.expectGolden("hand-made-unit");
  });

  it("has nothing to do on a cluster that another operator created with the same CA", async () => {
    const scenario = new Scenario({ version: undefined });
    await scenario.formed();
    const theirs = { ...fakeOperator(), authority: scenario.world.operator.authority };
    await scenario.up({ operator: theirs, remark: "by another operator, without the records of the first" });
    await scenario.expectGolden("second-operator");
  });

  it("refuses to replace the CA that running members trust", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    await scenario.up({ operator: fakeOperator("theirs"), remark: "by an operator with another CA" });
    await scenario.expectGolden("another-ca");
  });
});
