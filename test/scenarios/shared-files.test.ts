/**
 * `paths.links` and `paths.ca-copy`, in directories that Kubernetes uses too.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { PathsSpec, Spec } from "../../src/cluster-file/spec.ts";
import { attempt, type Attempt } from "../fake/attempt.ts";
import type { FakeMachine } from "../fake/fake-machine.ts";
import { FakeWorld, type FakeSession } from "../fake/fake-world.ts";
import { CountingWorld, restore } from "../fake/restoring.ts";
import { sampleSpec, type SampleSpecOptions } from "../fake/sample-spec.ts";
import { killedAtAction } from "./killed-at-action.ts";

const etcdctl = "/root/local/bin/etcdctl";
const cert = "/etc/etcd/ssl/etcd.pem";
const key = "/etc/etcd/ssl/etcd-key.pem";
const ca = "/etc/kubernetes/ssl/ca.pem";
const live = "/etc/etcd/certificates/tutorial/live";
const theirs = { mode: "0640", owner: "root", group: "root" } as const;
const otherCa = 'certificate of the CA "theirs" 0\n';

function specWith(options: SampleSpecOptions = {}, paths: Partial<PathsSpec> = {}): Spec {
  const spec = sampleSpec(options);
  const shared = { links: { etcdctl, cert, key }, caCopy: ca, ...paths };
  return { ...spec, members: spec.members.map((member) => ({ ...member, paths: { ...member.paths, ...shared } })) };
}

/** A supplied CA exists before the first run. */
async function supplied<W extends FakeWorld>(world: W): Promise<W> {
  await world.operator.authority.client();
  return world;
}

const fresh = (spec: Spec = specWith()): Promise<FakeWorld> => supplied(new FakeWorld(spec));

async function formed(spec?: Spec): Promise<FakeWorld> {
  const world = await fresh(spec);
  expect((await attempt(world)).report?.outcome).toBe("done");
  return world;
}

function place({ files }: FakeMachine, path: string, text: string): void {
  files.makeParents(path);
  files.write(path, text, theirs);
}

const caOf = async (world: FakeWorld): Promise<string> => (await world.operator.authority.trusted()) ?? "";
const targets = ({ files }: FakeMachine): unknown[] => [etcdctl, cert, key].map((path) => files.stat(path)?.target);
const linked = (version = "3.5.30"): string[] => [
  `/opt/etcd/etcd-v${version}/etcdctl`,
  `${live}/server.pem`,
  `${live}/server-key.pem`,
];
const none = [undefined, undefined, undefined];
const problems = ({ plan }: Attempt): string[] =>
  plan?.problems.map(({ severity, code, member }) => `${severity} ${code} ${member}`) ?? [];
const kinds = ({ plan }: Attempt): string[] => [
  ...new Set(plan?.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind))),
];
const actionsOn = ({ machines }: FakeWorld): string[] => machines.flatMap(({ done }) => done);

describe("`up`", () => {
  it("makes the links and the copy of the CA on every host, and then has nothing to do", async () => {
    const world = await formed();
    for (const machine of world.machines) {
      expect(targets(machine)).toEqual(linked());
      expect(machine.files.text(cert)).toContain(` of ${machine.name} at `);
      expect([machine.files.stat(ca)?.kind, machine.files.text(ca)]).toEqual(["file", await caOf(world)]);
    }
    expect((await attempt(world)).plan).toMatchObject({ stages: [], problems: [] });
  });

  it("takes no more round trips than without them", async () => {
    const roundTrips = async (spec: Spec): Promise<unknown[]> => {
      let session: FakeSession | undefined;
      await attempt(await fresh(spec), { onEvent: (_event, current) => (session = current) });
      return spec.members.map(({ name }) => session?.host(name).roundTrips);
    };
    const without = await roundTrips(sampleSpec());
    expect(without).not.toContain(undefined);
    expect(await roundTrips(specWith())).toEqual(without);
  });

  it("adds them to a running cluster without a restart", async () => {
    const world = await formed(sampleSpec());
    expect(kinds(await attempt(world, { spec: specWith() }))).toEqual(["put-links", "copy-ca"]);
    expect(targets(world.machine("b"))).toEqual(linked());
  });

  it("keeps the mode and owner of directories that were there", async () => {
    const world = await fresh();
    const { files } = world.machine("a");
    const directories = ["/root/local/bin", "/etc/etcd/ssl", "/etc/kubernetes/ssl"];
    for (const path of directories) files.makeFolder(path, "0750", "kube", "kube");
    await attempt(world);
    expect(targets(world.machine("a"))).toEqual(linked());
    for (const path of directories) expect(files.stat(path)).toMatchObject({ mode: "0750", owner: "kube" });
  });

  it("puts back what was deleted", async () => {
    const world = await formed();
    const machine = world.machine("c");
    for (const path of [key, ca]) machine.files.remove(path);
    await attempt(world);
    expect([targets(machine), machine.files.text(ca)]).toEqual([linked(), await caOf(world)]);
  });

  it("points the programs' links at the release that runs, also on the way back", async () => {
    const world = await formed();
    for (const version of ["3.5.35", "3.5.30"]) {
      expect((await attempt(world, { spec: specWith({ version }) })).report?.outcome).toBe("done");
      expect(world.machines.map(targets)).toEqual(world.machines.map(() => linked(version)));
    }
  });

  it("follows a change of the directory that a link leads into", async () => {
    const world = await formed();
    await attempt(world, { spec: specWith({}, { binaries: "/srv/etcd" }) });
    expect(world.machine("a").files.stat(etcdctl)?.target).toBe("/srv/etcd/etcd-v3.5.30/etcdctl");
  });

  it("removes links that the file no longer names, and keeps the copy of the CA", async () => {
    const world = await formed();
    expect(kinds(await attempt(world, { spec: sampleSpec() }))).toEqual(["put-links"]);
    expect([targets(world.machine("a")), world.machine("a").files.text(ca)]).toEqual([none, await caOf(world)]);
  });

  it("ends in the same place when it is killed before any action, and run again", async () => {
    for (let at = 1; ; at += 1) {
      const world = await formed(specWith({ members: 1 }, { links: { etcd: "/usr/bin/etcd" }, caCopy: undefined }));
      const spec = specWith({ members: 1 });
      const first = await killedAtAction(world, at, { spec });
      await attempt(world, { spec });
      const machine = world.machine("a");
      const found = [targets(machine), machine.files.stat("/usr/bin/etcd"), machine.files.text(ca)];
      expect(found, `action ${at}`).toEqual([linked(), undefined, await caOf(world)]);
      if (!first.killed) return expect(at).toBeGreaterThan(5);
    }
  });
});

describe("something else in the place of a link", () => {
  it.each<[string, string, (machine: FakeMachine) => void]>([
    ["a file", cert, (machine) => place(machine, cert, "theirs")],
    ["a directory", etcdctl, ({ files }) => files.makeFolder(etcdctl, "0755", "root", "root")],
    ["a file in place of a directory above", "/root/local", (machine) => place(machine, "/root/local", "theirs")],
    [
      "a link of somebody else",
      etcdctl,
      ({ files }) => {
        files.makeParents(etcdctl);
        files.link(etcdctl, "/usr/lib/etcd-v3.5.30/etcdctl");
      },
    ],
  ])("is named before any host is changed: %s", async (_, path, put) => {
    const world = await fresh();
    put(world.machine("b"));
    const refused = await attempt(world);
    expect([problems(refused), refused.plan?.problems[0]?.found]).toEqual([["refuse E_HOST_IN_THE_WAY b"], path]);
    expect(actionsOn(world)).toEqual([]);
  });

  it("is described with its host and the ways out", async () => {
    const world = await fresh();
    for (const path of [cert, key]) place(world.machine("b"), path, "theirs");
    expect((await attempt(world)).plan?.problems).toMatchObject([
      {
        message: `${cert}, ${key} on the host of b are in the way of \`paths.links\`, and quorate did not write them`,
        next: "move them away if nothing needs them, or remove `cert`, `key` from `paths.links`",
      },
    ]);
  });

  it("stays when it appears after the plan was shown", async () => {
    const world = await fresh();
    const ended = await attempt(world, { meanwhile: () => place(world.machine("b"), cert, "theirs") });
    expect([ended.report?.outcome === "done", world.machine("b").files.text(cert)]).toEqual([false, "theirs"]);
  });

  it("does not keep a stopped member from being started", async () => {
    const world = await formed();
    place(world.machine("a"), etcdctl, "theirs");
    world.machine("c").supervisor.stop();
    const ended = await attempt(world);
    expect([problems(ended), ended.report?.outcome]).toEqual([["warn E_HOST_IN_THE_WAY a"], "done"]);
    expect(world.machine("a").files.text(etcdctl)).toBe("theirs");
  });

  it("does not keep a restore from making the other links", async () => {
    const world = await supplied(new CountingWorld(specWith()));
    place(world.machine("a"), etcdctl, "theirs");
    const ended = await restore(world);
    expect([problems(ended), ended.report?.outcome]).toEqual([["warn E_HOST_IN_THE_WAY a"], "done"]);
    expect([world.machine("a").files.text(etcdctl), targets(world.machine("b"))]).toEqual(["theirs", linked()]);
  });
});

describe("an existing file at `paths.ca-copy`", () => {
  it.each(["", otherCa])("is accepted and not written when it has the CA, after %j", async (before) => {
    const world = await fresh();
    const machine = world.machine("a");
    place(machine, ca, before + (await caOf(world)));
    const file = machine.files.stat(ca);
    const ended = await attempt(world);
    expect([problems(ended), ended.report?.outcome]).toEqual([[], "done"]);
    expect(machine.files.stat(ca)).toBe(file);
  });

  it.each([
    [otherCa, "lacks the CA of `tls.ca`, and quorate never changes that file"],
    ["", "is in the way of `paths.ca-copy`, and has no readable certificate"],
  ])("refuses a new cluster when it has %j", async (text, says) => {
    const world = await fresh();
    place(world.machine("c"), ca, text);
    const refused = await attempt(world);
    expect([problems(refused), actionsOn(world)]).toEqual([["refuse E_CA_COPY c"], []]);
    expect(refused.plan?.problems[0]?.message).toBe(`${ca} on the host of c ${says}`);
  });

  it("is a warning when it is replaced under a running member", async () => {
    const world = await formed();
    place(world.machine("c"), ca, otherCa);
    expect(problems(await attempt(world))).toEqual(["warn E_CA_COPY c"]);
    expect(world.machine("c").files.text(ca)).toBe(otherCa);
  });

  it("holds a change of the CA back until the operator has added the new CA to it", async () => {
    const world = await formed();
    world.operator.authority.changeCa();
    expect(problems(await attempt(world))).toEqual(["a", "b", "c"].map((name) => `refuse E_CA_COPY ${name}`));
    const both = await caOf(world);
    for (const machine of world.machines) place(machine, ca, both);
    expect((await attempt(world)).report?.outcome).toBe("done");
    expect(await caOf(world)).not.toBe(both);
    expect(world.machine("a").files.text(cert)).toContain(await caOf(world));
    expect(world.machine("a").files.text(ca)).toBe(both);
  });
});

describe("clearing a host", () => {
  it("by `destroy` removes quorate's links, and nothing else in their directories", async () => {
    const world = await formed();
    const machine = world.machine("a");
    const others = [etcdctl, "/root/local/bin/kubectl", "/etc/etcd/ssl/other.pem"];
    for (const path of others) place(machine, path, "theirs");
    expect((await attempt(world, { goal: "absent" })).report?.outcome).toBe("done");
    expect(others.map((path) => machine.files.text(path))).toEqual(others.map(() => "theirs"));
    expect([machine.files.names("/etc/etcd/ssl"), targets(world.machine("b"))]).toEqual([["other.pem"], none]);
    expect(machine.files.text(ca)).toBe(await caOf(world));
  });

  it("by `destroy` lists each link once, also where a member had another data directory", async () => {
    const world = await formed();
    const spec = specWith({}, { data: "/srv/etcd" });
    expect((await attempt(world, { spec })).report?.outcome).toBe("done");
    const { plan, report } = await attempt(world, { spec, goal: "absent" });
    const steps = plan?.stages.flatMap((stage) => stage.steps) ?? [];
    const listing = steps.filter((step) => step.kind === "remove-files" && step.links?.[etcdctl] !== undefined);
    expect([report?.outcome, listing.map(({ member }) => member)]).toEqual(["done", ["a", "b", "c"]]);
    expect(world.machines.map(targets)).toEqual([none, none, none]);
  });

  it("by `destroy` also removes links that the file no longer names", async () => {
    const world = await formed();
    await attempt(world, { goal: "absent", spec: sampleSpec() });
    expect(targets(world.machine("a"))).toEqual(none);
  });

  it("by `destroy` leaves no link when it is killed before any action, and run again", async () => {
    for (let at = 1; ; at += 1) {
      const world = await formed(specWith({ members: 1 }));
      const first = await killedAtAction(world, at, { goal: "absent" });
      await attempt(world, { goal: "absent" });
      expect(targets(world.machine("a")), `action ${at}`).toEqual(none);
      if (!first.killed) return expect(at).toBeGreaterThan(5);
    }
  });

  it("of a removed member removes its links, and keeps another file and the copy of the CA", async () => {
    const world = await formed(specWith({ members: 4 }));
    const machine = world.machine("d");
    place(machine, cert, "theirs");
    expect((await attempt(world, { spec: specWith() })).report?.outcome).toBe("done");
    expect([etcdctl, key].map((path) => machine.files.stat(path))).toEqual([undefined, undefined]);
    expect([machine.files.text(cert), machine.files.text(ca)]).toEqual(["theirs", await caOf(world)]);
  });

  it("that was given up removes its links when `destroy` reaches it again", async () => {
    const world = await formed(specWith({ members: 4 }));
    const machine = world.machine("d");
    machine.supervisor.disable();
    machine.powerOff();
    await attempt(world, { spec: specWith(), remove: ["d"] });
    machine.powerOn();
    await attempt(world, { spec: specWith(), goal: "absent" });
    expect(targets(machine)).toEqual(none);
  });
});
