/** Members that are found on fake hosts, their places, and the spec that repairs them. */
import { afterAll, describe, expect, test } from "vitest";
import type { Host } from "../../src/adapters/host/host.ts";
import { hasClusterFile } from "../../src/cluster-file/connection.ts";
import { specOfMachines } from "../../src/cluster-file/machines-spec.ts";
import type { MachineMember } from "../../src/cluster-file/machines.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { clusterTargetOf, placeOf } from "../../src/cluster-file/target.ts";
import { placelessHazards, reachHazards } from "../../src/engine/plan/hazards/reach.ts";
import type { HazardContext } from "../../src/engine/plan/hazards.ts";
import { findMember, type FoundMember } from "../../src/jobs/connect/discovery/find-member.ts";
import { accessOverSsh } from "../../src/jobs/connect/machines/access-over-ssh.ts";
import { placementOf, type Placement } from "../../src/jobs/connect/machines/on-machine.ts";
import { openPlace } from "../../src/world/open-place.ts";
import { setUpAdopt } from "../adopt/adopting.ts";
import { foreignWorld, processIn, unitFact, type ForeignHost } from "../adopt/foreign-world.ts";
import { addresses, debian, kubeadmPod, kubespray } from "../adopt/layouts.ts";

const setup = setUpAdopt();
afterAll(() => setup.remove());

const [address] = addresses;
const first = (layout: typeof debian): ForeignHost => layout(setup.certificates)[0]!;

function foundOn(machine: ForeignHost, seen: object = {}): Promise<FoundMember> {
  const fake = foreignWorld([machine]).world.host(address);
  const host: Host = {
    ...fake,
    observe: async (question) => ({ ...(await fake.observe(question)), addresses: [address], ...seen }),
    async act([action]) {
      if (action?.do === "find-etcd") action.answer({ units: Object.keys(machine.units ?? {}), containers: [] });
    },
  };
  return findMember(host, { host: address, user: undefined, port: undefined }, undefined);
}

const placementOn = async (machine: ForeignHost, seen?: object): Promise<Placement> =>
  placementOf(await foundOn(machine, seen), { kind: "local" }, "3.5.30");

async function memberOn(machine: ForeignHost): Promise<MachineMember> {
  const placement = await placementOn(machine);
  if (placement.kind !== "placed") throw new Error(JSON.stringify(placement.obstacle));
  return placement.member;
}

test("doctor advises repairs with --ssh only if every host has a member that they take", async () => {
  const [unit, pod] = await Promise.all([foundOn(first(kubespray)), foundOn(first(kubeadmPod))]);
  const process: FoundMember = { ...unit, member: { ...unit.member, supervisor: { kind: "none" } } };
  const request = { ssh: ["root@a", "root@b"] };
  expect(accessOverSsh(request, [unit, unit])).toMatchObject({ canRepair: true, flags: " --ssh root@a --ssh root@b" });
  for (const found of [[unit], [unit, pod], [process, process]]) expect(accessOverSsh(request, found)).toBeUndefined();
});

describe("the place of a member", () => {
  test("is its owner's unit, with the same settings whether it runs or not", async () => {
    const running = await memberOn(first(kubespray));
    expect(running).toMatchObject({
      clientUrl: `https://${address}:2379`,
      peerUrl: `https://${address}:2380`,
      data: "/var/lib/etcd",
      state: "/var/lib/quorate/repairs@etcd",
      unit: "etcd",
      place: { kind: "owners-unit", program: "/usr/local/bin/etcd" },
    });
    expect(await memberOn({ ...first(kubespray), processes: [] })).toEqual(running);
  });

  test("is the static pod on a node of kubeadm", async () => {
    expect(await memberOn(first(kubeadmPod))).toMatchObject({
      place: { kind: "static-pod" },
      manifest: "/etc/kubernetes/manifests/etcd.yaml",
    });
  });

  test.each([
    ["is missing", {}, "/var/lib/etcd"],
    ["is a link to nothing", { "/var/lib/etcd": { kind: "link", target: "../../srv/etcd" } }, "/srv/etcd"],
  ])("has the data directory, and not its parent, when that %s", async (_, stats, data) => {
    const disks = { "/var/lib/etcd": { real: "/var/lib/etcd", existing: "/var/lib", mount: "/" } };
    expect(await placementOn(first(kubespray), { stats, disks })).toMatchObject({ member: { data } });
  });

  test("has the unit's program while its process is just exiting, and shows none", async () => {
    const machine = first(kubespray);
    const processes = machine.processes?.map((process) => ({ ...process, executable: "" }));
    expect(await memberOn({ ...machine, processes })).toMatchObject({ place: { program: "/usr/local/bin/etcd" } });
  });

  test("is none for a process that nothing would start again", async () => {
    const processes = [processIn(undefined, ["etcd", "--data-dir=/srv/etcd"])];
    const machine = { name: "a", address, files: {}, processes };
    expect(await placementOn(machine)).toEqual({ kind: "obstacle", obstacle: "supervisor" });
  });
});

describe("a member that could not start again after a repair has no place", () => {
  const path = "/etc/systemd/system/etcd.service";
  const withFlags = (flags: string, running?: string): ForeignHost => ({
    name: "a",
    address,
    files: { [path]: `[Service]\nExecStart=/usr/bin/etcd ${flags}`, "/etc/broken.yml": "a: [" },
    units: { etcd: unitFact(path) },
    processes: running === undefined ? [] : [processIn("etcd", ["/usr/bin/etcd", running])],
  });

  test.each([
    ["--data-dir=/srv/kv --cert-file=/srv/kv/member/a.pem", undefined, "it needs /srv/kv/member/a.pem"],
    ["--data-dir=/srv/kv/data --wal-dir=/srv/kv", undefined, "lies in its WAL directory"],
    ["--data-dir=/var/lib", undefined, "its data is directly in /var/lib"],
    ["--data-dir=/srv/kv --force-new-cluster", undefined, "force-new-cluster"],
    ["--config-file=/etc/broken.yml", undefined, "/etc/broken.yml is not valid YAML"],
    ["--data-dir=/srv/new", "--data-dir=/srv/old", "its next start would use /srv/new"],
  ])("with %s", async (flags, running, what) => {
    expect(await placementOn(withFlags(flags, running))).toMatchObject({
      obstacle: { what: expect.stringContaining(what) },
    });
  });

  test("unlike one with its WAL and its certificate in the data directory", async () => {
    const flags = "--data-dir=/srv/kv --wal-dir=/srv/kv/wal --cert-file=/srv/kv/tls/a.pem";
    expect(await memberOn(withFlags(flags))).toMatchObject({ data: "/srv/kv", walDir: "/srv/kv/wal" });
  });

  test("unlike one whose directories only begin alike", async () => {
    const flags = "--data-dir=/srv/kv --wal-dir=/srv/kv-wal --cert-file=/srv/kv.pem";
    expect(await memberOn(withFlags(flags))).toMatchObject({ data: "/srv/kv", walDir: "/srv/kv-wal" });
  });
});

describe("the spec of one member of three", () => {
  async function specOfOne(): Promise<Spec> {
    const machines = { title: "", members: [await memberOn(first(debian))] } as const;
    const others = ["y", "z"].map((name) => ({
      name,
      clientUrl: `http://${name}:2379`,
      peerUrl: `http://${name}:2380`,
    }));
    return specOfMachines({ name: "etcd", members: [], others }, machines, "/records");
  }

  test("is of no cluster file, and names no file of the owner that a step could write", async () => {
    const spec = await specOfOne();
    expect([clusterTargetOf(spec).kind, hasClusterFile(spec), spec.tls]).toEqual(["machines", false, undefined]);
    expect(spec.members.map((member) => placeOf(spec, member).kind)).toEqual(["owners-unit", "none", "none"]);
    const {
      data: _data,
      dataEntries: _entries,
      noteDirectories,
      wal: _wal,
      walDir: _walDir,
      ...written
    } = spec.members[0]!.paths;
    expect(noteDirectories).toEqual(["/var/lib/etcd/default/member", "/var/lib/etcd/default", "/var/lib/etcd"]);
    expect(Object.values(written).filter((path) => !JSON.stringify(path).startsWith('"/var/lib/quorate/'))).toEqual([]);
  });

  test("misses the hosts of the others only for a goal that needs them", async () => {
    const spec = await specOfOne();
    const observing = spec.members.slice(1).map(async (member) => {
      const host = openPlace(placeOf(spec, member), member, {});
      return [member.name, await host.observe(undefined as never)] as const;
    });
    const context = { spec, observation: { hosts: Object.fromEntries(await Promise.all(observing)) } } as HazardContext;
    expect(reachHazards(context)).toEqual([]);
    expect(placelessHazards(context).map(({ code, member, severity }) => [code, member, severity])).toEqual([
      ["E_NEEDS_HOSTS", "y", "refuse"],
      ["E_NEEDS_HOSTS", "z", "refuse"],
    ]);
  });
});
