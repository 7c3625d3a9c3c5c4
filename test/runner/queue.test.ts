import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { jobsOf, type Job } from "./jobs.ts";
import { fits, Queue } from "./queue.ts";
import { runInTurn } from "./schedule.ts";

function freshFolder() {
  const folder = mkdtempSync(join(tmpdir(), "quorate-queue-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test.each([
  [0.5, [0.5, 0.5, 0.5], true],
  [2 / 3, [2 / 3, 2 / 3], true],
  [1, [1, 0.5], false],
  [2, [0.5], false],
  [0.5, [2], false],
  [3, [], true],
])("on two cores, a job of %d behind %j starts: %s", (weight, ahead, starts) => {
  expect(fits(weight, ahead, 2)).toBe(starts);
});

test("a job that runs alone waits for those ahead, and no light job overtakes it", async () => {
  const folder = freshFolder();
  const events: string[] = [];
  const turn = async (name: string, weight: number) => {
    const release = await new Queue(folder, 2).enter(name, weight);
    events.push(`${name} begins`);
    await new Promise(setImmediate);
    events.push(`${name} ends`);
    release();
  };
  await Promise.all([turn("a", 1), turn("b", 1), turn("alone", Infinity), turn("light", 0.5)]);
  expect(events.join(", ")).toBe(
    "a begins, b begins, a ends, b ends, alone begins, alone ends, light begins, light ends",
  );
});

test("a second run waits for the first, until that is killed", async () => {
  const folder = freshFolder();
  const program = `import { Queue } from ${JSON.stringify(join(import.meta.dirname, "queue.ts"))};
    await new Queue(process.argv[1], 2).enter("first", Infinity);
    console.log("in");
    process.stdin.resume();`;
  const first = spawn(process.execPath, ["--input-type=module", "-e", program, folder]);
  onTestFinished(() => void first.kill("SIGKILL"));
  await once(first.stdout, "data");

  let waitedFor: unknown;
  await new Queue(folder, 2).enter("second", 0.5, (others) => {
    waitedFor = others;
    first.kill("SIGKILL");
  });
  expect(waitedFor).toMatchObject([{ name: "first", pid: first.pid }]);
});

test.each([
  [60, ["short"], ["longest", "long"]],
  [100, ["long", "short"], ["longest"]],
  [10, ["short"], ["longest", "long"]],
])("with %d s left, a run starts the jobs that end in time, or else the shortest", async (seconds, started, rest) => {
  const job = (name: string, expectedSeconds: number): Job => {
    return { kind: "check", script: name, name, weight: 1, expectedSeconds };
  };
  const ran: string[] = [];
  const left = await runInTurn([job("longest", 900), job("long", 61), job("short", 60)], {
    queue: new Queue(freshFolder(), 2),
    controlPlanes: new Queue(freshFolder(), 1),
    secondsLeft: () => seconds,
    run: async ({ name }) => void ran.push(name),
    say: () => {},
  });
  expect([ran, left.map(({ name }) => name)]).toEqual([started, rest]);
});

test("a control plane never runs beside another one, and holds up no other job while it waits", async () => {
  const [first, second, other] = ["journey-pods", "journey-kubeadm", "tutorial"].map(
    (name) => `test/lab/${name}.lab.test.ts`,
  );
  const events: string[] = [];
  const otherBegins = Promise.withResolvers<void>();
  await runInTurn(jobsOf([first!, second!, other!], [], {}), {
    queue: new Queue(freshFolder(), 8),
    controlPlanes: new Queue(freshFolder(), 1),
    secondsLeft: () => Infinity,
    async run({ name }) {
      if (name === other) return otherBegins.resolve();
      events.push(`${name} begins`);
      await otherBegins.promise;
      events.push(`${name} ends`);
    },
    say: () => {},
  });
  expect(events).toEqual([`${first} begins`, `${first} ends`, `${second} begins`, `${second} ends`]);
});
