/** The evidence of repaired cases is kept in the project, so that the unit tier can judge it again. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, brotliDecompressSync } from "node:zlib";
import type { Result } from "../cases/kind.ts";
import { withoutMachine } from "../doctor/trials/without-machine.ts";
import { labFolder, project } from "../lab/folders.ts";
import type { RepairCase } from "./case.ts";
import { bundleName } from "./operator.ts";

export interface Recording {
  readonly case: RepairCase;
  /** This is the text of the bundle of doctor's last examination before the repair. */
  readonly bundle: string;
}

const directory = join(project, "test", "repairs", "recorded");

export const readRecordings = (): Recording[] =>
  readdirSync(directory).map(
    (name) => JSON.parse(brotliDecompressSync(readFileSync(join(directory, name))).toString()) as Recording,
  );

/** It replaces earlier recordings of the same cases. @returns how many it has stored */
export function recordRepaired(results: readonly Result<RepairCase>[]): number {
  const repaired = results.filter(
    (one) => one.labels?.includes("repaired") && existsSync(join(one.directory, bundleName)),
  );
  mkdirSync(directory, { recursive: true });
  for (const result of repaired) {
    const text = readFileSync(join(result.directory, bundleName), "utf8").replaceAll(labFolder, "/lab");
    const recording: Recording = { case: result.case, bundle: withoutMachine(text) };
    const name = result.case.id.toLowerCase().replaceAll(/\W+/g, "-");
    writeFileSync(join(directory, `${name}.json.br`), brotliCompressSync(JSON.stringify(recording)));
  }
  return repaired.length;
}
