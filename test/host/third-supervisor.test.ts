/** The product has no such supervisor: it is added with its scripts and one entry in the table. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { openLocalHost } from "../../src/adapters/host/local-host.ts";
import { quotePath } from "../../src/adapters/host/quote.ts";
import { scriptFiles } from "../../src/adapters/host/script-files.ts";
import type { Control, ControlContext } from "../../src/adapters/host/places/controls.ts";
import type { Supervisor, SupervisorKind } from "../../src/adapters/host/places/supervisor.ts";
import { supervisors } from "../../src/adapters/host/places/supervisors.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const kind = "switch" as SupervisorKind;

/** A member counts as running while a file beside its unit exists. */
const scripts = {
  "switch/on.sh": ': >"$1.on"',
  "switch/off.sh": 'rm -f -- "$1.on"',
  "switch/observe.sh": 'if [ -f "$1.on" ]; then section switch; fi',
};

const control = (file: keyof typeof scripts, { unitPath }: ControlContext): Control => ({
  intent: "turn the switch",
  file,
  args: [quotePath(unitPath)],
});

const bySwitch: Supervisor = {
  switchesUser: true,
  startsAtBoot: true,
  knowsReadiness: true,
  // The fake machines can start only units and run scripts.
  render: (launch) => ({ mode: "0640", text: `# by switch\n${supervisors.systemd.render(launch).text}` }),
  unmetNeeds: ({ name }, host) => (host.arch === "amd64" ? [] : [{ code: "E_ARCH", message: `${name} has no switch` }]),
  contains: () => false,
  loadedSettings: () => undefined,
  observationScripts: ({ service }) => [{ file: "switch/observe.sh", args: [quotePath(service.unitPath)] }],
  factsIn: (sections) => ({
    service: {
      installed: true,
      enabled: true,
      needsReload: false,
      state: sections.has("switch") ? "running" : "stopped",
      pid: undefined,
      config: undefined,
      executable: undefined,
      restarts: 0,
      logTail: [],
    },
  }),
  logSource: ({ paths }) => ({ kind: "file", path: `${paths.unit}.log` }),
  controls: {
    arrange: (actions) => actions,
    reload: () => undefined,
    enable: () => undefined,
    disable: () => undefined,
    start: (_action, context) => control("switch/on.sh", context),
    stop: (_action, context) => control("switch/off.sh", context),
    trial: ({ path }) => ({ file: "switch/on.sh", args: [quotePath(path)] }),
  },
  advice: { show: () => "switch show", stop: () => "switch off", keepStopped: () => "switch lock" },
};

const table = supervisors as Record<string, Supervisor>;
const files = scriptFiles() as Map<string, string>;

beforeAll(() => {
  table[kind] = bySwitch;
  for (const [file, text] of Object.entries(scripts)) files.set(file, text);
});
afterAll(() => {
  delete table[kind];
  for (const file of Object.keys(scripts)) files.delete(file);
});

function worldWithSwitch(): FakeWorld {
  const usual = sampleSpec();
  const spec: Spec = { ...usual, service: { ...usual.service, kind } };
  return new FakeWorld(spec);
}

it("builds a cluster with the file that a new supervisor renders, and then has nothing to do", async () => {
  const world = worldWithSwitch();
  const first = await attempt(world);
  expect(first.report?.outcome).toBe("done");
  const units = first.plan?.stages.flatMap(({ steps }) => steps).filter((step) => step.kind === "install-unit");
  expect(units?.map(({ mode, text }) => `${mode} ${text.split("\n")[0]}`)).toEqual(Array(3).fill("0640 # by switch"));
  expect((await attempt(world)).plan?.stages).toEqual([]);
});

it("refuses a host that does not meet the needs of a new supervisor", async () => {
  const world = worldWithSwitch();
  world.machine("b").arch = "arm64";
  const { plan } = await attempt(world);
  expect(plan?.problems).toContainEqual({
    code: "E_ARCH",
    member: "b",
    message: "b has no switch",
    severity: "refuse",
  });
});

it("starts, observes and stops a member on a real host with the scripts of a new supervisor", async () => {
  const state = mkdtempSync(join(tmpdir(), "quorate-switch-"));
  const service = { kind, unit: "etcd", unitPath: join(state, "unit") };
  const host = openLocalHost("a", { state, service, readIdentity: () => undefined });
  onTestFinished(async () => {
    await host.close();
    rmSync(state, { recursive: true });
  });
  const observeState = async (): Promise<string> => {
    const nothing = { texts: [], stats: [], digests: [], releases: [], ports: [], wal: undefined };
    const observed = await host.observe({ ...nothing, service, state, user: "nobody", data: join(state, "data") });
    return observed.reach === "reachable" ? observed.service.state : observed.error.message;
  };
  await host.act([{ do: "reload-units" }, { do: "enable", unit: "etcd" }, { do: "start", unit: "etcd" }]);
  expect(await observeState()).toBe("running");
  await host.act([{ do: "stop", unit: "etcd", graceSeconds: 1 }]);
  expect(await observeState()).toBe("stopped");
});
