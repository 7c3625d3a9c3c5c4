/**
 * Every `.sh` file of the product is POSIX sh that ShellCheck accepts.
 * @module-tag slow
 */
import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { needProgram } from "../support/programs.ts";

const source = fileURLToPath(new URL("../../src/", import.meta.url));

it("finds nothing in the scripts", () => {
  const files = readdirSync(source, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".sh"));
  expect(files).toContain("adapters/host/scripts/lib/enter-folder.sh");
  const options = ["--norc", "--shell=sh", "--external-sources", "--source-path=SCRIPTDIR", "--format=gcc"];
  const checked = spawnSync(needProgram("shellcheck"), [...options, ...files], { cwd: source, encoding: "utf8" });
  expect(checked).toMatchObject({ stdout: "", stderr: "", status: 0 });
}, 120_000);
