/** The trial of the renames comes before the cluster's lock. */
import { execFile } from "node:child_process";
import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { tryExchange } from "../../src/adapters/host/commands/restore-commands.ts";
import { localTrial, me } from "./local-trial.ts";

test("trials of several runs at once all work, and leave nothing", async () => {
  const trial = await localTrial();
  onTestFinished(() => trial.remove());
  const parent = join(trial.folder, "lib");
  const path = join(parent, "etcd");
  await mkdir(join(path, "member"), { recursive: true, mode: 0o700 });
  const { script } = tryExchange({ do: "try-exchange", path, scratch: `${path}.aside-scratch`, ...me });
  await Promise.all(Array.from({ length: 6 }, () => promisify(execFile)("sh", ["-c", `user_id=$(id -u)\n${script}`])));
  expect(await readdir(parent, { recursive: true })).toEqual(["etcd", "etcd/member"]);
});
