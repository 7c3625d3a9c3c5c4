/** The workload as one file of plain JavaScript, which Node can run in any network namespace. */
import { createHash, randomUUID } from "node:crypto";
import { existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { rolldown } from "rolldown";
import { project } from "../lab/folders.ts";

const entry = fileURLToPath(new URL("./process.ts", import.meta.url));
let program: Promise<string> | undefined;

/** @returns its path. It is bundled once per test process, and kept in the cache under the digest of its text. */
export function workloadProgram(): Promise<string> {
  program ??= bundle();
  return program;
}

async function bundle(): Promise<string> {
  const build = await rolldown({ input: entry, platform: "node", external: [/^node:/] });
  const { output } = await build.generate({ format: "esm", codeSplitting: false });
  await build.close();
  const folder = join(project, ".cache", "workload");
  const path = join(folder, `${createHash("sha256").update(output[0].code).digest("hex")}.mjs`);
  if (existsSync(path)) return path;
  mkdirSync(folder, { recursive: true });
  const fresh = `${path}.${randomUUID()}`;
  writeFileSync(fresh, output[0].code);
  renameSync(fresh, path);
  return path;
}
