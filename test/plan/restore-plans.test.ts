/**
 * Plans of restores, from surveys of the fake world that are changed in one respect each.
 * @module-tag slow
 */
import { beforeAll, expect, it } from "vitest";
import { everyone } from "../../src/cluster-file/spec.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { HostObservation, Reachable } from "../../src/adapters/host/host.ts";
import { reachableHost } from "../../src/engine/observe/observation.ts";
import type { RestoreRecord } from "../../src/engine/observe/restore-record.ts";
import { restoreFolders } from "../../src/engine/observe/restore-folders.ts";
import type { Restoration } from "../../src/engine/plan/restoration.ts";
import { kindOf, type Step } from "../../src/engine/steps/kinds.ts";
import { planOf, survey, type PlanOptions, type Survey } from "../../src/jobs/run/survey/survey.ts";
import { CountingWorld, killedIn, restore, restoring, running } from "../fake/restoring.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const stages = [
  "stop the old",
  "start the members, still closed",
  "write the units",
  "stop the members that are closed",
] as const;
type Base = (typeof stages)[number] | "running" | "new" | "local" | "fewer" | "plaintext" | "to TLS" | "restored";
const bases = new Map<Base, Survey>();

beforeAll(async () => {
  const add = async (base: Base, world: CountingWorld, spec = world.spec): Promise<void> => {
    const session = world.session(undefined, spec);
    bases.set(
      base,
      await restoring({ asked: base === "restored" ? "again" : "" })(await survey(spec, session), session),
    );
  };
  const [world, plain] = [await running({ wal: true }), await running({ members: 1, tls: false })];
  await add("running", world);
  await add("fewer", world, sampleSpec({ members: 1, wal: true }));
  await add("new", new CountingWorld(sampleSpec({ members: 1 })));
  await add("local", await running({ kind: "process" }));
  await add("plaintext", plain);
  await add("to TLS", plain, sampleSpec({ members: 1 }));
  for (const stage of stages) {
    await restore(world, { fence: true, ...killedIn(stage) });
    await add(stage, world);
  }
  await restore(world);
  await add("restored", world);
});

type Change = (surveyed: Survey) => Survey & { options?: PlanOptions };
const data = "/var/lib/etcd";
const onB =
  (change: (host: Reachable) => Partial<HostObservation>): Change =>
  (surveyed) => {
    const { observation } = surveyed;
    const b = observation.hosts["b"] as Reachable;
    return {
      ...surveyed,
      observation: { ...observation, hosts: { ...observation.hosts, b: { ...b, ...change(b) } as HostObservation } },
    };
  };
const silent: Change = (surveyed) => ({ ...surveyed, observation: { ...surveyed.observation, etcd: {} } });
const stopped = onB(({ service }) => ({ service: { ...service, state: "stopped" }, listeners: [] }));
const away = (code: QuorateError["code"]) => onB(() => ({ reach: "unreachable", error: new QuorateError(code, "no") }));
const disks = (change: (path: string) => object) =>
  onB((host) => ({
    disks: Object.fromEntries(Object.entries(host.disks).map(([path, disk]) => [path, { ...disk, ...change(path) }])),
  }));
const marker = (clusterId?: string, mount = "/") =>
  onB((host) => ({
    marker: JSON.stringify({ ...(JSON.parse(host.marker ?? "") as object), mount, ...(clusterId && { clusterId }) }),
  }));
const wiped = onB(() => ({ data: { kind: "empty" } }));
const foreign = onB(() => ({ data: { kind: "member", clusterId: "f00", memberId: "1" } }));
const choose =
  (change: Partial<Restoration>): Change =>
  (surveyed) => ({ ...surveyed, restoration: { ...(surveyed.restoration as Restoration), ...change } });
const record =
  (change: Partial<RestoreRecord>): Change =>
  (surveyed) =>
    choose({ record: { ...(surveyed.restoration as Restoration).record, ...change } })(surveyed);
const etcd =
  (change: object): Change =>
  (surveyed) => ({ ...surveyed, spec: { ...surveyed.spec, etcd: { ...surveyed.spec.etcd, ...change } } });
const asking =
  (options: PlanOptions): Change =>
  (surveyed) => ({ ...surveyed, options });
const large = choose({ snapshot: { file: "/a.db", length: 2 ** 30, made: { a: [], b: [], c: [] } } });
const free = (mebibytes: number) => disks(() => ({ freeBytes: mebibytes * 2 ** 20 }));
const mounted = disks((path) => ({ mount: path }));
const up = [asking({ goal: "running" }), (surveyed: Survey) => ({ ...surveyed, restoration: undefined })];
const texts = (change: (path: string, text: string) => string) =>
  onB((host) => ({
    texts: Object.fromEntries(Object.entries(host.texts).map(([path, text]) => [path, change(path, text)])),
  }));

const cases: Record<string, [Base, ...Change[]]> = {
  "a running cluster": ["running"],
  "local members, behind the fence, without a trial": ["local", choose({ fence: true, skipHostChecks: true })],
  "the file sets the start check, without the fence": [
    "running",
    etcd({ settings: { "experimental-initial-corrupt-check": "true" } }),
  ],
  "continued behind the fence, with --no-fence": ["start the members, still closed", choose({ fence: false })],
  "a new host, with 3.4": ["new", (surveyed) => ({ ...surveyed, version: "3.4.37", hops: ["3.4.37"], from: "3.4.37" })],
  "no TLS, no version, and a lost host": ["plaintext", etcd({ version: undefined }), choose({ lost: ["z"] })],
  "TLS is new in the file": ["to TLS"],
  "b and c are no longer named; b has mount points": ["fewer", mounted],
  "the file sets the start check": [
    "start the members, still closed",
    etcd({ settings: { "experimental-initial-corrupt-check": "true" } }),
  ],
  "b is wiped, and has just enough room": [
    "running",
    silent,
    stopped,
    wiped,
    large,
    free(1216),
    (surveyed) => choose({ own: [...(surveyed.restoration?.own ?? []), "e0"] })(surveyed),
  ],
  "b lacks room": ["running", large, free(1215)],
  "this machine lacks room": ["local", large, free(3647)],
  "b is down": ["running", silent, away("E_SSH_TIMEOUT")],
  "b serves, but refuses the login": ["stop the old", away("E_SUDO_REFUSED")],
  "b serves, but its helper cannot start": ["stop the old", away("E_CONTAINER")],
  "b serves, but its sshd is down": ["stop the old", away("E_SSH_REFUSED")],
  "another cluster runs on b": ["running", foreign],
  "b has another cluster's data": ["running", silent, stopped, foreign],
  "b has another cluster's marker": ["running", silent, stopped, wiped, marker("f00")],
  "b's disk is not mounted": ["running", silent, stopped, wiped, marker(undefined, data)],
  "only room lacks, since b is named": [
    "running",
    silent,
    stopped,
    foreign,
    large,
    free(600),
    asking({ moveAside: ["b"] }),
  ],
  "only room lacks, since b has data on another disk": ["running", marker(undefined, data), large, free(600)],
  "only room lacks for a second restore": ["restored", large, free(600), record({ revision: "0" })],
  "another restore came first": ["restored", record({ number: 1 })],
  "continued after the beginning": ["stop the old"],
  "continued with other members and another version": [
    "stop the old",
    record({ clusterId: "f00", version: "3.5.1", bumpedTo: "99999" }),
  ],
  "continued too late, without b's new data": [
    "stop the old",
    record({ revision: "0" }),
    texts((path, text) => (path.includes("/restore.") ? "" : text)),
    foreign,
  ],
  "continued after the exchange, with b disabled": [
    "start the members, still closed",
    onB(({ service }) => ({ service: { ...service, enabled: false } })),
  ],
  "continued after the exchange, with b wiped": ["start the members, still closed", wiped],
  "continued after the check, with another version": ["stop the members that are closed", record({ version: "3.5.1" })],
  "continued with another version, while no old member serves": [
    "stop the old",
    silent,
    record({ revision: "0", version: "3.5.1" }),
  ],
  "continued with another version, while the new members serve": [
    "write the units",
    choose({ isChecked: false }),
    record({ revision: "0", version: "3.5.1" }),
  ],
  "continued after the check, with b down": ["write the units", away("E_SSH_TIMEOUT")],
  "continued with the new units, with b wiped": ["stop the members that are closed", stopped, wiped],
  "up, when only b has ended the restore": [
    "stop the members that are closed",
    texts((_, text) => text.replace('"checked"', '"done"')),
    ...up,
  ],
  "up, with a fenced unit": ["restored", texts((_, text) => text.replace("127.0.0.1", "127.113.0.1")), ...up],
  "up, after the restore": ["restored", ...up],
  "stop, during the restore": ["write the units", asking({ goal: "stopped" })],
};

function stepLine(step: Step): string {
  const details =
    step.kind === "note-restore"
      ? step.remove
      : step.kind === "exchange-data"
        ? [...step.folders.map(({ path }) => path), /listen-client-urls=\S+/.exec(step.file.text)]
        : step.kind === "retire-member"
          ? step.moves.map(({ path }) => path)
          : [];
  return [kindOf(step).title(step), ...details].filter(Boolean).join("; ");
}

function page([name, [base, ...changes]]: [string, (typeof cases)[string]]): string {
  const changed = changes.reduce<ReturnType<Change>>((surveyed, change) => change(surveyed), bases.get(base) as Survey);
  const folders = Object.fromEntries(
    everyone(changed.spec).map((member) => [
      member.name,
      restoreFolders(member, reachableHost(changed.observation, member.name), "T"),
    ]),
  );
  const plan = planOf(changed.restoration ? choose({ folders })(changed) : changed, {
    goal: "restored",
    suffix: "T",
    ...changed.options,
  });
  const steps = plan.stages.flatMap((stage) => [
    `  ${stage.title}: ${stage.steps.map(({ member }) => member).join(" ")}`,
    ...[
      ...new Set(stage.steps.filter(({ kind }) => !/^(st\w+-member|install-unit|check)/.test(kind)).map(stepLine)),
    ].map((line) => `    ${line}`),
  ]);
  const problems = plan.problems.map(
    ({ severity, code, message, next }) => `  ${severity} ${code}: ${message} -> ${next ?? ""}`,
  );
  return [`== ${name}`, ...problems, ...steps, ""].join("\n");
}

it("each restore has the expected plan", async () => {
  await expect(Object.entries(cases).map(page).join("\n")).toMatchFileSnapshot("__golden__/restore-plans.txt");
});

it.each([
  [{}, "100"],
  [{ "election-timeout": "5000" }, "5000"],
  [{ "heartbeat-interval": "50" }, undefined],
])("with the settings %j, the throw-away etcd of a host has the election timeout %s", (settings, expected) => {
  const { stages } = planOf(etcd({ settings })(bases.get("running") as Survey), { goal: "restored" });
  const steps = stages.flatMap((stage) => stage.steps);
  const timeoutIn = (text = ""): string | undefined => /election-timeout=(\d+)/.exec(text)?.[1];
  expect(timeoutIn(steps.find((step) => step.kind === "try-host")?.unit.text)).toBe(expected);
  expect(timeoutIn(steps.find((step) => step.kind === "exchange-data")?.file.text)).not.toBe("100");
});
