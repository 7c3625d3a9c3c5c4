/** The section `heal`, and the cluster as healing has left it. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { readReplacements, writeReplacements } from "../../src/adapters/records/healing.ts";
import type { QuorateErrors } from "../../src/base/errors/errors.ts";
import { readConnectionText } from "../../src/cluster-file/load-connection.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { fileChange, withReplacements } from "../../src/cluster-file/replacements.ts";
import { plan } from "../../src/jobs/up/plan.ts";
import { undo } from "../../src/jobs/up/undo.ts";
import { up } from "../../src/jobs/up/up.ts";
import { upgrade } from "../../src/jobs/upgrade/upgrade.ts";
import { fileContext } from "../../src/jobs/connect/file-context.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { attempt } from "../fake/attempt.ts";
import { fakeOperator, FakeWorld } from "../fake/fake-world.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-heal-file-"));
afterAll(() => rmSync(folder, { recursive: true }));

const head = "name: one\ntls: off\netcd: { version: 3.5.30 }\n";
const three = `${head}members: { a: 10.64.3.7, b: 10.64.3.8, c: 10.64.3.9 }\n`;
const withSpares = `${three}heal: { mode: on, spares: { d: 10.64.3.10, e: 10.64.3.11 } }\n`;
const specOf = (text: string) => parseSpec(text, { file: "cluster.yaml", cwd: folder });
const healOf = (text: string) => readConnectionText(text, { file: "cluster.yaml", cwd: folder }).connection.heal;

function problemsOf(text: string): string[] {
  try {
    healOf(text);
    return [];
  } catch (error) {
    return (error as QuorateErrors).problems.map(({ code, details }) => `${code} ${details.path}`);
  }
}

describe("a connection file", () => {
  test("may name pods, which are found later", () => {
    const text = "kube: shop/etcd\nkubeconfig: admin.conf\n";
    expect(readConnectionText(text, { file: "cluster.yaml", cwd: folder }).connection).toMatchObject({
      members: [],
      sought: { kube: "shop/etcd", kubeconfig: join(folder, "admin.conf") },
    });
  });

  test.each([
    ["kube: shop\nendpoints: 127.0.0.1:2379", "E_SPEC kube"],
    ["kube: shop\ncontainer: etcd", "E_SPEC container"],
    ["kube: --all-namespaces", "E_SPEC kube"],
    ["container: []", "E_SPEC container"],
    ["container: etcd\ncontext: prod", "E_SPEC_MISSING context"],
  ])("with %j is refused", (text, problem) => {
    expect(problemsOf(text)).toEqual([problem]);
  });
});

describe.each([three, "endpoints: 127.0.0.1:2379\n", "kube: shop\n"])("in %j", (file) => {
  test.each([
    ["on", "on"],
    ["true", "on"],
    ["Yes", "on"],
    ["OFF", "off"],
    ["false", "off"],
    ["Observe", "observe"],
    ["{ mode: on }", "on"],
  ])("`heal: %s` is the mode %s, with the defaults", (written, mode) => {
    const defaults = { graceMs: 600_000, pauseMs: 1_800_000, mostPerDay: 3, probationMs: 86_400_000, spares: [] };
    expect(healOf(`${file}heal: ${written}\n`)).toEqual({ mode, ...defaults });
  });

  test.each([
    ["maybe", "E_SPEC heal"],
    ["{ grace: 10s }", "E_SPEC_MISSING heal.mode"],
    ["{ mode: on, grace: 10ms }", "E_SPEC heal.grace"],
    ["{ mode: on, grace: 10 }", "E_SPEC heal.grace"],
    ["{ mode: on, per-day: 0 }", "E_SPEC heal.per-day"],
    ["{ mode: on, graze: 1m }", "E_SPEC_UNKNOWN heal.graze"],
  ])("`heal: %s` is refused", (written, problem) => {
    expect(problemsOf(`${file}heal: ${written}\n`)).toEqual([problem]);
  });
});

describe("a spare", () => {
  test("gets the defaults of a member", () => {
    const asMember = specOf(`${head}ssh: { user: ops }\nmembers: { d: 10.64.3.10 }\nallow-single: true\n`).members[0];
    expect(healOf(`${withSpares}ssh: { user: ops }\n`)?.spares[0]).toEqual(asMember);
  });

  test.each([
    ["{ a: 10.64.3.10 }", "E_SPEC_DUPLICATE heal.spares.a"],
    ["{ d: 10.64.3.7 }", "E_SPEC_DUPLICATE heal.spares.d.address"],
    ['[{ name: "d/e", address: 10.64.3.10 }]', "E_SPEC_NAME heal.spares[0].name"],
    ["{ d: { address: 10.64.3.10, ssh: { host: -oProxyCommand=x } } }", "E_SPEC_NAME heal.spares.d.ssh.host"],
  ])("%s breaks a rule for members", (spares, problem) => {
    expect(problemsOf(`${three}heal: { mode: on, spares: ${spares} }\n`)).toEqual([problem]);
  });

  test("needs a zone when the members have one", () => {
    const zoned = ["a", "b", "c"].map(
      (name, index) => `  ${name}: { address: 10.64.3.${index + 7}, zone: z${index} }\n`,
    );
    const text = `${head}members:\n${zoned.join("")}heal: { mode: on, spares: { d: 10.64.3.10 } }\n`;
    expect(problemsOf(text)).toEqual(["E_SPEC_MISSING heal.spares.d"]);
  });

  test("is refused where no host can be replaced", () => {
    expect(problemsOf(`${withSpares}hosts: local\n`)).toContain("E_SPEC heal.spares");
  });
});

describe("after a replacement", () => {
  const spec = specOf(withSpares);
  const [d, e] = spec.heal!.spares;
  const first = { member: "b", spare: d!, at: "2026-11-22T10:00:00.000Z" };
  const namesIn = ({ members }: typeof spec) => members.map(({ name }) => name);
  const edited = `${head}members: { a: 10.64.3.7, d: 10.64.3.10, c: 10.64.3.9 }\n`;

  test("a spare that was replaced in its turn leaves the file", () => {
    const healed = withReplacements(spec, [first, { ...first, member: "d", spare: e! }]);
    expect([namesIn(healed), healed.heal?.spares]).toEqual([["a", "e", "c"], []]);
    expect(fileChange(healed.replacements!)).toBe(
      "remove b and d from the file, and move e from `heal.spares` to `members`",
    );
  });

  test("removing `heal` from the file does not undo it", () => {
    expect(namesIn(withReplacements(specOf(three), [first]))).toEqual(["a", "d", "c"]);
  });

  test("jobs see the healed cluster, and those that apply the file refuse", async () => {
    writeFileSync(join(folder, "cluster.yaml"), withSpares);
    await writeReplacements(spec.stateDir, [first]);
    const context = fileContext("cluster.yaml", { cwd: folder, command: "a test" });
    const healed = await context.readSpec();
    expect(namesIn(healed)).toEqual(["a", "d", "c"]);
    const inFake = worldContext(healed, new FakeWorld(healed).session(), { command: "a test" });
    const next = "remove b from the file, and move d from `heal.spares` to `members`";
    for (const job of [up, plan, undo, (one: typeof inFake) => upgrade(one, { to: "3.6" })])
      await expect(job(inFake)).rejects.toMatchObject({ code: "E_REPLACED", next });
  });

  test("`up` with the edited file drops the record", async () => {
    await writeReplacements(spec.stateDir, [first]);
    const current = withReplacements(specOf(edited), [first]);
    const world = new FakeWorld(current);
    await up(worldContext(current, world.session(), { command: "a test" }), { checkHealth: false });
    expect(readReplacements(spec.stateDir)).toEqual([]);
  });

  test("an operator without the record is refused too", async () => {
    const world = new FakeWorld(specOf(edited));
    await attempt(world);
    const context = worldContext(spec, world.session(fakeOperator(), spec), { command: "a test" });
    expect((await plan(context)).plan.problems).toContainEqual(
      expect.objectContaining({ code: "E_REPLACED", severity: "refuse", next: fileChange([first]) }),
    );
  });
});
