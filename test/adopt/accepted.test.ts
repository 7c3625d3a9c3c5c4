/**
 * How the planner treats adopted members: it changes nothing until the cluster file changes.
 * @module-tag slow
 */
import { beforeAll, describe, expect, test } from "vitest";
import { acceptance } from "../../src/jobs/adopt/adopt-members.ts";
import type { EtcdStart, HostObservation, ServiceFact } from "../../src/adapters/host/host.ts";
import { acceptedIn, markerText, readMarker, type AdoptedMarker } from "../../src/engine/observe/member-marker.ts";
import { reachableHost } from "../../src/engine/observe/observation.ts";
import { desiredOf } from "../../src/engine/plan/desired.ts";
import { digestOf } from "../../src/base/files/digest.ts";
import { hopsBetween } from "../../src/base/versions/hops.ts";
import { planOf, survey, type Survey } from "../../src/jobs/run/survey/survey.ts";
import { effectOf, kindOf } from "../../src/engine/steps/kinds.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { arrange, formOnce } from "../properties/arrange.ts";
import { observedForUnits } from "../../src/engine/observe/present-configs.ts";

const version = "3.5.30";
const spec = sampleSpec({ version, settings: { "snapshot-count": "5000" } });
const foreignUnit = "[Service]\nExecStart=/root/local/bin/etcd\n";
let formed: Survey;
beforeAll(async () => {
  const world = await arrange(await formOnce(spec), ["running", "running", "running"], true);
  formed = await survey(world.spec, world.session());
});

type Reachable = Extract<HostObservation, { reach: "reachable" }>;

/** The same cluster without anything from quorate: no binaries, certificates, units or member markers. */
function foreign(change: (host: Reachable, name: string) => Partial<Reachable> = () => ({})): Survey {
  const hosts = Object.fromEntries(
    Object.entries(formed.observation.hosts).map(([name, host]) => {
      if (host.reach === "unreachable") throw host.error;
      const { config: _, ...service } = host.service;
      const bare: Reachable = {
        ...host,
        service: { ...service, config: undefined, fingerprint: `process of ${name}` },
        texts: { [spec.members.find((member) => member.name === name)?.paths.unit ?? ""]: foreignUnit },
        ...{ stats: {}, digests: {}, releases: {}, marker: undefined },
      };
      return [name, { ...bare, ...change(bare, name) }];
    }),
  );
  return { ...formed, observation: { ...formed.observation, hosts, trust: {} } };
}

const adoptedMarkerOf = (name: string, target: Spec = spec, running = version): AdoptedMarker => {
  const member = target.members.find((each) => each.name === name);
  if (member === undefined) throw new Error(name);
  const { config } = desiredOf(target, member, running, "amd64");
  return { process: `process of ${name}`, unit: digestOf(foreignUnit), config };
};

const adoptedSurvey = (change: (host: Reachable, name: string) => Partial<Reachable> = () => ({})): Survey =>
  foreign((host, name) => ({
    marker: markerText({ member: name, clusterId: formed.formed?.clusterId ?? "", adopted: adoptedMarkerOf(name) }),
    ...change(host, name),
  }));

const stepsOf = (plan: ReturnType<typeof planOf>): string[] => [
  ...new Set(plan.stages.flatMap(({ steps }) => steps.map(({ kind, member }) => `${kind} ${member}`))),
];
const codesOf = (plan: ReturnType<typeof planOf>): string[] => [...new Set(plan.problems.map(({ code }) => code))];
/** The same survey, with other settings in the cluster file. */
const withSettings = (surveyed: Survey, settings: Record<string, string>): Survey => ({
  ...surveyed,
  spec: { ...spec, etcd: { ...spec.etcd, settings } },
});

describe("a cluster that quorate did not build", () => {
  test("is refused before it is adopted", () => {
    expect(codesOf(planOf(foreign()))).toContain("E_FOREIGN_ETCD");
  });

  test("is adopted with a member marker on every host, and no other change", () => {
    const plan = acceptance(spec, foreign());
    expect(codesOf(plan)).toEqual([]);
    expect(stepsOf(plan)).toEqual(["mark-member a", "mark-member b", "mark-member c"]);
    expect(plan.stages[0]?.steps[0]).toMatchObject({ adopted: adoptedMarkerOf("a") });
    expect(acceptance(spec, adoptedSurvey()).stages).toEqual([]);
  });

  test("has the predicted facts after the markers are written", () => {
    const { stages, before, after } = acceptance(spec, foreign());
    expect(stages.flatMap(({ steps }) => steps).reduce((facts, step) => effectOf(step, facts), before)).toEqual(after);
    expect(planOf(adoptedSurvey()).before.members).toEqual(after.members);
  });

  test("is refused when a host has the marker of another cluster", () => {
    const marker = markerText({ member: "a", clusterId: "beef", adopted: adoptedMarkerOf("a") });
    const plan = acceptance(
      spec,
      foreign((_, name) => (name === "a" ? { marker } : {})),
    );
    expect(plan.problems).toMatchObject([{ code: "E_ADOPT_NAME", member: "a", severity: "refuse" }]);
  });

  test("cannot be adopted while a member serves from outside of its unit", () => {
    const stopped = foreign((host, name) =>
      name === "b" ? { service: { ...host.service, fingerprint: undefined } } : {},
    );
    expect(acceptance(spec, stopped).problems).toMatchObject([
      { code: "E_ADOPT_NONE", member: "b", severity: "refuse" },
    ]);
  });
});

describe("a broken cluster that quorate did not build", () => {
  const down = (host: Reachable): Partial<Reachable> => ({
    service: { ...host.service, state: "stopped", pid: undefined, fingerprint: undefined },
  });
  /** No member answers, and this machine has no record of the cluster. */
  function silent(change: Parameters<typeof foreign>[0]): Survey {
    const { observation, ...surveyed } = foreign(change);
    const endpoint = { state: "silent", why: "refused", kind: "refused" } as const;
    const etcd = { a: endpoint, b: endpoint, c: endpoint };
    return { ...surveyed, formed: undefined, observation: { ...observation, etcd } };
  }
  const survivor = { kind: "member", clusterId: "beef", memberId: "1" } as const;
  const oneLeft = (host: Reachable, name: string): Partial<Reachable> => ({
    ...down(host),
    data: name === "b" ? survivor : { kind: "empty" },
  });

  test("gets only markers, with the cluster ID that is on the last disk", () => {
    const plan = acceptance(spec, silent(oneLeft));
    expect(codesOf(plan)).toEqual([]);
    expect(plan.stages.flatMap(({ steps }) => steps)).toMatchObject(
      ["a", "b", "c"].map((member) => ({ kind: "mark-member", member, clusterId: "beef" })),
    );
  });

  test("has the predicted facts afterwards, so that a second run has nothing to do", () => {
    const marked = silent((host, name) => ({
      ...oneLeft(host, name),
      marker: markerText({ member: name, clusterId: "beef", adopted: { ...adoptedMarkerOf(name), process: "any" } }),
    }));
    const again = acceptance(spec, marked);
    expect(again.stages).toEqual([]);
    expect(again.before.members).toEqual(acceptance(spec, silent(oneLeft)).after.members);
  });

  test("is refused while an etcd outside of its unit has the data open", () => {
    const dataUsers = [{ pid: 7, controlGroup: "/user.slice" }];
    const plan = acceptance(
      spec,
      silent((host) => ({ ...down(host), dataUsers })),
    );
    expect(codesOf(plan)).toEqual(["E_FOREIGN_ETCD"]);
  });

  test("needs no changes once its own units have started it", () => {
    const started = foreign((_, name) => {
      const adopted = { ...adoptedMarkerOf(name), process: "any" };
      return { marker: markerText({ member: name, clusterId: formed.formed?.clusterId ?? "", adopted }) };
    });
    expect(planOf(started)).toMatchObject({ stages: [], problems: [] });
  });
});

describe("an adopted cluster", () => {
  test("needs no changes", () => {
    const plan = planOf(adoptedSurvey());
    expect(codesOf(plan)).toEqual([]);
    expect(plan.stages).toEqual([]);
  });

  test("is started from its own unit when it was stopped", () => {
    const ended = { state: "stopped", pid: undefined, fingerprint: undefined } as const;
    const { observation, ...rest } = adoptedSurvey(({ service }, name) =>
      name === "c" ? { service: { ...service, ...ended }, listeners: [] } : {},
    );
    const silent = { state: "silent", why: "connection refused", kind: "refused" } as const;
    const stopped = { ...rest, observation: { ...observation, etcd: { ...observation.etcd, c: silent } } };
    expect(codesOf(planOf(stopped))).toEqual([]);
    expect(stepsOf(planOf(stopped))).toEqual(["start-member c"]);
  });

  test("is prepared and then restarted when the settings change", () => {
    const plan = planOf(withSettings(adoptedSurvey(), { "snapshot-count": "6000" }));
    const [first] = plan.stages;
    expect(new Set(first?.steps.map(({ kind }) => kind))).toEqual(
      new Set(["prepare-host", "install-release", "install-trust"]),
    );
    const restarts = plan.stages.flatMap(({ steps }) => steps.filter(({ kind }) => kind === "restart-member"));
    expect(restarts.map(({ member }) => member).sort()).toEqual(["a", "b", "c"]);
  });

  test("loses a CA that an undone rotation has left in quorate's unused files, without a restart", () => {
    const { observation, ...rest } = adoptedSurvey((_, name) => ({
      stats: reachableHost(formed.observation, name)?.stats,
    }));
    const trust = Object.fromEntries(
      Object.entries(formed.observation.trust).map(([name, check]) => [
        name,
        { ...check, trustedCas: [...(check.trustedCas ?? []), "undone"] },
      ]),
    );
    expect(stepsOf(planOf({ ...rest, observation: { ...observation, trust } }))).toEqual([
      "trust-cas a",
      "trust-cas b",
      "trust-cas c",
    ]);
  });

  test("is not said to lose the keys of a removed member, unless quorate has installed them", () => {
    function wordsOfRemoval(surveyed: Survey): (string | undefined)[] {
      const smaller = { ...spec, members: spec.members.slice(0, 2), former: spec.members.slice(2) };
      const steps = planOf({ ...surveyed, spec: smaller }).stages.flatMap((stage) => stage.steps);
      const retired = steps.filter(({ kind }) => kind === "retire-member");
      return retired.flatMap((step) => [kindOf(step).title(step), kindOf(step).final?.(step)]);
    }
    expect(wordsOfRemoval(adoptedSurvey())).toEqual([expect.stringContaining("did not install stay there"), undefined]);
    expect(wordsOfRemoval(formed)).toEqual([
      expect.not.stringContaining("keys"),
      expect.stringMatching(/^the TLS keys in \/.*; keys and copies in other places stay valid$/),
    ]);
  });

  test("gets quorate's unit without a restart when the old one was edited", () => {
    const edited = adoptedSurvey((host) => ({
      texts: Object.fromEntries(Object.keys(host.texts).map((path) => [path, `${foreignUnit}#\n`])),
    }));
    const steps = stepsOf(planOf(edited));
    expect(steps).toContain("install-unit a");
    expect(steps.filter((step) => step.startsWith("restart-member"))).toEqual([]);
  });

  test("is refused while it is unknown what has replaced its processes", () => {
    const other = adoptedSurvey(({ service }) => ({ service: { ...service, fingerprint: "another" } }));
    expect(codesOf(planOf(other))).toEqual(["E_FOREIGN_ETCD"]);
  });

  test("has the drop-ins of its unit moved aside with the first change, but not those for all units", () => {
    const own = "/etc/systemd/system/etcd.service.d/x.conf";
    const dropIns = [own, "/etc/systemd/system/service.d/every.conf"];
    const taken = acceptance(
      spec,
      foreign(({ service }) => ({ service: { ...service, dropIns } })),
    ).stages.flatMap(({ steps }) => steps);
    expect(taken.map((step) => "adopted" in step && step.adopted?.dropIns)).toEqual([[own], [own], [own]]);
    const marker = markerText({ member: "a", clusterId: "1", adopted: { ...adoptedMarkerOf("a"), dropIns: [own] } });
    const changed = planOf(
      withSettings(
        adoptedSurvey((_, name) => (name === "a" ? { marker } : {})),
        {},
      ),
    );
    const restarts = changed.stages.flatMap(({ steps }) => steps.filter(({ kind }) => kind === "restart-member"));
    expect(restarts.find(({ member }) => member === "a")).toMatchObject({ file: { dropIns: [own] } });
  });
});

describe.each([
  ["3.5.1", "3.5", ["3.5.35", "3.6.16"]],
  ["3.6.2", "3.6", ["3.6.16", "3.7.1"]],
])("an adopted cluster on %s, which quorate never installs", (running, line, targets) => {
  const offered = ["3.5.35", "3.6.16", "3.7.1"];
  type Change = Parameters<typeof adoptedSurvey>[0];
  /** @param down a member that does not run */
  const on = (to: string, change: Change = () => ({}), down?: string): Survey => {
    const surveyed = adoptedSurvey((host, name) => {
      const adopted = adoptedMarkerOf(name, spec, running);
      const marker = markerText({ member: name, clusterId: formed.formed?.clusterId ?? "", adopted });
      return { marker, ...change(host, name) };
    });
    const etcd = Object.fromEntries(
      Object.entries(surveyed.observation.etcd).map(([name, endpoint]) => {
        if (name === down) return [name, { state: "silent", why: "connection refused", kind: "refused" } as const];
        return [
          name,
          endpoint.state === "serving" ? { ...endpoint, status: { ...endpoint.status, version: running } } : endpoint,
        ];
      }),
    );
    const path = hopsBetween(running, to, offered);
    if (path.kind === "refused") throw new Error(path.message);
    const hops = to === running ? [to] : path.hops;
    const observation = { ...surveyed.observation, etcd };
    const file = { ...spec, etcd: { ...spec.etcd, version: undefined } };
    return { ...surveyed, spec: file, observation, version: to, hops, versions: [running, ...hops] };
  };
  const stopped: Change = ({ service }, name) =>
    name === "c"
      ? { service: { ...service, state: "stopped", pid: undefined, fingerprint: undefined }, listeners: [] }
      : {};
  const wiped: Change = (host, name) =>
    name === "c" ? { ...stopped(host, name), marker: undefined, texts: {}, data: { kind: "absent" } } : {};
  const installed = (plan: ReturnType<typeof planOf>): string[] => [
    ...new Set(
      plan.stages.flatMap(({ steps }) =>
        steps.flatMap((step) => (step.kind === "install-release" ? [step.version] : [])),
      ),
    ),
  ];

  test("needs no changes", () => {
    const plan = planOf(on(running));
    expect([codesOf(plan), plan.stages]).toEqual([[], []]);
  });

  test.each([
    ["with all members", undefined, undefined],
    ["with a stopped member, which is first started unchanged", stopped, "c"],
    ["with a member whose host was replaced", wiped, "c"],
  ])("can be upgraded %s", (_, change, down) => {
    for (const to of targets) {
      const surveyed = on(to, change, down);
      const plan = planOf(surveyed, { replaceData: change === wiped ? ["c"] : [] });
      expect(plan.problems.filter(({ severity }) => severity === "refuse")).toEqual([]);
      expect(installed(plan)).toEqual(surveyed.hops);
      expect(Object.values(plan.after.members).map((member) => member.version)).toEqual([to, to, to]);
    }
  });

  test("is not changed before its upgrade", () => {
    const plan = planOf(withSettings(on(running), { "snapshot-count": "6000" }));
    expect(plan.stages).toEqual([]);
    expect(plan.problems.map(({ code, severity, next }) => [code, severity, next])).toEqual(
      Array.from({ length: 3 }, () => [
        "E_RELEASE_REFUSED",
        "refuse",
        `before any other change, run \`quorate upgrade --to ${line}\``,
      ]),
    );
  });
});

describe("an adopted member", () => {
  const start = (...flags: string[]) => ({
    arguments: ["/usr/bin/etcd", "--snapshot-count", "5000", ...flags],
    environment: {},
    configuration: undefined,
  });
  const withStartOfB = (running: EtcdStart | undefined, next = running, change: Partial<ServiceFact> = {}) =>
    adoptedSurvey(({ service }, name) => {
      if (name !== "b") return { foreignStart: { running: start(), next: start() } };
      return { foreignStart: { running, next }, service: { ...service, ...change } };
    });
  const restartsOf = (surveyed: Survey) =>
    planOf(surveyed)
      .stages.flatMap(({ steps }) => steps)
      .flatMap((step) => (step.kind === "restart-member" ? [`${step.member}: ${step.why}`] : []));

  test("is left alone when it only spells a default or a first start otherwise", () => {
    const running = start("--max-wals=5", "--grpc-keepalive-interval=2h", "--initial-cluster-state=new");
    const plan = planOf(withStartOfB(running, start("--initial-cluster-state=existing")));
    expect([plan.stages, plan.problems]).toEqual([[], []]);
  });

  test("is restarted when it runs with a setting that the file lacks, and the plan names the setting", () => {
    const surveyed = withStartOfB({ ...start(), environment: { ETCD_HEARTBEAT_INTERVAL: "150" } });
    expect(restartsOf(surveyed)).toEqual(["b: new settings (heartbeat-interval: 150 → default)"]);
    expect(acceptance(spec, surveyed).stages).toEqual([]);
  });

  test("is restarted when the files of its unit were edited, but not by `restart`", () => {
    const surveyed = withStartOfB(start(), start("--data-dir=/elsewhere"));
    expect(restartsOf(surveyed)).toEqual([expect.stringMatching(/^b: new settings \(data-dir: .* \/elsewhere\)$/)]);
    expect(planOf(surveyed, { goal: "restarted" }).problems).toMatchObject([{ member: "b", severity: "refuse" }]);
  });

  test("is restarted when it was started otherwise since", () => {
    expect(restartsOf(withStartOfB(start(), start(), { fingerprint: "another" }))).toEqual([
      "b: it was started with other flags or files than quorate knows",
    ]);
  });

  test("gets quorate's unit before a start, when its own would start it with other settings", () => {
    const ended = { state: "stopped", pid: undefined, fingerprint: undefined } as const;
    const { observation, ...rest } = withStartOfB(undefined, start("--max-wals=9"), ended);
    const silent = { state: "silent", why: "connection refused", kind: "refused" } as const;
    const hosts = { ...observation.hosts, b: { ...(observation.hosts["b"] as Reachable), listeners: [] } };
    const plan = planOf({ ...rest, observation: { ...observation, hosts, etcd: { ...observation.etcd, b: silent } } });
    expect(stepsOf(plan).slice(-2)).toEqual(["install-unit b", "start-member b"]);
  });

  test("is reported to lose a second client port by the plan that replaces its unit", () => {
    const surveyed = withStartOfB(start("--listen-client-urls=https://0.0.0.0:2379,https://0.0.0.0:4001"));
    expect(planOf(surveyed).problems).toEqual([]);
    expect(planOf(withSettings(surveyed, { "snapshot-count": "6000" })).problems).toMatchObject([
      { code: "E_CLIENTS_REFUSED", member: "b", message: expect.stringMatching(/at https:..0.0.0.0:4001$/) },
    ]);
  });
});

describe("the host of an adopted member", () => {
  const disk = { freeBytes: 2 ** 40, readOnly: false, noExec: false, mount: "/opt", real: "/opt" };
  test.each<[string, string, Partial<Reachable>]>([
    [
      "does not allow programs in its folder of binaries",
      "E_NOEXEC",
      { disks: { "/opt/etcd": { ...disk, noExec: true } } },
    ],
    ["has a read-only folder of binaries", "E_READ_ONLY", { disks: { "/opt/etcd": { ...disk, readOnly: true } } }],
    ["has an old systemd", "E_NO_SYSTEMD", { systemd: 238 }],
  ])("%s: needs no changes, but fails with %s before the first restart", (_, code, fault) => {
    const withFault = adoptedSurvey((__, name) => (name === "b" ? fault : {}));
    expect(codesOf(planOf(withFault))).toEqual([]);
    const plan = planOf(withSettings(withFault, { "snapshot-count": "6000" }));
    expect(plan.problems).toMatchObject([{ code, member: "b", severity: "refuse" }]);
    expect(plan.stages).toEqual([]);
  });
});

describe("an adopted member whose unit reads its folders from another file", () => {
  const change = { "snapshot-count": "6000" };

  test.each([
    ["`paths.data`", { kind: "empty" }],
    ["`paths.wal`", { kind: "foreign", found: ["member"] }],
  ] as const)("is not restarted without its data when %s is edited", (field, data) => {
    const plan = planOf(
      withSettings(
        adoptedSurvey(() => ({ data })),
        change,
      ),
    );
    const found = plan.problems.map(({ code, member, severity }) => `${severity} ${code} ${member}`);
    expect(found).toEqual(["a", "b", "c"].map((name) => `refuse E_DATA_ELSEWHERE ${name}`));
    expect(plan.problems[0]?.message).toContain(field);
  });
});

describe("an adopted member whose data belongs to another user", () => {
  const owned = (): Partial<Reachable> => ({ dataOwners: ["etcd", "root"] });
  const severities = (plan: ReturnType<typeof planOf>): string[] =>
    plan.problems.map(({ code, severity }) => `${severity} ${code}`);

  test("is adopted and left running, with a warning", () => {
    expect(severities(acceptance(spec, foreign(owned)))).toEqual(["warn E_DATA_OWNER"]);
    expect(severities(planOf(adoptedSurvey(owned)))).toEqual(["warn E_DATA_OWNER"]);
  });

  test("is not restarted", () => {
    const plan = planOf(withSettings(adoptedSurvey(owned), { "snapshot-count": "6000" }));
    expect(severities(plan)).toEqual(["refuse E_DATA_OWNER"]);
    expect(plan.problems[0]).toMatchObject({ expected: "etcd", found: "root on a, root on b, root on c" });
  });
});

describe("the marker of an adopted member", () => {
  const service = { config: undefined, fingerprint: "f" } as Reachable["service"];
  const adopted = { process: "f", unit: "u", config: "c" };

  test("is read as it was written, without incomplete parts", () => {
    expect(readMarker(markerText({ member: "a", clusterId: "1", adopted }))).toEqual({ clusterId: "1", adopted });
    expect(readMarker('{"member":"a","clusterId":"1","adopted":{"process":"f"}}')).toEqual({
      clusterId: "1",
      adopted: undefined,
    });
  });

  test("is valid only for the process that it was written for", () => {
    const mark = { clusterId: "1", adopted };
    expect(acceptedIn(mark, service, true)).toEqual({ config: "c", adopted: { unit: "u", config: "c" } });
    expect(acceptedIn(mark, { ...service, fingerprint: "g" }, true).config).toBe("");
    expect(acceptedIn(mark, service, false).config).toBe("");
  });

  test("is ignored for a process that quorate started", () => {
    expect(acceptedIn({ clusterId: "1", adopted }, { ...service, config: "own" }, true)).toEqual({ config: "own" });
    expect(acceptedIn(undefined, service, true)).toEqual({ config: "" });
  });
});

test.each([
  [" --peer-cert-allowed-cn=shared", false],
  ["", true],
])("with supplied certificates and a peer name that 0.2.0 ignored, a unit with %j restarts: %s", (flag, restarts) => {
  const supplied = Object.fromEntries(spec.members.map(({ name }) => [name, { cert: "/etcd.pem", key: "/key.pem" }]));
  const ignored = { ...spec, tls: { ...spec.tls!, supplied } };
  const named = { ...spec, tls: { ...ignored.tls, peerName: "shared" } };
  const unit = `${foreignUnit.trimEnd()}${flag}\n`;
  const surveyed = foreign((_host, name) => {
    const adopted = { ...adoptedMarkerOf(name, ignored), unit: digestOf(unit) };
    const marker = markerText({ member: name, clusterId: formed.formed?.clusterId ?? "", adopted });
    return { marker, texts: { [spec.members[0]!.paths.unit]: unit } };
  });
  const observed = observedForUnits(named, surveyed.observation);
  const plan = planOf({ ...surveyed, outlook: undefined, spec: { ...named, ...observed } });
  expect([stepsOf(plan).includes("restart-member a"), codesOf(plan)]).toEqual([restarts, []]);
});

describe("the changed settings of adopted members", () => {
  const edited = { "snapshot-count": "6000" };

  test("have the old value of the running process", () => {
    const running: EtcdStart = {
      arguments: ["/root/local/bin/etcd", "--snapshot-count=5000"],
      environment: {},
      configuration: undefined,
    };
    const plan = planOf(
      withSettings(
        adoptedSurvey(() => ({ foreignStart: { running, next: running } })),
        edited,
      ),
    );
    expect(plan.settings?.changed).toContainEqual({
      name: "--snapshot-count",
      from: "5000",
      to: "6000",
      members: ["a", "b", "c"],
    });
  });

  test("are unknown when the process was not read", () => {
    expect(planOf(withSettings(adoptedSurvey(), edited)).settings).toEqual({ changed: [], unknown: ["a", "b", "c"] });
  });
});
