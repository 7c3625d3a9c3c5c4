/**
 * For each goal: its plan is checked for what its steps need, and for nothing else.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { DiskFact } from "../../src/adapters/host/host.ts";
import { everyone, type Spec } from "../../src/cluster-file/spec.ts";
import { silent } from "../../src/engine/observe/facts.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { trustRoot } from "../../src/engine/observe/question.ts";
import { checkedPlan } from "../../src/engine/plan/checked-plan.ts";
import type { Goal, Plan } from "../../src/engine/plan/plan.ts";
import { noUpkeep } from "../../src/engine/plan/upkeep.ts";
import { withWayBack } from "../../src/jobs/restore/survey-undo.ts";
import { planOf, survey, type Survey } from "../../src/jobs/run/survey/survey.ts";
import { killedIn, restore, restoring, running } from "../fake/restoring.ts";
import { observationOf, type Situation } from "./observed.ts";
import { otherwise } from "./world-of.ts";

interface Sickness {
  readonly disk?: Partial<DiskFact>;
  readonly hasForeignList?: boolean;
  readonly lacksNames?: boolean;
}

const sicknesses = {
  E_READ_ONLY: { disk: { readOnly: true } },
  E_NO_SPACE: { disk: { freeBytes: 0 } },
  E_LIST_FOREIGN: { hasForeignList: true },
  E_NAME_UNRESOLVED: { lacksNames: true },
} satisfies Record<string, Sickness>;

type Code = keyof typeof sicknesses;

function sickened(spec: Spec, observation: Observation, { disk, hasForeignList, lacksNames }: Sickness) {
  const sound = { freeBytes: 2 ** 40, readOnly: false, noExec: false, mount: "/" };
  const hosts = everyone(spec).map((member) => {
    const { data, state, binaries } = member.paths;
    const paths = [data, state, binaries, trustRoot(spec, member), "/etc/systemd/system"];
    const disks = Object.fromEntries(paths.map((path) => [path, { ...sound, real: path, ...disk }]));
    return [member.name, { ...observation.hosts[member.name], disks }];
  });
  return {
    observation: { ...observation, hosts: Object.fromEntries(hosts), ...(hasForeignList && { lists: foreignList }) },
    unresolved: lacksNames ? Object.fromEntries(spec.members.map(({ peer }) => [peer.address, ["a"]])) : undefined,
  };
}

const foreignList = { a: "foreign" } as const;

const ofValues = (goal: Goal, situation: Situation) => async (sickness: Sickness) => {
  const { request, facts } = otherwise({ ...situation, request: { ...situation.request, goal } });
  return checkedPlan({ ...request, request, facts, ...sickened(request.spec, observationOf(situation), sickness) }, []);
};

const ofSurvey = (goal: Goal, surveyed: () => Promise<Survey>) => async (sickness: Sickness) => {
  const found = await surveyed();
  return planOf({ ...found, ...sickened(found.spec, found.observation, sickness) }, { goal });
};

function once<T>(work: () => Promise<T>): () => Promise<T> {
  let result: Promise<T> | undefined;
  return () => (result ??= work());
}

const beforeRestore = once(async () => {
  const world = await running();
  const session = world.session();
  return restoring()(await survey(world.spec, session), session);
});

const duringRestore = once(async () => {
  const world = await running();
  await restore(world, { fence: true, ...killedIn("start the members, still closed") });
  const session = world.session();
  return withWayBack(await survey(world.spec, session), session);
});

const beforeNewUser = once(async () => {
  const world = await running();
  const auth = { enabled: false, exclusive: false, roles: {}, users: { app: { roles: [], password: undefined } } };
  return survey({ ...world.spec, auth }, world.session());
});

const upkeep = (wanted: Partial<typeof noUpkeep>): Situation => ({ request: { upkeep: { ...noUpkeep, ...wanted } } });
const down = { ...silent, process: "stopped", config: "", peer: "unknown" } as const;
const recovery: Situation = {
  of: { b: down, c: down },
  request: {
    diagnosis: {
      case: "unfinished",
      summary: "",
      members: [],
      record: {
        ...{ clusterId: "f", serial: 1, phase: "begun", survivor: "a", copy: "aside-1", removes: ["b", "c"] },
        ...{ removedBefore: [], revision: "7", hash: "", bumpTo: "17", fence: false },
      },
    },
  },
};
const keys = { source: "a file", prefix: "/", created: 1, overwritten: 0, deleted: 0, digest: "1" };
const gone = { name: "c", id: "c", peerPortAnswers: false, isUnheard: false };
const every: Code[] = ["E_READ_ONLY", "E_NO_SPACE", "E_LIST_FOREIGN", "E_NAME_UNRESOLVED"];

type Case = readonly [title: string, plan: (sickness: Sickness) => Promise<Plan>, checked: readonly Code[]];

const cases: Record<Goal, readonly Case[]> = {
  running: [
    ["a start", ofValues("running", { members: "level (leads); level; stopped" }), ["E_READ_ONLY", "E_NO_SPACE"]],
    ["new settings", ofValues("running", { change: "settings" }), ["E_READ_ONLY", "E_NO_SPACE", "E_LIST_FOREIGN"]],
    [
      "a member that joins",
      ofValues("running", {
        of: { c: { ...down, data: "absent", marker: "no", unit: "absent", listed: "absent", listedPeerUrl: "" } },
      }),
      every,
    ],
  ],
  stopped: [["a stop", ofValues("stopped", {}), []]],
  "member-stopped": [
    ["a stop of one member", ofValues("member-stopped", { request: { only: ["b"] } }), ["E_READ_ONLY", "E_NO_SPACE"]],
  ],
  absent: [["a removal of all files", ofValues("absent", {}), ["E_READ_ONLY"]]],
  renewed: [
    [
      "a renewal",
      ofValues("renewed", { of: { all: { trust: "renewal-due" } } }),
      ["E_READ_ONLY", "E_NO_SPACE", "E_LIST_FOREIGN"],
    ],
  ],
  restarted: [["a restart", ofValues("restarted", {}), ["E_READ_ONLY", "E_NO_SPACE"]]],
  drilled: [["a transfer of leadership", ofValues("drilled", { request: { fault: "transfer-leadership" } }), []]],
  compacted: [["a compaction", ofValues("compacted", upkeep({ compactTo: "63" })), []]],
  defragmented: [["a defragmentation", ofValues("defragmented", upkeep({ force: true })), []]],
  writable: [
    [
      "the end of an alarm",
      ofValues("writable", { ...upkeep({ compactTo: "63" }), facts: { alarms: ["NOSPACE b"] } }),
      [],
    ],
  ],
  "keys-written": [["a write of keys", ofValues("keys-written", upkeep({ keys })), []]],
  "users-added": [["a new user", ofSurvey("users-added", beforeNewUser), []]],
  removed: [["a removal", ofValues("removed", upkeep({ removal: { matches: [], members: [gone] } })), []]],
  rebuilt: [
    [
      "a rebuild",
      ofValues("rebuilt", { ...upkeep({ rebuild: "c", condemned: ["c"] }), of: { c: { corrupt: true } } }),
      ["E_READ_ONLY", "E_NO_SPACE", "E_NAME_UNRESOLVED"],
    ],
  ],
  recovered: [["a recovery", ofValues("recovered", recovery), every]],
  restored: [["a restore", ofSurvey("restored", beforeRestore), every]],
  "restore-undone": [["the way back", ofSurvey("restore-undone", duringRestore), ["E_READ_ONLY", "E_NO_SPACE"]]],
};

describe.each(Object.entries(cases))("the goal %s", (_goal, own) => {
  it.each(own)("checks the needs of %s", async (_title, planWith, checked) => {
    const sound = await planWith({});
    expect([sound.stages.length > 0, sound.problems.filter(({ code }) => code in sicknesses)]).toEqual([true, []]);
    const found: string[] = [];
    for (const [code, sickness] of Object.entries(sicknesses))
      if ((await planWith(sickness)).problems.some((problem) => problem.code === code)) found.push(code);
    expect(found).toEqual(checked);
  });
});

const mebibyte = 2 ** 20;

it.each([
  ["rebuilt", 500 + 512, []],
  ["rebuilt", 500 + 192, ["warn"]],
  ["rebuilt", 500 + 191, ["refuse"]],
  ["recovered", 500 + 191, ["degraded"]],
  ["rebuilt", undefined, []],
] as const)("a member that is %s joins a database of 500 MiB with %s MiB free: %j", (goal, free, severities) => {
  const disk = { freeBytes: (free ?? 0) * mebibyte, readOnly: false, noExec: false, mount: "/", real: "/" };
  const situation: Situation = {
    of: { c: { ...down, data: "absent", listed: "absent", listedPeerUrl: "" } },
    request: { ...recovery.request, upkeep: { ...noUpkeep, rebuild: "c" }, goal },
    hosts: { a: { databaseBytes: 500 * mebibyte }, c: { disks: free === undefined ? {} : { "/var/lib/etcd": disk } } },
  };
  const { request, facts } = otherwise(situation);
  const { problems } = checkedPlan({ ...request, request, facts, observation: observationOf(situation) }, []);
  const ofRoom = problems.filter(({ code }) => code === "E_NO_SPACE");
  expect(ofRoom).toMatchObject(severities.map((severity) => ({ member: "c", severity })));
});
