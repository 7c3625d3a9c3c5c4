/**
 * A value of `service.environment` that comes from the operator's environment.
 * @module-tag slow
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { renderRunScript } from "../../src/adapters/host/places/process/run-script.ts";
import { environmentFileOf } from "../../src/adapters/host/places/systemd/environment-file.ts";
import { Secret } from "../../src/base/errors/secret.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { assignmentOf } from "../../src/engine/observe/secret-variables.ts";
import { editsOf } from "../../src/render/plan-text.ts";
import { attempt, type Attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { CountingWorld, restore } from "../fake/restoring.ts";
import { sampleSpec, type SampleSpecOptions } from "../fake/sample-spec.ts";

function withToken(TOKEN: string | Secret, options: SampleSpecOptions = {}): Spec {
  const spec = sampleSpec(options);
  return { ...spec, service: { ...spec.service, environment: { GOGC: "50", TOKEN, TZ: "UTC" } } };
}

async function running(spec: Spec): Promise<FakeWorld> {
  const world = new FakeWorld(spec);
  expect((await attempt(world)).report?.outcome).toBe("done");
  return world;
}

const kindsOf = ({ plan }: Attempt): string[] =>
  plan?.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind)) ?? [];

const folderOn = (world: FakeWorld): string => `${world.machine("a").member.paths.state}/environment`;

function stored(world: FakeWorld): (string | undefined)[] {
  const { files } = world.machine("a");
  return files
    .names(folderOn(world))
    .map((name) => files.text(`${folderOn(world)}/${name}`) ?? "")
    .toSorted();
}

it("only a value with a reference is a secret", () => {
  const variables = "{ A: plain, B: 'Bearer ${TOKEN}', C: '$${TOKEN}' }";
  const text = `name: shop\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\nservice: { environment: ${variables} }\n`;
  const { environment } = parseSpec(text, { file: "cluster.yaml", env: { TOKEN: "hunter2" } }).service;
  expect(JSON.stringify(environment)).toBe('{"A":"plain","B":"[redacted]","C":"${TOKEN}"}');
});

it.each([{ kind: "systemd" }, { kind: "process" }] as const)(
  "with %j, it leaves a unit that has it without a restart, and is shown nowhere",
  async (options) => {
    const world = await running(withToken("hunter2", options));
    const { files, member } = world.machine("a");
    const before = files.text(member.paths.unit);
    const spec = withToken(new Secret("hunter2"), options);
    const done = await attempt(world, { spec });
    expect([done.report?.outcome, kindsOf(done)]).toEqual(["done", ["install-unit", "install-unit", "install-unit"]]);
    const edits = editsOf(done.plan!.stages[0]!.steps[0]!, () => before);
    expect(edits[0]?.before).toMatch(/GOGC=50[^]*TOKEN=\[redacted\]/);
    expect(JSON.stringify([done.plan, done.events, edits, files.text(member.paths.unit)])).not.toContain("hunter2");
    expect(stored(world)).toEqual(['TOKEN="hunter2"\n']);
    expect(kindsOf(await attempt(world, { spec }))).toEqual([]);
  },
);

it("a new value is rolled out, and only the one before it stays on the host", async () => {
  const world = await running(withToken(new Secret("first")));
  for (const value of ["second", "third"]) {
    const { plan, report } = await attempt(world, { spec: withToken(new Secret(value)) });
    expect(report?.outcome).toBe("done");
    expect(plan?.settings?.changed).toMatchObject([{ name: "$TOKEN", from: "[redacted]", to: "[redacted]" }]);
  }
  expect(stored(world)).toEqual(['TOKEN="second"\n', 'TOKEN="third"\n']);
});

it("a file that is lost keeps its member from being restarted, and `up` writes it again", async () => {
  const world = await running(withToken(new Secret("hunter2")));
  world.machine("a").files.remove(folderOn(world));
  const refused = await attempt(world, { goal: "restarted" });
  expect(refused.plan?.problems).toMatchObject([{ code: "E_NOT_AS_WANTED", member: "a", severity: "refuse" }]);
  expect(kindsOf(await attempt(world))).toEqual(["install-unit"]);
  expect(stored(world)).toEqual(['TOKEN="hunter2"\n']);
});

it("a restore writes it to hosts that have nothing", async () => {
  const world = new CountingWorld(withToken(new Secret("hunter2")));
  expect((await restore(world)).report?.outcome).toBe("done");
  expect(stored(world)).toEqual(['TOKEN="hunter2"\n']);
});

it("a run script and systemd's syntax give the process the exact value", () => {
  const value = " a \"b\" 'c' $HOME `id` \\n %H\n#d\\";
  const text = assignmentOf(withToken(new Secret(value)), "TOKEN");
  expect(environmentFileOf(text)).toEqual({ TOKEN: value });
  const folder = mkdtempSync(join(tmpdir(), "variables-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "token.env"), text);
  const script = renderRunScript({
    execStart: ["printenv", "TOKEN", "GOGC"],
    environment: { GOGC: "50" },
    environmentFile: undefined,
    variableFiles: [join(folder, "token.env")],
    workingDirectory: folder,
  });
  expect(spawnSync("sh", ["-c", script], { encoding: "utf8" }).stdout).toBe(`${value}\n50\n`);
});
