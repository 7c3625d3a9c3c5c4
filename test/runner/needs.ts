/** Downloads, installs and builds what test files need. That happens before any of them enters its namespace. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { labLacks } from "../../scripts/lab-needs.mjs";
import { installClients } from "../../scripts/test-clients.mjs";
import { lifeEtcdLacks, otherEtcdLacks, testEtcdLacks } from "../../scripts/test-etcd.mjs";
import { installOldEtcd } from "../../scripts/test-old-etcd.mjs";
import { buildS3Server } from "../../scripts/test-s3.mjs";
import prepareLabs from "../lab/before-all.ts";
import { project } from "../lab/folders.ts";
import { newestVersions } from "../support/etcd-binaries.ts";
import { tierOf } from "./files.ts";
import { provideProgram } from "./provide-program.ts";

/** @returns why it cannot be had, or nothing when it is there */
type Provide = () => Promise<string | undefined> | string | undefined;

const orReason =
  (work: () => Promise<unknown>): Provide =>
  () =>
    work().then(
      () => undefined,
      (error: unknown) => String(error),
    );

/** A test file asks for one of these by a call with this name, in its own text. */
const byCall: Readonly<Record<string, Provide>> = {
  needClients: installClients,
  needNewestEtcd: () => otherEtcdLacks(newestVersions),
  needOldEtcd: installOldEtcd,
  startS3Server: () => buildS3Server(),
  buildLastRelease: orReason(async () => (await import("../releases/releases.ts")).buildLastRelease()),
  needNewestNpm: orReason(async () => (await import("../package/npms.ts")).needNewestNpm()),
  needOlderNpm: orReason(async () => (await import("../package/npms.ts")).needOlderNpm()),
  needActionlint: orReason(async () => (await import("../package/actionlint.ts")).needActionlint()),
  builtExecutable: orReason(async () => (await import("../../scripts/executable.mjs")).partsOfExecutable()),
  needPorcupine: orReason(async () => (await import("../drill/porcupine.ts")).needPorcupine()),
  needTerraform: orReason(async () => (await import("../recipes/terraform.ts")).needTerraform()),
  needFlanneld: orReason(async () => (await import("../layouts/programs.ts")).needFlanneld()),
};

const byTier: Readonly<Record<string, Provide>> = {
  "one etcd": lifeEtcdLacks,
  etcd: testEtcdLacks,
  lab: labLacks,
  "root file system": orReason(prepareLabs),
};

/** @returns the names of its needs; a program of the distribution is `program NAME` */
export function needsOf(file: string): string[] {
  const text = readFileSync(join(project, file), "utf8");
  const lab = ["lab", "root file system", "etcd"];
  const ofTier = { unit: [], slow: [], smoke: ["one etcd"], e2e: ["etcd"], lab }[tierOf(file)];
  const calls = Object.keys(byCall).filter((name) => text.includes(`${name}()`));
  const programs = [...text.matchAll(/\bneedProgram\("([\w-]+)"\)/g)].map(([, name]) => `program ${name}`);
  return [...new Set([...ofTier, ...calls, ...programs])];
}

export interface Lack {
  readonly need: string;
  readonly why: string;
}

async function provideNeed(need: string): Promise<string | undefined> {
  const provide = byTier[need] ?? byCall[need];
  return provide === undefined ? provideProgram(need.replace("program ", "")) : await provide();
}

/** Provides each need once. @returns the files that cannot run, each with its first lack */
export async function provideFor(
  files: readonly string[],
  provide: (need: string) => Promise<string | undefined> = provideNeed,
): Promise<Map<string, Lack>> {
  const reasons = new Map<string, string | undefined>();
  const lacks = new Map<string, Lack>();
  for (const file of files) {
    for (const need of needsOf(file)) {
      if (!reasons.has(need)) reasons.set(need, await provide(need));
      const why = reasons.get(need);
      if (why === undefined) continue;
      lacks.set(file, { need, why });
      break;
    }
  }
  return lacks;
}
