/** The evidence of trials, kept in the project, so that every judge meets real etcd's evidence in a unit test. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliCompressSync, brotliDecompressSync } from "node:zlib";
import { project } from "../../lab/folders.ts";
import { bundlePath, type Outcome } from "./outcomes.ts";
import type { Truth } from "./trial.ts";
import { withoutMachine } from "./without-machine.ts";

export const recordedFolder = join(project, "test", "doctor", "recorded");

export interface Recording {
  readonly trial: string;
  readonly version: string;
  readonly truth: Truth;
  /** The text of a bundle for each kind of access. The first is the one that counts. */
  readonly bundles: Readonly<Record<string, string>>;
}

const ending = ".json.br";

export const nameOf = ({ trial }: Pick<Recording, "trial">): string => trial.toLowerCase().replaceAll(/\W+/g, "-");

export const recordings = (): Recording[] =>
  readdirSync(recordedFolder)
    .filter((name) => name.endsWith(ending))
    .map((name) => JSON.parse(brotliDecompressSync(readFileSync(join(recordedFolder, name))).toString()) as Recording);

/** It replaces the trial's recording, whichever version of etcd that had. */
export function record({ trial, version, truth, looks }: Outcome): void {
  const bundles = looks.map(({ name }) => [
    name,
    withoutMachine(readFileSync(bundlePath(trial, version, name), "utf8")),
  ]);
  const recording: Recording = { trial, version, truth, bundles: Object.fromEntries(bundles) };
  mkdirSync(recordedFolder, { recursive: true });
  writeFileSync(join(recordedFolder, `${nameOf(recording)}${ending}`), brotliCompressSync(JSON.stringify(recording)));
}
