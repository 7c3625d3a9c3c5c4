/** @module-tag slow */
import { describe, expect, it } from "vitest";
import { Scenario } from "./scenario.ts";

const root = { mode: "0644", owner: "root", group: "root" };

describe("up after a cluster has drifted", () => {
  it("repairs a unit, a certificate, the mode of a key and a binary without a restart", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    const pids = scenario.world.machines.map(({ supervisor }) => supervisor.process?.pid);
    scenario.event("the unit of a is edited", () => {
      const { files, member, supervisor } = scenario.world.machine("a");
      files.write(member.paths.unit, `${files.text(member.paths.unit) ?? ""}# mine\n`, root);
      supervisor.disable();
    });
    scenario.event("a certificate of b is deleted, and all users may read a key of c", () => {
      scenario.world.machine("b").files.remove("/etc/etcd/certificates/tutorial/live/server.pem");
      const { files } = scenario.world.machine("c");
      const live = files.stat("/etc/etcd/certificates/tutorial/live")?.target ?? "";
      files.write(`${live}/server-key.pem`, files.read(`${live}/server-key.pem`) ?? "", {
        mode: "0644",
        owner: "etcd",
        group: "etcd",
      });
    });
    scenario.event("etcdctl on b is damaged, and all users may enter the data folder of c", () => {
      scenario.world.machine("b").files.write("/opt/etcd/etcd-v3.5.30/etcdctl", "half", { ...root, mode: "0755" });
      scenario.world.machine("c").files.makeFolder("/var/lib/etcd", "0755", "etcd", "etcd");
    });
    await scenario.up();
    await scenario.up();
    expect(scenario.world.machines.map(({ supervisor }) => supervisor.process?.pid)).toEqual(pids);
    await scenario.expectGolden("drift-of-files");
  });

  it("starts a stopped member and a failed one", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    scenario.event("b is stopped and c has failed", () => {
      scenario.world.machine("b").supervisor.stop();
      const { supervisor } = scenario.world.machine("c");
      supervisor.sabotage = ["panic: out of luck"];
      supervisor.crash("panic: out of luck");
      supervisor.sabotage = undefined;
    });
    await scenario.up();
    await scenario.expectGolden("drift-of-processes");
  });

  it("starts the whole cluster after a power loss when its units were disabled", async () => {
    const scenario = new Scenario({ members: 5 });
    await scenario.formed();
    scenario.event("all hosts lose power; their units were disabled", () => {
      for (const machine of scenario.world.machines) {
        machine.supervisor.disable();
        machine.powerOff();
        machine.powerOn();
      }
    });
    await scenario.up();
    await scenario.expectGolden("power-loss");
  });

  it("has nothing to do after all hosts rebooted", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    scenario.event("all hosts reboot", () => {
      for (const machine of scenario.world.machines) machine.powerOff();
      for (const machine of scenario.world.machines) machine.powerOn();
      scenario.world.etcd.settle();
      scenario.world.clock.advance(1_000);
    });
    await scenario.up();
    await scenario.expectGolden("reboot");
  });

  it("restores member markers and folders that were removed", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    scenario.event("quorate's folder on a is removed", () =>
      scenario.world.machine("a").files.remove("/var/lib/quorate/tutorial"),
    );
    await scenario.up();
    await scenario.up();
    await scenario.expectGolden("records-removed");
  });
});

describe("stop and destroy", () => {
  it("stops one member at a time, the leader last, and keeps the data for the next start", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    await scenario.stop();
    await scenario.stop();
    await scenario.up();
    await scenario.expectGolden("stop-and-start");
  });

  it("destroys everything, so that a new cluster can be created", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    await scenario.destroy();
    await scenario.destroy();
    for (const { files } of scenario.world.machines) expect(files.names("/var/lib")).toEqual(["quorate"]);
    await scenario.up();
    await scenario.expectGolden("destroy");
  });

  it("destroys a plaintext cluster with a separate log folder", async () => {
    const scenario = new Scenario({ members: 1, tls: false, wal: true });
    await scenario.formed();
    await scenario.destroy();
    await scenario.destroy();
    await scenario.expectGolden("destroy-plaintext");
  });

  it("destroys the reachable members, and reports that another host still has data", async () => {
    const scenario = new Scenario();
    await scenario.formed();
    scenario.event("c is off", () => scenario.world.machine("c").powerOff());
    await scenario.destroy();
    scenario.event("c is on again, with its old data", () => scenario.world.machine("c").powerOn());
    await scenario.up({ remark: "a new cluster is refused while c has old data" });
    await scenario.destroy();
    await scenario.up();
    await scenario.expectGolden("destroy-in-part");
  });
});
