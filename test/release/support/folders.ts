/** Temporary folders for a test, removed after it. */
import { chmod, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { thisArch } from "../../../src/adapters/release/arch.ts";
import { binariesOf } from "./tarball.ts";
import { tinyBinary } from "./tiny-elf.ts";

export async function freshFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "quorate-release-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

/** Creates a folder with tiny binaries of this version. */
export async function putBinaries(folder: string, version: string, arch = thisArch()): Promise<string> {
  await mkdir(folder, { recursive: true });
  for (const name of binariesOf(version)) {
    await writeFile(join(folder, name), tinyBinary(name, version, arch));
    await chmod(join(folder, name), 0o755);
  }
  return folder;
}

/** Writes a shell script as a program into a folder that a test can put first on PATH. */
export async function putProgram(folder: string, name: string, script: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, name), `#!/bin/sh\n${script}\n`);
  await chmod(join(folder, name), 0o755);
}
