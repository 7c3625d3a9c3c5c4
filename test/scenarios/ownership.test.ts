/** Every goal that changes a host first establishes that the members are quorate's, and no rescue is refused for it. */
import { describe, expect, it } from "vitest";
import type { Reachable } from "../../src/adapters/host/host.ts";
import { goals, type Goal } from "../../src/engine/plan/goals/goals.ts";
import { planOf, survey, type PlanOptions, type Survey } from "../../src/jobs/run/survey/survey.ts";
import { markerText } from "../../src/engine/observe/member-marker.ts";
import { kubeadmPod } from "../adopt/layouts.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const spec = sampleSpec();
const unit = "/etc/systemd/system/etcd.service";
const manifestPath = "/etc/kubernetes/manifests/etcd.yaml";
const manifest = kubeadmPod({ ca: "", cert: "", key: "" })[0]?.files[manifestPath] ?? "";

async function formedWorld() {
  const world = new FakeWorld(spec);
  await attempt(world);
  return world;
}
const formed = await formedWorld().then((world) => survey(spec, world.session()));

/** The running cluster, with a change to some hosts. */
function withHosts(names: string, change: (host: Reachable) => Partial<Reachable>): Survey {
  const hosts = Object.entries(formed.observation.hosts).map(([name, host]) => [
    name,
    names.includes(name) ? { ...host, ...change(host as Reachable) } : host,
  ]);
  return { ...formed, observation: { ...formed.observation, hosts: Object.fromEntries(hosts) } };
}
const withoutRecords = (surveyed: Survey) => ({ ...surveyed, formed: undefined });

const stopped = { installed: false, enabled: false, state: "stopped", pid: undefined, config: undefined } as const;
const bare = ({ service }: Reachable) => ({ marker: undefined, texts: {}, service: { ...service, ...stopped } });
const handMade = ({ service }: Reachable) => ({
  marker: undefined,
  texts: { [unit]: "[Service]\nExecStart=/usr/bin/etcd\n" },
  service: { ...service, config: undefined },
});

const refusals = (surveyed: Survey, options: PlanOptions) =>
  planOf(surveyed, options).problems.filter(({ code, severity }) => code === "E_FOREIGN_ETCD" && severity === "refuse");
const refused = (surveyed: Survey, options: PlanOptions = {}) =>
  refusals(surveyed, options)
    .map(({ member }) => member)
    .join("");

const throughApi = ["compacted", "defragmented", "keys-written", "removed", "users-added", "writable"];
const onHosts = Object.keys(goals).filter((goal) => !throughApi.includes(goal)) as Goal[];

describe.each([
  ["a static pod", (host: Reachable) => ({ ...bare(host), staticPods: { [manifestPath]: manifest } }), /static pod/],
  [
    "a container",
    (host: Reachable) => ({ ...bare(host), dataUsers: [{ pid: 9, controlGroup: "/system.slice/docker-1.scope" }] }),
    /^process 9 /,
  ],
  ["a unit that was never adopted", handMade, /^unit etcd runs/],
  ["nothing that can be seen", bare, /no member marker, unit or record/],
])("members that are run by %s", (_, change, seen) => {
  const surveyed = withoutRecords(withHosts("abc", change));
  it.each(onHosts)("refuse the goal %s", (goal) => {
    const { stages, problems } = planOf(surveyed, { goal });
    expect(stages).toEqual([]);
    expect(problems.filter(({ message }) => seen.test(message)).map(({ member }) => member)).toEqual(["a", "b", "c"]);
  });

  it.each(throughApi as Goal[])("do not refuse the goal %s", (goal) => {
    expect(refused(surveyed, { goal })).toBe("");
  });
});

describe("a static pod on the host of one of quorate's members", () => {
  const withPod = (text: string) => withHosts("b", () => ({ staticPods: { [manifestPath]: text } }));
  const otherData = manifest.replace("path: /var/lib/etcd", "path: /var/lib/etcd-of-pod");

  it("keeps `destroy` from the whole cluster when it has the member's data", () => {
    const [problem] = refusals(withPod(manifest), { goal: "absent" });
    expect(problem).toMatchObject({ member: "b", next: expect.stringContaining("systemctl disable --now etcd") });
  });

  it("counts when a script starts its etcd", () => {
    expect(refused(withPod(manifest.replace("- etcd\n", "- sh\n")))).toBe("b");
  });

  it("counts when its manifest cannot be read as YAML", () => {
    expect(refused(withPod(`${manifest}status: *unknown\n`))).toBe("b");
  });

  it("keeps the member from starting on its ports, but not from being removed", () => {
    expect(refusals(withPod(otherData), {})).toMatchObject([{ message: expect.stringContaining("127.0.0.1:2379") }]);
    expect(refused(withPod(otherData), { goal: "absent" })).toBe("");
  });

  it("does not matter with other data and ports", () => {
    expect(planOf(withPod(otherData.replaceAll(":23", ":24"))).problems).toEqual([]);
  });
});

it("a process that the member's unit has started through a script is the member's", () => {
  const dataUsers = [{ pid: 9, controlGroup: "/system.slice/etcd.service" }];
  expect(planOf(withHosts("b", () => ({ dataUsers }))).problems).toEqual([]);
});

it("a marker does not make quorate's what was installed there later", () => {
  const data = { kind: "member", clusterId: "c0ffee", memberId: "f00d" } as const;
  const reused = withHosts("c", (host) => ({ ...handMade(host), marker: host.marker, data }));
  expect(refused(reused, { goal: "absent" })).toBe("c");
});

it("no unit is installed on another program's files while the other members are repaired", async () => {
  const world = await formedWorld();
  const { files, supervisor } = world.machine("c");
  supervisor.stop();
  for (const path of ["/var/lib/quorate", "/var/lib/etcd/member", unit]) files.remove(path);
  files.write("/var/lib/etcd/notes.txt", "mine", { mode: "0600", owner: "root", group: "root" });
  const { plan } = await attempt(world);
  expect(plan?.problems).toMatchObject([{ code: "E_DATA_FOREIGN", member: "c", severity: "refuse" }]);
  expect(files.text(unit)).toBeUndefined();
  expect((await attempt(world, { moveAside: ["c"] })).report?.outcome).toBe("done");
});

describe("nothing is refused", () => {
  it("after an `up` that was killed before the markers, on another machine", () => {
    const surveyed = withoutRecords(withHosts("abc", () => ({ marker: undefined })));
    expect([refused(surveyed), refused(surveyed, { goal: "absent" })]).toEqual(["", ""]);
  });

  it("when only the data of a host is left, by the records or another host's marker", () => {
    expect([refused(withHosts("abc", bare)), refused(withoutRecords(withHosts("ab", bare)))]).toEqual(["", ""]);
  });

  it("when an adopted member has lost data and marker, and the operator gives its data up", () => {
    const emptied = withHosts("c", (host) => ({
      ...handMade(host),
      service: { ...host.service, ...stopped, installed: true },
      data: { kind: "empty" },
    }));
    expect([refused(emptied), refused(emptied, { replaceData: ["c"] })]).toEqual(["c", ""]);
  });

  it("on empty hosts that have the unit of a package", async () => {
    const empty = await survey(spec, new FakeWorld(spec).session());
    const hosts = Object.entries(empty.observation.hosts).map(([name, host]) => [
      name,
      { ...host, service: { ...(host as Reachable).service, installed: true } },
    ]);
    const plan = planOf({ ...empty, observation: { ...empty.observation, hosts: Object.fromEntries(hosts) } });
    expect(plan.problems).toEqual([]);
  });

  it("once the marker of the advice is written", () => {
    const orphans = withoutRecords(withHosts("abc", bare));
    const marker = markerText({ member: "a", clusterId: formed.formed?.clusterId ?? "" });
    expect(refusals(orphans, {})[0]?.next).toContain(`echo '${marker.trim()}' > `);
    const hosts = { ...orphans.observation.hosts, a: { ...(orphans.observation.hosts["a"] as Reachable), marker } };
    expect(refused({ ...orphans, observation: { ...orphans.observation, hosts } })).toBe("");
  });
});
