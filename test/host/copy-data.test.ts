/** The real scripts that copy a member's files to another directory, and the observation of both places. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { commandsFor } from "../../src/adapters/host/commands/commands.ts";
import type { Host } from "../../src/adapters/host/host.ts";
import { renderRunScript } from "../../src/adapters/host/places/process/run-script.ts";
import { heldUnit, moveRecordIn, releasedUnit, type MoveRecord } from "../../src/engine/observe/held-unit.ts";
import { localTrial, type LocalTrial } from "./local-trial.ts";

let trial: LocalTrial;
let host: Host;
let from: string;
let to: string;

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode: 0o600 });
}

beforeEach(async () => {
  trial = await localTrial();
  host = trial.open();
  from = join(trial.folder, "old disk/member/snap");
  to = join(trial.folder, "new disk/member/snap");
  write(join(from, "db"), "keys");
  write(join(from, "1.snap"), "state");
});
afterEach(() => trial.remove());

const stage = (): Promise<void> => host.act([{ do: "stage-copy", path: from, to }]);
const publish = (): Promise<void> => host.act([{ do: "publish-copy", path: to }]);

it("a copy gets its names only when it is published, and replaces what an interrupted one has left", async () => {
  write(join(to, ".quorate/db"), "ke");
  write(join(to, ".quorate/0.snap"), "older");
  await stage();
  expect(readdirSync(to)).toEqual([".quorate"]);
  await publish();
  expect(readdirSync(to)).toEqual(["1.snap", "db"]);
  expect([readFileSync(join(to, "db"), "utf8"), statSync(join(to, "db")).mode & 0o777]).toEqual(["keys", 0o600]);
  expect(readdirSync(from)).toEqual(["1.snap", "db"]);
});

it("publishing goes on after an interruption, and can be repeated", async () => {
  await stage();
  renameSync(join(to, ".quorate/db"), join(to, "db"));
  await publish();
  await publish();
  expect(readdirSync(to)).toEqual(["1.snap", "db"]);
});

it("publishing fails where the copy is missing, as on a disk that is not mounted", async () => {
  await expect(publish()).rejects.toMatchObject({
    details: { found: expect.stringContaining("is its disk mounted?") },
  });
});

it("a target with files is left as it is", async () => {
  write(join(to, "db"), "other keys");
  await expect(stage()).rejects.toMatchObject({ code: "E_HOST_IN_THE_WAY" });
  await host.act([{ do: "discard-copy", path: to }]);
  expect([readdirSync(to), readFileSync(join(to, "db"), "utf8")]).toEqual([["db"], "other keys"]);
});

it("a discarded copy leaves the new directory empty", async () => {
  await stage();
  await host.act([{ do: "discard-copy", path: to }]);
  expect(readdirSync(join(trial.folder, "new disk"))).toEqual([]);
});

it("a copy of the right size with other bytes fails", () => {
  const [command] = commandsFor([{ do: "stage-copy", path: from, to }]);
  const badDisk = `cp() { command cp "$@" && printf KEYS >/proc/self/fd/9/db; }`;
  const ended = spawnSync("sh", ["-c", `user_id=$(id -u)\n${badDisk}\n${command?.script}`], { encoding: "utf8" });
  expect([ended.status, ended.stderr]).toEqual([1, `the copy in ${to} differs from ${from}\n`]);
});

it("the observation has the names and the size, and equal digests only for equal files", async () => {
  const missing = join(trial.folder, "missing");
  const contents = async () =>
    (await trial.observe(host, { contents: { paths: [from, missing, to], withDigests: true } })).contents ?? {};
  await stage();
  await publish();
  const equal = await contents();
  expect(equal).toEqual({
    [from]: { names: ["1.snap", "db"], bytes: 9, digest: expect.stringMatching(/^[0-9a-f]{64}$/) },
    [to]: equal[from],
  });
  write(join(to, "db"), "KEYS");
  expect((await contents())[to]?.digest).not.toBe(equal[from]?.digest);
});

it("a held run script starts nothing, and has its record until it is released", () => {
  const started = join(trial.folder, "started");
  const launch = { environment: {}, environmentFile: undefined, workingDirectory: trial.folder };
  const script = renderRunScript({ ...launch, execStart: ["touch", started] });
  const record: MoveRecord = { phase: "copying", from: { data: "/a $& b" }, to: { data: "/c" }, kept: [] };
  const held = heldUnit(script, record);
  spawnSync("sh", ["-c", held]);
  expect([existsSync(started), moveRecordIn(held), releasedUnit(held)]).toEqual([false, record, script]);
  spawnSync("sh", ["-c", script]);
  expect(existsSync(started)).toBe(true);
});
