/**
 * A rebuild that has to install etcd, while no source can be reached.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Host } from "../../src/adapters/host/host.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { usualRelease } from "../../src/cluster-file/resolve/resolve.ts";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { releasePath } from "../../src/engine/observe/question.ts";
import { up } from "../../src/jobs/up/up.ts";
import { rebuild } from "../../src/jobs/recover/rebuild.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { FakeWorld, type FakeSession } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const version = "3.5.30";
const spec = { ...sampleSpec({ version }), release: usualRelease };
const member = memberNamed(spec, "c");
const installed = releasePath(member, version);
const all = ["etcd", "etcdctl", "etcdutl"];
let fake: FakeWorld;
let session: FakeSession;

beforeEach(async () => {
  fake = new FakeWorld(spec);
  session = fake.session();
  await up(worldContext(spec, session, { command: "up" }));
  await session.host("c").act([{ do: "remove", path: installed }]);
  fake.operator.release.fault = new QuorateError("E_RELEASE_NOT_FOUND", "no source has etcd");
});
afterEach(() => session.close());

interface Owned {
  readonly names: readonly string[];
  readonly version?: string;
  readonly begins?: string;
}

/** The host of c shows a unit of somebody else, which starts /usr/bin/etcd. */
function hostWith({ names, version: binaryVersion = version, begins = "\u007FELF" }: Owned): Host {
  fake.machine("c").files.makeParents("/usr/bin/etcd");
  for (const name of names)
    fake
      .machine("c")
      .files.write(`/usr/bin/${name}`, `${begins} own ${name}`, { mode: "0755", owner: "root", group: "root" });
  const host = session.host("c");
  const next = { arguments: ["/usr/bin/etcd"], environment: {}, configuration: undefined };
  const observe: Host["observe"] = async (question) => {
    const seen = await host.observe(question);
    if (seen.reach !== "reachable" || fake.machine("c").files.isFolder(installed)) return seen;
    return { ...seen, foreignStart: { running: undefined, next }, ...(question.binary && { binaryVersion }) };
  };
  return new Proxy(host, {
    get(target, key: keyof Host) {
      const value: unknown = key === "observe" ? observe : target[key];
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
}

function rebuildWith(owned: Owned): ReturnType<typeof rebuild> {
  const own = hostWith(owned);
  const world = { ...session, host: (name: string) => (name === "c" ? own : session.host(name)) };
  return rebuild(worldContext(spec, world, { command: "rebuild" }), { member: "c", force: true, name: spec.name });
}

it.each<[string, Owned]>([
  ["no etcd", { names: [] }],
  ["an etcd of another version", { names: all, version: "3.5.21" }],
  ["a script in the place of etcd", { names: all, begins: "#!/bin/sh" }],
])("is refused before the member is touched, when its host has %s", async (_, owned) => {
  const before = fake.machine("c").supervisor.process;
  const result = await rebuildWith(owned);
  expect(result).toMatchObject({ outcome: "refused", report: undefined });
  expect(result.problems).toContainEqual(expect.objectContaining({ code: "E_RELEASE_NOT_FOUND", member: "c" }));
  expect(before).toBeDefined();
  expect(fake.machine("c").supervisor.process).toBe(before);
});

it.each([[all], [["etcd", "etcdctl"]]])("installs the member's own %j", async (names) => {
  expect(await rebuildWith({ names })).toMatchObject({ outcome: "done", report: { outcome: "done" } });
  for (const name of names) expect(fake.machine("c").files.text(`${installed}/${name}`)).toBe(`\u007FELF own ${name}`);
});

it("passes over no wrong digest for the member's own", async () => {
  fake.operator.release.fault = new QuorateError("E_RELEASE_DIGEST", "the archive is another one");
  expect((await rebuildWith({ names: ["etcd", "etcdctl"] })).outcome).toBe("refused");
});

it("takes a whole release where there is one, and the member's own lacks a tool", async () => {
  fake.operator.release.fault = undefined;
  expect((await rebuildWith({ names: ["etcd", "etcdctl"] })).outcome).toBe("done");
  expect(fake.machine("c").files.text(`${installed}/etcdutl`)).toBe(`etcdutl ${version} amd64\n`);
});
