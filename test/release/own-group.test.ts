/** A terminal sends Ctrl-C to every process in the foreground process group. */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { until } from "../support/until.ts";

const program = fileURLToPath(new URL("support/tool-process.ts", import.meta.url));

describe("Ctrl-C while an external program runs", () => {
  let folder: string;
  let child: ChildProcess;
  let output = "";
  const has = (name: string) => (): boolean => existsSync(join(folder, name));
  const start = async (how: string): Promise<number> => {
    output = "";
    child = spawn(process.execPath, [program, folder, how], {
      detached: true,
      stdio: ["ignore", "pipe", "inherit"],
    });
    child.stdout?.on("data", (chunk: Buffer) => (output += chunk.toString()));
    await until(has("pid"));
    process.kill(-(child.pid ?? 0), "SIGINT");
    return Number(readFileSync(join(folder, "pid"), "utf8"));
  };

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "quorate-group-"));
  });
  afterEach(async () => {
    writeFileSync(join(folder, "go"), "");
    if (child.exitCode === null && child.signalCode === null) child.kill("SIGKILL");
    await rm(folder, { recursive: true, force: true });
  });

  test("does not reach the program when quorate handles the signal", async () => {
    await start("with-handler");
    await until(has("interrupted"));
    writeFileSync(join(folder, "go"), "");
    const [code] = (await once(child, "close")) as [number | null];
    expect([code, output]).toEqual([0, "went\n"]);
  });

  test("also ends the program when quorate does not handle the signal", async () => {
    const pid = await start("without-handler");
    const [, signal] = (await once(child, "close")) as [number | null, string | null];
    expect([signal, output]).toEqual(["SIGINT", ""]);
    await until(() => !existsSync(`/proc/${pid}`));
  });
});
