/**
 * The monitor on fake worlds, with real files and real receivers of notifications.
 * @module-tag slow
 */
import { appendFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { MonitorSettings } from "../../src/serve/monitor/settings.ts";
import { attempt } from "../fake/attempt.ts";
import { fakeOperator, type FakeWorld } from "../fake/fake-world.ts";
import { addDropIn, dropInPath } from "../fake/with-drop-in.ts";
import { startReceiver, type Receiver } from "./receiver.ts";
import { Simulated } from "./simulated.ts";
import { eventually, startMonitor, type Started } from "./started.ts";

let site: Simulated;
let world: FakeWorld;
let receiver: Receiver;
let monitor: Started;
const state = () => monitor.state();
const at = (name: string): string => join(site.folder, name);

async function start(notify: MonitorSettings["notify"] = {}): Promise<void> {
  await monitor?.close();
  monitor = await startMonitor(site.folder, site.open, {
    ...{ clusters: ["."], pace: { api: "100ms", standby: "200ms" }, "plan-overdue": "100ms" },
    notify: { webhooks: [receiver.url], after: "100ms", ...notify },
  });
}

beforeEach(async () => {
  site = new Simulated(mkdtempSync(join(tmpdir(), "quorate-monitor-")));
  [world, receiver] = await Promise.all([site.add("one"), startReceiver()]);
  await start();
  await eventually(state).toMatchObject({ health: "healthy", drift: { drifted: false }, duty: { role: "active" } });
});
afterEach(async () => {
  await monitor.close();
  receiver.close();
  rmSync(site.folder, { recursive: true });
  expect(site.unclosed).toBe(0);
});

describe("notifications", () => {
  test("a healthy cluster causes none, and needs one world", async () => {
    await monitor.observeMore();
    expect([receiver.accepted, site.opened]).toEqual([[], 1]);
  });

  test("an alert and the diagnosis name the file in their commands", async () => {
    for (const name of ["b", "c"]) world.machine(name).powerOff();
    const file = `-f ${at("one.yaml")}`;
    await eventually(() => state().alerts.map(({ next }) => next)).toContain(`quorate status ${file}`);
    const advice = () =>
      state()
        .diagnosis?.findings.map(({ next }) => next)
        .join();
    await eventually(advice).toContain(`quorate recover --gone b --gone c ${file}`);
  });

  test("a restart repeats none, and a recovery during the restart is reported", async () => {
    world.machine("b").powerOff();
    await eventually(() => receiver.about("member-down")).toEqual(["firing b"]);
    await start();
    await monitor.observeMore();
    expect(receiver.about("member-down")).toEqual(["firing b"]);
    await monitor.close();
    world.machine("b").powerOn();
    await attempt(world);
    await start();
    await eventually(() => receiver.about("member-down")).toEqual(["firing b", "resolved b"]);
  });

  test("the loss of all hosts is reported, although no lease can be had", async () => {
    for (const machine of world.machines) machine.powerOff();
    await start();
    await eventually(() => receiver.about("cluster-down")).toEqual(["firing"]);
    expect(state()).toMatchObject({ duty: { role: "undecided" }, quorum: { spare: -2 }, alarms: undefined });
  });

  test("one that is refused survives a restart, stops the ping, and does not hold back other channels", async () => {
    const notify = { ping: receiver.url, "ping-every": "100ms", command: ["sh", "-c", "cat >>got"] };
    await start(notify);
    await eventually(() => receiver.pings).toBeGreaterThan(0);
    receiver.status = 503;
    world.machine("b").powerOff();
    await eventually(() => readFileSync(at("got"), "utf8")).toContain('"kind":"member-down"');
    await eventually(() => monitor.lines.join()).toContain("notifications cannot be delivered");
    const { pings } = receiver;
    await monitor.observeMore();
    expect(receiver.pings).toBe(pings);
    expect(monitor.lines.join()).not.toContain("secret-path");
    await start(notify);
    receiver.status = 200;
    await eventually(() => receiver.about("member-down")).toEqual(["firing b"]);
    await eventually(() => receiver.pings).toBeGreaterThan(pings);
    expect(readFileSync(at("got"), "utf8").match(/member-down/g)).toHaveLength(1);
  });

  test("sendmail gets the recipients as arguments, and the message as input", async () => {
    writeFileSync(at("sendmail"), '#!/bin/sh\n{ echo "$@"; cat; } >>mail\n', { mode: 0o700 });
    await start({ mail: ["ops@example.org"], sendmail: "./sendmail" });
    world.machine("b").powerOff();
    await eventually(() => readFileSync(at("mail"), "utf8")).toContain(
      "-i -- ops@example.org\nTo: ops@example.org\nSubject: [warning] one: b is not healthy",
    );
  });

  test("a damaged state file is reported, and prevents none", async () => {
    await monitor.close();
    for (const name of readdirSync(at(".serve/clusters"))) writeFileSync(at(`.serve/clusters/${name}`), '{"format":1}');
    await start();
    world.machine("b").powerOff();
    await eventually(() => receiver.about("member-down")).toEqual(["firing b"]);
    expect(monitor.lines.join()).toContain("is damaged");
  });
});

describe("cluster files", () => {
  test("an edit shows as a plan with diffs but no secrets, and its age survives a restart", async () => {
    appendFileSync(at("one.yaml"), "service: { open-files: 70000, environment: { API_TOKEN: hunter2 } }\n");
    await eventually(() => receiver.about("plan-overdue")).toEqual(["firing"]);
    expect(JSON.stringify(state().drift)).toContain("+LimitNOFILE=70000");
    expect(JSON.stringify(state())).not.toContain("hunter2");
    const since = state().drift?.pendingSince;
    await start();
    await eventually(() => state().drift).toMatchObject({ overdue: true, pendingSince: since });
  });

  test("a drop-in that overrides the file is a difference, which is named without its secrets", async () => {
    const proxy = "Environment=HTTPS_PROXY=http://ops:hunter2@proxy.invalid";
    addDropIn(world.machine("b"), proxy, "Restart=no");
    await start();
    await eventually(() => state().drift?.drifted).toBe(true);
    expect(JSON.stringify(state().drift)).toContain(`${dropInPath} on the host of b overrides the cluster file`);
    expect(JSON.stringify([state(), monitor.lines])).not.toContain("hunter2");
  });

  test("an edit between showing and performing a plan refuses it", async () => {
    const text = readFileSync(at("one.yaml"), "utf8");
    writeFileSync(at("one.yaml"), `${text}service: { open-files: 70000 }\n`);
    const { digest } = await monitor.prepare("one", "apply");
    writeFileSync(at("one.yaml"), `${text}service: { open-files: 80000 }\n`);
    await expect(monitor.perform("one", "apply", digest, "ann")).rejects.toMatchObject({ code: "E_CHANGED" });
  });

  test("with a broken one, the cluster is still observed, but nothing is run", async () => {
    writeFileSync(at("one.yaml"), "name: [");
    await expect(monitor.prepare("one", "apply")).rejects.toMatchObject({ code: "E_SPEC" });
    world.machine("b").powerOff();
    await eventually(() => [receiver.about("file-invalid"), state().health]).toEqual([["firing"], "degraded"]);
  });

  test.each([
    ["has a mistake", "name: one\nmembers: ["],
    ["no longer looks like one", ""],
  ])("after a restart with one that %s, the last valid one is observed and alerts", async (_, text) => {
    await monitor.close();
    writeFileSync(at("one.yaml"), text);
    await start();
    for (const name of ["a", "b"]) world.machine(name).powerOff();
    await eventually(() => [receiver.about("file-invalid"), receiver.about("cluster-down")]).toEqual([
      ["firing"],
      ["firing"],
    ]);
    expect(monitor.lines.join()).toContain("its last valid version is observed");
    await expect(monitor.prepare("one", "apply")).rejects.toMatchObject({ code: "E_SPEC" });
  });

  test.each([false, true])(
    "a mistyped name leaves the cluster observed, and shows no plan; restart: %s",
    async (restarts) => {
      const text = readFileSync(at("one.yaml"), "utf8");
      mkdirSync(at(".quorate/one"), { recursive: true });
      writeFileSync(at(".quorate/one/formed.json"), "{}");
      if (restarts) await monitor.close();
      writeFileSync(at("one.yaml"), text.replace("name: one", "name: onr"));
      if (restarts) await start();
      await eventually(() => state().fileProblems[0]?.next).toContain("name: one");
      expect(state().drift).toBeUndefined();
      world.machine("b").powerOff();
      await eventually(() => [receiver.about("file-invalid"), state().health]).toEqual([["firing"], "degraded"]);
      writeFileSync(at("one.yaml"), text);
      await eventually(() => state().fileProblems).toEqual([]);
    },
  );

  test("an invalid one has no plan, not an empty one", async () => {
    const text = readFileSync(at("one.yaml"), "utf8");
    writeFileSync(at("one.yaml"), "name: [");
    await eventually(() => state().fileProblems.length).toBeGreaterThan(0);
    expect(state().drift).toBeUndefined();
    writeFileSync(at("one.yaml"), text);
    await eventually(() => state().drift?.plan.summary).toContain("Nothing to do");
  });

  test("come and go in a folder, where other YAML files are ignored and equal names get different IDs", async () => {
    writeFileSync(at("serve.yaml"), "clusters: [.]\n");
    await site.add("one", "other.yml");
    await eventually(() => monitor.list().map(({ id }) => id)).toEqual(["one", expect.stringMatching(/^one-\w{8}$/)]);
    rmSync(at("one.yaml"));
    await eventually(() => monitor.list().map(({ file }) => file)).toEqual([at("other.yml")]);
    expect(monitor.changes).toContainEqual({ type: "removed", id: "one" });
  });
});

describe("the verdict", () => {
  test("names stopped members as the cause, in the state and in the alert, and counts the survivor", async () => {
    for (const name of ["a", "b"]) world.machine(name).supervisor.stop();
    const summary = "no quorum: 1 of 3 voters answers, 2 are needed";
    await eventually(state).toMatchObject({
      health: "down",
      verdict: { summary, next: `run \`quorate up -f ${at("one.yaml")}\`` },
      quorum: { answering: 1, live: 0 },
      alerts: expect.arrayContaining([
        expect.objectContaining({ message: `${summary}; etcd does not run on a and b` }),
      ]),
    });
    await eventually(() => state().advice?.find(({ id }) => id === "member-down")?.why).toBe(summary);
  });
});

describe("runs", () => {
  test("those of another operator are read from the hosts", async () => {
    const { report } = await attempt(world, { goal: "restarted", only: ["b"], operator: fakeOperator("theirs") });
    await eventually(() => state().runs[0]).toMatchObject({ run: report?.run, outcome: "done" });
    expect(await monitor.runs("one", report?.run)).toMatchObject([{ command: "quorate up" }]);
  });

  test("one that was killed is unfinished, not running", async () => {
    await attempt(world, { goal: "restarted", only: ["b"], atBoundary: (_, session) => session.kill() });
    await eventually(() => state().runs[0]?.outcome).toBe("unfinished");
  });

  test("a plan without steps starts none", async () => {
    const { digest } = await monitor.prepare("one", "defragment");
    await expect(monitor.perform("one", "defragment", digest, "ann")).rejects.toThrow("Nothing to do");
  });

  test("a path is not the name of one", async () => {
    expect(await monitor.run("one", "../../formed")).toBeUndefined();
  });
});

test("the page's commands keep the keys that serve was given, if they take them", async () => {
  await monitor.close();
  const keyWords = ["--identity", "my key", "--sudo-password-file", "sudo.txt"];
  monitor = await startMonitor(site.folder, site.open, { clusters: ["."] }, keyWords);
  expect(state().flagsOf).toEqual({
    backup: expect.stringMatching(/^ -f \S+ --identity 'my key'$/),
    restore: expect.stringMatching(/^ -f \S+ --identity 'my key' --sudo-password-file sudo.txt$/),
  });
});
