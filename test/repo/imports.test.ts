/**
 * `npm run lint` enforces the import rules of ARCHITECTURE.md. This test checks that every rule finds a violation.
 * @module-tag slow
 */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, it } from "vitest";

const root = fileURLToPath(new URL("../../", import.meta.url));
const cruiser = join(root, "node_modules/dependency-cruiser/bin/dependency-cruiser.mjs");

interface Summary {
  readonly violations: readonly {
    readonly from: string;
    readonly to: string;
    readonly rule: { readonly name: string };
  }[];
}

function cruise(folder: string): Promise<Summary> {
  const parameters = [
    cruiser,
    "--config",
    join(root, ".dependency-cruiser.cjs"),
    "--output-type",
    "json",
    "src",
    "test/workload",
  ];
  return new Promise((resolve, reject) => {
    execFile(process.execPath, parameters, { cwd: folder, maxBuffer: 64 * 2 ** 20 }, (error, stdout, stderr) => {
      try {
        resolve((JSON.parse(stdout) as { summary: Summary }).summary);
      } catch {
        reject(new Error(`dependency-cruiser printed no valid JSON: ${stderr}`, { cause: error }));
      }
    });
  });
}

/** The files of a small project that violates every rule. */
const violatingFiles: Readonly<Record<string, string>> = {
  "src/engine/conformance/asks-the-planner.ts": 'export * from "../plan/rule.ts";',
  "src/engine/plan/rule.ts": "export const rule = 1;",
  "src/engine/plan/by-way-of-another.ts": 'export * from "../../cluster-file/reader.ts";',
  "src/engine/steps/knows-apply.ts": 'export * from "../apply/names-a-host.ts";',
  "src/cluster-file/reader.ts": 'export { readFile } from "node:fs/promises";',
  "src/engine/observe/socket.ts": 'export { connect } from "node:net";',
  "src/engine/apply/opens-the-world.ts": 'export * from "../../world/open.ts";',
  "src/world/open.ts": "export const open = 1;",
  "src/engine/apply/names-a-host.ts": 'export * from "../../adapters/host/ssh-host.ts";',
  "src/adapters/host/ssh-host.ts": "export const ssh = 1;",
  "src/adapters/pki/open-authority.ts": "export const authority = 1;",
  "src/cli/opens-an-authority.ts": 'export * from "../adapters/pki/open-authority.ts";',
  "src/cli/asks-etcd.ts": 'export * from "../adapters/etcd/client.ts";',
  "src/adapters/etcd/client.ts": "export const client = 1;",
  "src/adapters/host/knows-etcd.ts": 'export * from "../etcd/client.ts";',
  "src/jobs/adopt/names-a-host.ts": 'export * from "../../adapters/host/ssh-host.ts";',
  "src/adapters/etcd/knows-trust.ts": 'export * from "../pki/pem.ts";',
  "src/adapters/pki/pem.ts": "export const pem = 1;",
  "src/adapters/pki/knows-hosts.ts": 'export * from "../host/ssh-host.ts";',
  "src/adapters/release/knows-hosts.ts": 'export * from "../host/ssh-host.ts";',
  "test/workload/clients/knows-hosts.ts": 'export * from "../../../src/adapters/host/ssh-host.ts";',
  "src/jobs/drill/oracle/asks.ts": 'export * from "../../../adapters/etcd/socket.ts";',
  "src/adapters/etcd/socket.ts": 'export { connect } from "node:net";',
  "src/render/reads-files.ts": 'export * from "./style.ts";',
  "src/render/style.ts": 'export { readFileSync } from "node:fs";',
  "src/knows-its-fakes.ts": 'export * from "../test/fake/fake.ts";',
  "test/fake/fake.ts": "export const fake = 1;",
  "src/engine/plan/asks-a-job.ts": 'export * from "../../jobs/prints.ts";',
  "src/jobs/prints.ts": 'export * from "../render/style.ts";',
  "src/serve/page/knows-keys.ts": 'export * from "../../adapters/pki/pem.ts";',
  "src/jobs/connect/asks-doctor.ts": 'export * from "../doctor/doctor.ts";',
  "src/jobs/doctor/doctor.ts": "export const doctor = 1;",
  "src/jobs/recover/asks-doctor.ts": 'export * from "../doctor/doctor.ts";',
  "src/jobs/unlisted/unlisted.ts": 'export * from "../doctor/doctor.ts";',
  "src/cli/goes-around.ts": 'export * from "../jobs/recover/asks-doctor.ts";',
  "src/serve/monitor/goes-around.ts": 'export const later = () => import("../../jobs/recover/asks-doctor.ts");',
  "src/jobs/heal/policy.ts": 'export * from "../doctor/doctor.ts";',
  "src/jobs/up/up.ts": 'import { part } from "./part.ts"; export type Options = typeof part;',
  "src/jobs/up/part.ts": 'import type { Options } from "./up.ts"; export const part: Options = 1;',
  "src/one.ts": 'export * from "./two.ts"; export const one = 1;',
  "src/two.ts": 'export * from "./one.ts"; export const two = 2;',
  "src/needs-test-tools.ts": 'export { assert } from "fast-check";',
  "src/lost.ts": 'export * from "./nowhere.ts";',
  "package.json": '{"type":"module","devDependencies":{"fast-check":"*"}}',
  "tsconfig.json": '{"compilerOptions":{"module":"NodeNext","target":"ES2023"}}',
};

const expected: readonly (readonly [string, string])[] = [
  ["no-arrows-up", "src/engine/steps/knows-apply.ts"],
  ["one-composition-root", "src/engine/apply/opens-the-world.ts"],
  ["planning-is-pure", "src/engine/plan/by-way-of-another.ts"],
  ["planning-is-pure", "src/engine/observe/socket.ts"],
  ["the-judge-is-independent", "src/engine/conformance/asks-the-planner.ts"],
  ["adapters-in-one-place", "src/engine/apply/names-a-host.ts"],
  ["authorities-in-one-place", "src/cli/opens-an-authority.ts"],
  ["through-the-world", "src/cli/asks-etcd.ts"],
  ["no-arrows-up", "src/engine/plan/asks-a-job.ts"],
  ["no-arrows-up", "src/jobs/prints.ts"],
  ["reading-is-not-reaching", "src/jobs/adopt/names-a-host.ts"],
  ["jobs-in-order", "src/jobs/connect/asks-doctor.ts"],
  ["jobs-in-order", "src/jobs/recover/asks-doctor.ts"],
  ["jobs-in-order", "src/jobs/unlisted/unlisted.ts"],
  ["through-the-first-file", "src/cli/goes-around.ts"],
  ["through-the-first-file", "src/serve/monitor/goes-around.ts"],
  ["deciding-starts-no-work", "src/jobs/heal/policy.ts"],
  ["no-circles-among-jobs", "src/jobs/up/part.ts"],
  ["host-stands-alone", "src/adapters/host/knows-etcd.ts"],
  ["etcd-stands-alone", "src/adapters/etcd/knows-trust.ts"],
  ["pki-stands-alone", "src/adapters/pki/knows-hosts.ts"],
  ["release-stands-alone", "src/adapters/release/knows-hosts.ts"],
  ["clients-stand-apart", "test/workload/clients/knows-hosts.ts"],
  ["judging-is-pure", "src/jobs/drill/oracle/asks.ts"],
  ["rendering-is-pure", "src/render/reads-files.ts"],
  ["the-page-stands-alone", "src/serve/page/knows-keys.ts"],
  ["fakes-stay-in-tests", "src/knows-its-fakes.ts"],
  ["no-circles", "src/one.ts"],
  ["no-strangers", "src/needs-test-tools.ts"],
  ["nothing-missing", "src/lost.ts"],
];

let folder: string | undefined;
afterAll(() => {
  if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
});

describe("import rules", () => {
  it("find every violation in a sample project", { timeout: 120_000 }, async () => {
    folder = mkdtempSync(join(tmpdir(), "quorate-imports-"));
    symlinkSync(join(root, "node_modules"), join(folder, "node_modules"));
    for (const [path, text] of Object.entries(violatingFiles)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const { violations } = await cruise(folder);
    const found = violations.map(({ from, rule }) => `${rule.name}: ${from}`);
    expect(expected.map(([rule, from]) => `${rule}: ${from}`).filter((one) => !found.includes(one))).toEqual([]);
  });

  it("are all tested", () => {
    const config = createRequire(import.meta.url)("../../.dependency-cruiser.cjs") as {
      forbidden: readonly { name: string }[];
    };
    const tried = new Set(expected.map(([rule]) => rule));
    expect(config.forbidden.map(({ name }) => name).filter((name) => !tried.has(name))).toEqual([]);
  });
});
