/** The scripts of a plain process for drills and trials, on this machine. */
import { writeFile } from "node:fs/promises";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Host } from "../../src/adapters/host/host.js";
import { localTrial, me, type LocalTrial } from "./local-trial.js";

let trial: LocalTrial;
let host: Host;
beforeEach(async () => {
  trial = await localTrial();
  host = trial.open();
  await host.act([{ do: "make-directory", path: trial.state, mode: "0700", ...me }]);
});
afterEach(async () => {
  await host.act([{ do: "stop", unit: "etcd", graceSeconds: 1 }]);
  await trial.remove();
});

it("kills a member and starts a new process", async () => {
  await writeFile(trial.unitPath, "#!/bin/sh\nexec sleep 600\n", { mode: 0o755 });
  await host.act([{ do: "start", unit: "etcd" }]);
  const before = (await trial.observe(host)).service;
  await host.act([{ do: "kill", unit: "etcd", downSeconds: 1 }]);
  const after = (await trial.observe(host)).service;
  expect([before.state, after.state]).toEqual(["running", "running"]);
  expect(after.pid).not.toBe(before.pid);
});

it.each([
  ["nothing when it becomes ready", "echo ready to serve client requests; exec sleep 600", undefined],
  ["its log when it ends", "echo no such flag; exit 2", "no such flag"],
])("answers the trial of a run script with %s", async (_, text, expected) => {
  const answers: (string | undefined)[] = [];
  await host.act([{ do: "try-unit", unit: "trial", text, path: trial.state, answer: (log) => answers.push(log) }]);
  expect(answers).toEqual([expected]);
});
