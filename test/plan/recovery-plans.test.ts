/** Plans of a recovery from a, and what refuses them. */
import { expect, it } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { silent } from "../../src/engine/observe/facts.ts";
import type { EndpointObservation } from "../../src/engine/observe/observation.ts";
import type { RecoveryRecord } from "../../src/engine/observe/recovery-record.ts";
import { checkedPlan } from "../../src/engine/plan/checked-plan.ts";
import { converge } from "../../src/engine/plan/converge.ts";
import { withDenials } from "../../src/engine/plan/hazards/recovery.ts";
import { behindFence, startCheck } from "../../src/engine/plan/restoration.ts";
import { keptOnDisk } from "../../src/engine/plan/rules/move-foreign-data.ts";
import { removeCorruptMember } from "../../src/engine/plan/rules/rebuild.ts";
import { noUpkeep } from "../../src/engine/plan/upkeep.ts";
import type { Choice, Diagnosis } from "../../src/engine/recovery/diagnosis.ts";
import { observationOf, problemsIn, type Situation } from "./observed.ts";
import { pageOf } from "./outline.ts";
import { killedAfter, otherwise } from "./world-of.ts";

/** As an earlier release has recorded it. */
const fenced: RecoveryRecord = {
  ...{ clusterId: "f", serial: 2, phase: "begun", survivor: "a", copy: "aside-1" },
  ...{ removes: ["b", "c"], removedBefore: [], revision: "7", hash: "", bumpTo: "17" },
};
const record: RecoveryRecord = { ...fenced, term: "12", fence: false };
const loss = { keep: 9n, revision: 7n, unapplied: 0n, dropped: [], ahead: [], unread: [] };
const source = {
  memberId: "a",
  database: "db",
  snapshot: undefined,
  replaysV2: false,
  mayLackV2: false,
  hasSoundLog: true,
};
const choice: Choice = { survivor: "a", why: "", loss, lastTerm: 2n, lastIndex: 9n, removes: ["b", "c"], source };
const folders = [{ path: "/var/lib/etcd", staged: "/var/lib/etcd.aside-staged", aside: "/var/lib/etcd.aside-1" }];
const down = { ...silent, process: "stopped", config: "", peer: "unknown" } as const;
const away = { ...down, reachable: "no", process: "unknown", data: "unknown" } as const;
const resumed = { case: "unfinished", choice: undefined } as const;

const lost = (diagnosis: Partial<Diagnosis> = {}, { of, ...rest }: Situation = {}): Situation => ({
  request: {
    goal: "recovered",
    diagnosis: { case: "quorum-lost", summary: "", members: [], choice, record, folders, ...diagnosis },
  },
  ...{ of: { b: down, c: { ...down, data: "absent" }, ...of }, ...rest },
});
const at = (phase: RecoveryRecord["phase"], serial = 2): Situation => ({
  facts: { recovery: { ...record, phase, serial } },
});
const caseOf = (which: Diagnosis["case"]): Partial<Diagnosis> => ({
  case: which,
  members: ["b", "c"],
  record: undefined,
  choice: undefined,
});
const { spec } = otherwise({}).request;
const data = spec.members[0]?.paths.data ?? "";

it("the plans of a recovery", async () => {
  const bothAway = { b: away, c: away };
  const situations = {
    "b is damaged, and c is empty": lost(),
    "the hosts of b and c are down, without a bump": lost({ record: { ...record, bumpTo: "0" } }, { of: bothAway }),
    "data folders are mount points": lost({}, { of: { all: { mountPoints: [data] }, c: away } }),
    "the data of a is half exchanged": lost(resumed, {
      ...at("alone"),
      of: { ...bothAway, a: { ...down, enabled: "no", data: "absent", staged: "aside-1" } },
    }),
    "an earlier release has made a run alone, and not recorded that": lost(
      { ...resumed, record: fenced },
      { facts: { recovery: fenced }, of: bothAway },
    ),
    "b has returned meanwhile": lost(resumed, {
      ...at("checked"),
      of: { b: { ...down, listed: "absent" }, c: { ...away, listed: "absent" } },
    }),
    "the host of a is down at the end": lost(resumed, { ...at("checked"), of: { a: away, b: {}, c: {} } }),
    "b and c are stopped": lost(caseOf("stopped"), { of: { a: down, c: down } }),
    "b and c are old members": lost(caseOf("old-members"), { of: { b: { enabled: "no" } } }),
    "old local members": lost(caseOf("old-members"), {
      of: { b: {} },
      spec: { service: { ...spec.service, kind: "process" } },
    }),
    "there is no diagnosis": { request: { goal: "recovered" } } satisfies Situation,
  };
  const page = pageOf(Object.entries(situations).map(([title, one]) => [title, otherwise(one)]));
  await expect(page).toMatchFileSnapshot("__golden__/recovery.txt");
});

it("a run that is killed after any stage is continued to the same end", () => {
  const start = otherwise(lost());
  const { stages, after } = converge(start.request, start.facts, []);
  for (const count of stages.keys()) {
    const { request, facts } = killedAfter(count, start);
    expect(converge(request, facts, []).after.members).toEqual(after.members);
  }
});

it("a member that runs on another's data is stopped before a sound one is started", () => {
  const stopped = { ...caseOf("stopped"), members: ["b"] };
  const { request, facts } = otherwise(lost(stopped, { of: { c: { data: "foreign", dataOf: "a" } } }));
  const steps = converge(request, facts, []).stages.flatMap((stage) => stage.steps);
  expect(steps.map(({ kind, member }) => `${kind} ${member}`)).toEqual(["disable-member c", "start-member b"]);
});

it("the survivor is stopped only when its new data is tried, and starts once, for clients", () => {
  const { request, facts } = otherwise(lost());
  const steps = converge(request, facts, []).stages.flatMap((stage) => stage.steps);
  const own = steps.filter(({ member, kind }) => member === "a" && kind !== "note-recovery").map(({ kind }) => kind);
  expect(own.join(" ")).toBe(
    "copy-data disable-member remove-others install-unit start-member check-survivor install-unit compare-data",
  );
  expect(JSON.stringify(steps)).not.toContain("127.113.0.1");
  expect(steps.find(({ kind }) => kind === "remove-others")).toMatchObject({ ids: ["b", "c"], keep: "9", last: "2/9" });
  expect(steps.find(({ kind }) => kind === "check-survivor")).toMatchObject({ others: ["b", "c"], revision: "17" });
});

it.each([
  ["leaves out etcd's check of the peers' hashes, which is back before one joins", {}, "false start true join join"],
  ["keeps a check of the peers' hashes that the file asks for", { [startCheck]: "true" }, "true start join join"],
])("the survivor's start %s", (_, settings, expected) => {
  const { request, facts } = otherwise(lost({}, { spec: { etcd: { ...spec.etcd, settings } } }));
  const steps = converge(request, facts, []).stages.flatMap((stage) => stage.steps);
  const order = steps.flatMap((step) => {
    if (step.kind === "add-member") return "join";
    if (step.member !== "a") return [];
    if (step.kind === "install-unit") return /initial-corrupt-check=(\w+)/.exec(step.text)?.[1] ?? "unset";
    return step.kind === "start-member" ? "start" : [];
  });
  expect(order.join(" ")).toBe(expected);
});

it("in the recovery of an earlier release, units are fenced until the data is compared", () => {
  const { request, facts } = otherwise(lost({ ...resumed, record: fenced }, { facts: { recovery: fenced } }));
  const steps = converge(request, facts, []).stages.flatMap((stage) => stage.steps);
  const order = steps.flatMap((step) => {
    if (step.kind === "install-unit") return step.text.includes("127.113.0.1") ? "fenced" : "open";
    return step.kind === "compare-data" ? "compared" : [];
  });
  expect(order.join(" ")).toBe("fenced fenced fenced compared open open open");
});

it("a member that cannot join while a lost learner is listed is not compared", () => {
  const of = { b: { ...away, learner: true }, c: { ...down, data: "absent", listed: "absent" } } as const;
  const { request, facts } = otherwise(lost(resumed, { ...at("checked"), of }));
  const steps = converge(request, facts, []).stages.flatMap((stage) => stage.steps);
  expect(steps.find(({ kind }) => kind === "compare-data")).toMatchObject({ members: ["a"] });
});

it("a stopped member starts with the unit that it has", () => {
  const { request, facts } = otherwise(
    lost({ ...caseOf("stopped"), units: { b: { config: "own", version: "3.4.1" } } }),
  );
  expect(converge(request, facts, []).stages[0]?.steps).toMatchObject([{ config: "own", version: "3.4.1" }]);
});

const led = (...leaders: string[]): Situation => ({
  observation: {
    etcd: Object.fromEntries(
      leaders.map((leaderId) => [leaderId, { state: "serving", status: { leaderId } } as EndpointObservation]),
    ),
  },
});
const objections = [{ code: "E_MAY_SERVE", member: "b", message: "" }] as const;
const unreached = (name: string, code: QuorateError["code"]): Situation => ({
  hosts: { [name]: { reach: "unreachable", error: new QuorateError(code, "no") } },
});
/** As `planRecovery` hands the diagnosis to the planner. */
function lostWithout(diagnosis: Partial<Diagnosis>, hosts: Situation): Situation {
  const found = lost(diagnosis, hosts);
  const { request } = otherwise(found);
  return lost(withDenials(request.diagnosis!, { spec: request.spec, observation: observationOf(found) }), hosts);
}
const withoutSurvivor = (code: QuorateError["code"]): Situation =>
  lostWithout({ objections: [{ code: "E_NO_SURVIVOR", member: undefined, message: "" }] }, unreached("a", code));

it.each<[string, Situation, string[]]>([
  ["nothing is in the way", lost({}, led("0")), []],
  ["there is no diagnosis", { request: { goal: "recovered" } }, []],
  ["the diagnosis objects", lost({ objections }, led("a")), ["E_MAY_SERVE"]],
  ["no survivor is found, and a host is down", withoutSurvivor("E_SSH_TIMEOUT"), ["E_NO_SURVIVOR"]],
  ["no survivor is found, since a helper cannot start", withoutSurvivor("E_CONTAINER"), ["E_CONTAINER"]],
  ["no survivor is found, since sudo refuses", withoutSurvivor("E_SUDO_REFUSED"), ["E_SUDO_REFUSED"]],
  ["b may serve, and its host is down", lostWithout({ objections }, unreached("b", "E_SSH_TIMEOUT")), ["E_MAY_SERVE"]],
  ["b may serve, and has no helper", lostWithout({ objections }, unreached("b", "E_CONTAINER")), ["E_CONTAINER"]],
  [
    "b may serve, and c has no helper",
    lostWithout({ objections }, unreached("c", "E_CONTAINER")),
    ["E_CONTAINER", "E_MAY_SERVE"],
  ],
  ["a leader has appeared", lost({}, led("0", "a")), ["E_CHANGED"]],
  ["the cluster of one has a leader", lost(resumed, { ...at("alone"), ...led("a") }), []],
  ["an earlier recovery is done", lost({}, at("done", 1)), []],
  ["this recovery has begun", lost({}, at("begun")), []],
  ["another run has gone further", lost({}, at("alone")), ["E_CHANGED"]],
  ["a later recovery has begun", lost(resumed, at("begun", 3)), ["E_CHANGED"]],
  ["the file lacks the survivor", lost({ record: { ...record, survivor: "x" } }), ["E_NO_SURVIVOR"]],
  [
    "a port is taken",
    lost({}, { hosts: { b: { listeners: [{ port: 2379, pid: 9, command: "nc" }] } } }),
    ["E_PORT_TAKEN"],
  ],
  ["`up` comes in between", at("checked"), ["E_UNFINISHED"]],
  ["`up` meets a running old member", { ...at("done"), of: { b: { old: true } } }, ["E_SECOND_CLUSTER"]],
  ["`up` meets a stopped old member", { ...at("done"), of: { b: { ...down, old: true } } }, []],
])("refusals when %s", (_, situation, codes) => {
  expect(problemsIn(situation).flatMap(({ severity, code }) => (severity === "refuse" ? code : []))).toEqual(codes);
});

it.each([
  [{ learner: true, corrupt: true }, ["c"], true],
  [{ learner: true, corrupt: true }, [], false],
  [{ learner: true }, ["c"], false],
] as const)("a rebuilt member with %j, given up %j, is removed: %s", (c, replaceData, isRemoved) => {
  const { request, facts } = otherwise({ of: { c }, request: { replaceData, upkeep: { ...noUpkeep, rebuild: "c" } } });
  expect(removeCorruptMember(request, facts) !== undefined).toBe(isRemoved);
});

it("a log on a disk of its own is kept on that disk", () => {
  const a = memberNamed(spec, "a");
  const member = { ...a, paths: { ...a.paths, wal: "/log", walDir: "/log/wal" } };
  const { facts } = otherwise({ of: { a: { mountPoints: ["/log"] } } });
  expect(keptOnDisk(member, facts, "old").map(({ to }) => to)).toEqual([`${data}.old`, "/log/wal.old"]);
});

it("the fence keeps a start check that is set as a feature gate", () => {
  const settings = { "feature-gates": "InitialCorruptCheck=true" };
  expect(behindFence({ ...spec, etcd: { ...spec.etcd, settings } }).etcd.settings).not.toHaveProperty(startCheck);
});

it("counts only the survivor once it is a cluster of one", () => {
  const { request, facts } = otherwise(lost());
  const quorumAfter = new Map(converge(request, facts, []).stages.map(({ title, quorum }) => [title, quorum]));
  expect(quorumAfter.get("stop all members")).toBe("0 of 3 voters run, 2 needed");
  expect(quorumAfter.get("start a for clients")).toBe("1 of 1 voters run, 1 needed, 0 to spare");
});

it.each([
  [53, ["refuse"]],
  [33 + 191, ["refuse"]],
  [33 + 192, ["warn"]],
  [33 + 512, []],
] as const)("a survivor with a database of 33 MiB and %s MiB free: %j", (free, severities) => {
  const disk = { freeBytes: free * 2 ** 20, readOnly: false, noExec: false, mount: "/", real: "/" };
  const situation = lost({}, { hosts: { a: { databaseBytes: 33 * 2 ** 20, disks: { [data]: disk } } } });
  const { request, facts } = otherwise(situation);
  const { problems } = checkedPlan({ ...request, request, facts, observation: observationOf(situation) }, []);
  const ofRoom = problems.filter(({ code }) => code === "E_NO_SPACE");
  expect(ofRoom).toMatchObject(severities.map((severity) => ({ member: "a", severity })));
});
