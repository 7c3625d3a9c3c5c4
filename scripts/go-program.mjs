/** Builds programs that tests need from their Go modules. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";

/**
 * @param source PACKAGE@VERSION, as `go install` takes it
 * @param program its path, which ends with the name that Go gives it
 * @returns why the program cannot be had, or nothing if it is there
 */
export function buildGoProgram(source, program, timeoutMs = 3_600_000) {
  if (existsSync(program)) return undefined;
  if (spawnSync("go", ["version"]).status !== 0) return "Go is not installed";
  mkdirSync(dirname(program), { recursive: true });
  const building = mkdtempSync(join(dirname(program), "building-"));
  const { status } = spawnSync("nice", ["go", "install", source], {
    env: { ...process.env, GOBIN: building, CGO_ENABLED: "0" },
    stdio: "inherit",
    timeout: timeoutMs,
  });
  if (status === 0) renameSync(join(building, basename(program)), program);
  rmSync(building, { recursive: true, force: true });
  return status === 0 ? undefined : "`go install` failed or timed out";
}
