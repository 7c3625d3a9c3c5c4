/** doctor says what must not be done while a restart can destroy the only copy of the data. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { doctorLines, planningLines } from "../../src/render/doctor-text.ts";
import { answer } from "../../src/render/report/answer.ts";
import { plain } from "../../src/render/style.ts";
import { readRecordings } from "../repairs/recordings.ts";
import { everyLook } from "./recorded-evidence.ts";
import { healthy } from "./sample-evidence.ts";

const recordings = readRecordings();

function recorded(id: string, platform?: string): ClusterEvidence {
  const { bundle = "" } = recordings.find((one) => one.case.id === id) ?? {};
  const { evidence } = JSON.parse(bundle) as { evidence: ClusterEvidence };
  return { ...evidence, access: { ...evidence.access, platform: platform ?? evidence.access.platform } };
}

function lookAt(name: string, platform: string): ClusterEvidence {
  const { evidence = healthy } = everyLook().find((look) => look.name.startsWith(name)) ?? {};
  return { ...evidence, access: { ...evidence.access, platform } };
}

const cautionsIn = (evidence: ClusterEvidence): [string, readonly string[]][] =>
  (diagnose(evidence).cautions ?? []).map(({ id, members }) => [id, members]);

const layout = { style: plain, width: 80, brief: true };

/** Two of three pods have lost their volumes. */
const besideEmptied = recorded("pods-208", "bitnami-chart");

test("the survivor beside Bitnami's emptied pods must not be restarted", () => {
  expect(cautionsIn(besideEmptied)).toEqual([["script-deletes-data", ["etcd-2"]]]);
});

test("the caution comes before the cause and the advice, also while the repair is planned", () => {
  const diagnosis = diagnose(besideEmptied);
  for (const lines of [doctorLines, planningLines].map((render) => render(diagnosis, besideEmptied, layout)))
    expect(lines[lines.indexOf("") + 1]).toMatch(/^ {2}do not {4}restart etcd-2 or delete its pod/);
});

test("the report has the caution before the advice", async () => {
  expect(String(await answer(diagnose(besideEmptied)))).toMatch(/Do not.*restart etcd-2.*Next/s);
});

test("Bitnami's containers are restarted, and have no pods", () => {
  const [caution] = diagnose(recorded("docker-12", "bitnami-container")).cautions ?? [];
  expect(caution?.doNot).toMatch(/^restart \S+ before the repair$/);
});

test("a member of another cluster than the others may have the only copy of its writes", () => {
  const evidence = lookAt("a member of the file with the data of another cluster", "bitnami-chart");
  expect(cautionsIn(evidence).map(([id]) => id)).toEqual(["script-deletes-data"]);
});

test.for([
  ["no script deletes data", recorded("pods-208")],
  ["the others are damaged, and so form no cluster", recorded("pods-236", "bitnami-chart")],
  ["the others have the data and a quorum", recorded("docker-210", "bitnami-container")],
] as const)("there is no caution where %s", ([, evidence]) => {
  expect(diagnose(evidence).cautions).toBeUndefined();
});

test("a chart that restores its snapshot at a start without a quorum is named by its variable", () => {
  const evidence = { ...recorded("pods-236", "bitnami-chart"), restoresAtStart: "ETCD_DISASTER_RECOVERY" };
  const [caution] = diagnose(evidence).cautions ?? [];
  expect(caution?.id).toBe("script-restores-snapshot");
  expect(caution?.doNot).toContain("ETCD_DISASTER_RECOVERY");
});

const position = { raftTerm: 2, raftIndex: 99, revision: 50, databaseBytes: 1 };

const servingOn = (name: string, fileSystem: string): MemberEvidence => ({
  name,
  id: name,
  api: { state: "serving", url: `http://${name}:2379`, leaderId: "a", isLearner: false, ...position },
  host: {
    state: "reached",
    process: { state: "running" },
    disk: { mount: "/data", fileSystem, freeBytes: 2 ** 32, isReadOnly: false },
  },
});

const onFileSystems = (...fileSystems: readonly string[]): ClusterEvidence => ({
  ...healthy,
  members: fileSystems.map((fileSystem, index) => servingOn("abc".charAt(index), fileSystem)),
});

test("that chart gets no caution while all its members serve", () => {
  expect(cautionsIn({ ...onFileSystems("xfs", "xfs", "xfs"), restoresAtStart: "ETCD_DISASTER_RECOVERY" })).toEqual([]);
});

test("data in memory gets a caution only if no other member has it on a disk", () => {
  expect(cautionsIn(onFileSystems("tmpfs"))).toEqual([["data-in-memory", ["a"]]]);
  expect(cautionsIn(onFileSystems("tmpfs", "tmpfs", "xfs"))).toEqual([]);
});
