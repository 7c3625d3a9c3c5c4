/**
 * Failures that are real, and what the monitor does about them.
 * @module-tag mocks
 * @module-tag slow
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { readReplacements } from "../../src/adapters/records/healing.ts";
import { Healer } from "../../src/serve/monitor/heal/healer.ts";
import { readMemory } from "../../src/serve/monitor/memory.ts";
import { metricsText } from "../../src/serve/monitor/metrics/text.ts";
import { digestOf } from "../../src/base/files/digest.ts";
import { replaceCommand } from "../fake/with-drop-in.ts";
import { fileWith, graceMs, Site } from "./site.ts";

let site: Site;
afterEach(async () => {
  await site.close();
  expect([site.openWorlds, site.world.etcd.amnesia]).toEqual([0, []]);
});

async function start(text?: string): Promise<void> {
  site = await Site.create(text);
  await site.serve();
  await site.pass(graceMs);
}
const machine = (name: string) => site.world.machine(name);
const ended = () => site.until(() => site.state.incidents?.[0]?.ended !== undefined);
const edit = (text: string): void => writeFileSync(join(site.folder, "cluster.yaml"), text);

async function expectNoChange(): Promise<void> {
  await site.pass(2 * graceMs);
  expect(await site.changes()).toEqual([]);
}

describe("lost data", () => {
  test("is rebuilt at the end of the grace period, and the incident tells why", async () => {
    await start();
    machine("b").loseData();
    const lostAt = Date.now();
    await site.decided("done rebuild");
    await ended();
    expect(site.decisions).toEqual(["waiting grace", "acting rebuild", "done rebuild"]);
    expect(site.entries.find(({ kind }) => kind === "acting")!.at - lostAt).toBeGreaterThanOrEqual(graceMs);
    expect(await site.changes()).toEqual([
      "quorate doctor --fix (serve: healing: rebuild b: the data of b is missing)",
    ]);
    await site.until(() => site.state.alerts.length === 0);
    expect(site.state).toMatchObject({ health: "healthy", healing: { actionsToday: 1 } });
    expect(site.state.incidents).toMatchObject([{ member: "b", cause: { id: "data-missing" }, left: undefined }]);
    expect(site.listed).toEqual(["a", "b", "c"]);
    expect(metricsText([site.state])).toContain('decisions_total{cluster="one",kind="done",reason="rebuild"} 1');
  });

  test("is rebuilt although a drop-in overrides the file", async () => {
    await start();
    replaceCommand(machine("b"), (command) => `${command} --log-level=debug`);
    machine("b").loseData();
    await ended();
    expect(site.decisions).toEqual(["waiting grace", "acting rebuild", "done rebuild"]);
  });

  test("with healing off is an incident that is left to a person", async () => {
    await start(fileWith("mode: off"));
    machine("b").loseData();
    await expectNoChange();
    expect(site.decisions).toEqual([]);
    expect(site.state.incidents?.[0]?.left).toContain("quorate recover");
  });

  test("is only reported in the mode observe, in the journal too", async () => {
    await start(fileWith("mode: observe"));
    machine("b").loseData();
    await site.decided("would-act rebuild");
    await expectNoChange();
    const journal = await site.world.operator.ledger.read(site.entries.at(-1)!.run!);
    expect(journal).toContain("healing would act: rebuild b: the data of b is missing");
  });

  test("each decision is a notification, and the last one ends them", async () => {
    site = await Site.create();
    // What cannot be delivered stays in the outbox.
    await site.serve(".serve", { notify: { command: [join(site.folder, "absent")] } });
    machine("b").loseData();
    await site.decided("done rebuild");
    await ended();
    await site.pass(graceMs);
    await site.stop();
    const { outbox } = readMemory(join(site.folder, ".serve/clusters", `${digestOf(site.world.spec.file)}.json`))!;
    const sent = outbox.map(({ notification }) => notification).filter(({ kind }) => kind === "healing");
    expect(sent.map(({ status, message }) => `${status} ${message}`)).toEqual([
      "firing healing waits: b may return within 40s",
      "firing healing acts: rebuild b: the data of b is missing",
      "firing healing is done: rebuild b",
      "resolved healing is done: rebuild b",
    ]);
  });

  test("on a disk that is not mounted is left to a person", async () => {
    site = await Site.create();
    const { files, member } = machine("b");
    const marker = `${member.paths.state}/member.json`;
    files.write(marker, files.text(marker)!.replace('"mount":"/"', '"mount":"/var/lib/etcd"'), files.stat(marker)!);
    await site.serve();
    machine("b").unmountData();
    await site.decided("not-acting refused");
    await expectNoChange();
    expect(site.state.incidents?.[0]?.left).toContain("mount it");
  });

  test("waits for a backup that is proven", async () => {
    site = await Site.create();
    site.hasBackup = false;
    await site.serve();
    machine("b").loseData();
    await site.decided("not-acting no-backup");
    await expectNoChange();
    site.hasBackup = true;
    await site.decided("done rebuild");
  });

  test("is not rebuilt with a version that nobody has applied", async () => {
    await start();
    edit(fileWith().replace("3.5.30", "3.5.29"));
    machine("b").loseData();
    await site.decided("not-acting file-differs");
    await expectNoChange();
  });

  test("gets a whole grace period after a pause", async () => {
    await start();
    await site.during(site.monitor.pause!("one", "me"));
    machine("b").loseData();
    await site.decided("waiting paused");
    await expectNoChange();
    const resumedAt = Date.now();
    await site.during(site.monitor.resume!("one", "me"));
    await site.decided("acting rebuild");
    expect(site.entries.find(({ kind }) => kind === "acting")!.at - resumedAt).toBeGreaterThanOrEqual(graceMs);
  });

  test("again after its repair is left to a person, also after a restart; pause and limit hold", async () => {
    await start(fileWith("mode: on, pause: 5m, per-day: 2"));
    for (const [index, name] of ["b", "c"].entries()) {
      machine(name).loseData();
      await site.decided("done rebuild", index + 1);
      await ended();
    }
    expect(site.decisions).toContain("waiting pause");
    await site.stop();
    await site.serve();
    machine("b").loseData();
    await site.decided("not-acting again");
    // A turn within the run adds "waiting locked", and the speed of the disk would decide whether there is one.
    const turns = vi.spyOn(Healer.prototype, "turn").mockResolvedValue();
    onTestFinished(() => turns.mockRestore());
    const { digest } = await site.during(site.monitor.prepare("one", "fix"));
    await site.during(site.monitor.perform("one", "fix", digest, "me"));
    await ended();
    expect(site.decisions.slice(-2)).toEqual(["acting run", "done run"]);
    turns.mockRestore();
    machine("a").loseData();
    await site.decided("not-acting limit");
  });
});

describe("a dead host", () => {
  test("is replaced, and stopped when it returns; the file stays", async () => {
    await start();
    machine("b").powerOff();
    await site.decided("done replace");
    await ended();
    expect(site.listed).toEqual(["a", "c", "d"]);
    expect(site.state).toMatchObject({ health: "healthy", drift: { plan: { problems: [{ code: "E_REPLACED" }] } } });
    expect(site.state.incidents?.[0]?.left).toBe(
      "remove b from the file, and move d from `heal.spares` to `members`; give clients the new endpoint http://10.64.3.10:2379",
    );
    expect(site.entries.find(({ kind }) => kind === "done")?.reason.text).toContain("http://10.64.3.10:2379");
    expect(site.state.healing?.spares).toMatchObject([
      { name: "e", usable: true },
      { name: "d", replaces: "b" },
    ]);
    machine("b").powerOn();
    await site.decided("done retire");
    expect(machine("b").supervisor.process).toBeUndefined();
    expect(machine("b").files.text(machine("b").member.paths.unit)).toBeUndefined();
    expect(machine("b").files.names("/var/lib").join()).toContain("etcd.removed-");
  });

  test("is replaced although an exported client has only that endpoint, and an alert names the client", async () => {
    await start();
    const { ledger } = site.world.operator;
    const user = { name: "flannel", role: "flannel", prefix: "/network/", needsPassword: false };
    const exportWith = (...names: string[]): Promise<void> => {
      const endpoints = names.map((name) => machine(name).member.client.url);
      return ledger.recordExports([{ client: "flannel", given: { endpoints, user, cas: [] } }]);
    };
    const alerts = () => site.state.alerts.filter(({ subject }) => subject === "flannel");
    await exportWith("b");
    await site.until(() => alerts()[0]?.kind === "client-outdated");
    machine("b").powerOff();
    await site.decided("done replace");
    await site.until(() => alerts()[0]?.kind === "client-cut-off");
    expect(alerts()[0]?.message).toMatch(/^flannel has no endpoint left.*quorate export flannel/);
    await exportWith("a", "c", "d");
    await site.until(() => alerts().length === 0);
  });

  test("gets the next spare when the first is not usable", async () => {
    await start();
    machine("d").freeBytes = 1;
    machine("b").powerOff();
    await site.decided("done replace");
    expect(site.listed).toEqual(["a", "c", "e"]);
    expect(site.state.healing?.spares[0]).toMatchObject({
      name: "d",
      usable: false,
      why: expect.stringContaining("MiB"),
    });
  });

  test("stays a member when no spare answers, which is known before", async () => {
    site = await Site.create();
    for (const name of ["d", "e"]) machine(name).powerOff();
    await site.serve();
    await site.until(() => site.state.alerts.filter(({ kind }) => kind === "spare-unusable").length === 2);
    machine("b").powerOff();
    await site.decided("not-acting no-spare");
    await expectNoChange();
  });

  test("is not replaced by a plan that would apply an edit of the file too", async () => {
    await start();
    edit(`${fileWith()}service: { open-files: 70000 }\n`);
    machine("b").powerOff();
    await site.decided("not-acting file-differs");
    await expectNoChange();
  });

  test("is left to a person when a second one dies", async () => {
    await start();
    for (const name of ["b", "c"]) machine(name).powerOff();
    await site.decided("not-acting no-quorum");
    await expectNoChange();
  });

  test("whose spare cannot start etcd leaves no learner behind", async () => {
    await start();
    machine("d").supervisor.sabotage = ["exec format error"];
    machine("b").powerOff();
    await site.decided("done remove-learner");
    await site.decided("not-acting repair-failed");
    expect(site.listed).toEqual(["a", "c"]);
    expect(readReplacements(site.world.spec.stateDir)).toEqual([]);
    await site.pass(graceMs);
    expect(site.state.healing?.spares[0]).toMatchObject({ name: "d", usable: false });
  });
});

describe("a database near its quota", () => {
  const fill = (inUse: number): void => {
    for (const one of site.world.machines) Object.assign(one, { dbSize: 1.8e9, dbSizeInUse: inUse });
  };

  test("is defragmented when free pages fill it", async () => {
    await start();
    fill(1e8);
    await site.decided("done shrink");
    expect(["a", "b", "c"].map((name) => machine(name).dbSize)).toEqual([1e8, 1e8, 1e8]);
  });

  test("is left to a person when its content is not known", async () => {
    await start();
    fill(1.7e9);
    await site.decided("not-acting cause");
    await expectNoChange();
  });
});
