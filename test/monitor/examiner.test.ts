/** When `quorate serve` collects more than it observes anyway, and how long that counts. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.js";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.js";
import { Examiner } from "../../src/serve/monitor/examiner.js";
import type { ApiState } from "../../src/jobs/watch/api.js";

const stateWith = (silent?: string): ApiState => ({
  health: silent === undefined ? "healthy" : "degraded",
  members: ["a", "b"].map((name) => ({ name, url: "", desired: true, role: name === silent ? "silent" : "follower" })),
});

const stopped = { id: "not-running", members: ["a"], what: "etcd does not run on a", evidence: [], next: "start it" };
const evidence: ClusterEvidence = {
  at: 0,
  access: { kind: "cluster-file", flags: "" },
  sources: [],
  members: [],
  verdict: { state: "degraded", summary: "a is silent", causes: [stopped], members: [] },
};

function examining(collect: () => Promise<ClusterEvidence> = async () => evidence) {
  const scene = { seconds: 0, observed: stateWith(), startedAt: [] as number[] };
  const examiner = new Examiner({
    settleMs: 5_000,
    pauseMs: 30_000,
    now: () => scene.seconds * 1000,
    observed: () => scene.observed,
    changed: () => undefined,
    collect() {
      scene.startedAt.push(scene.seconds);
      return collect();
    },
  });
  async function until(end: number, before?: () => void): Promise<void> {
    for (; scene.seconds < end; scene.seconds += 1) {
      before?.();
      await examiner.turn();
    }
  }
  return { scene, examiner, until };
}

test("a healthy cluster is not examined, nor one with a brief fault", async () => {
  const { scene, until } = examining();
  await until(600, () => (scene.observed = stateWith(scene.seconds % 60 < 3 ? "a" : undefined)));
  expect(scene.startedAt).toEqual([]);
});

test.each([
  ["succeeds", async () => evidence],
  ["fails", () => Promise.reject(new Error("no"))],
])("a fault that lasts is examined after pauses that grow to a limit, when that %s", async (_, collect) => {
  const { scene, until } = examining(collect);
  scene.observed = stateWith("a");
  await until(700);
  expect(scene.startedAt).toEqual([5, 35, 95, 215, 455, 695]);
});

test("faults that alternate do not shorten the pause", async () => {
  const { scene, until } = examining();
  await until(70, () => (scene.observed = stateWith(scene.seconds % 20 < 10 ? "a" : "b")));
  expect(scene.startedAt).toEqual([5, 35, 65]);
});

test("requests are answered, but not faster than the cluster is observed", async () => {
  const { scene, examiner, until } = examining();
  await until(12, () => examiner.request());
  expect(scene.startedAt).toEqual([0, 5, 10]);
});

test("a finding ends with the state in which it was found, and with a run", async () => {
  const { scene, examiner, until } = examining();
  scene.observed = stateWith("a");
  await until(10);
  expect(examiner.diagnosis?.findings).toMatchObject([{ id: "not-running" }]);
  examiner.outdate();
  expect(examiner.diagnosis).toBeUndefined();
  await until(40);
  expect(examiner.examination.diagnosis?.findings).toHaveLength(1);
  scene.observed = stateWith("b");
  expect([examiner.diagnosis, examiner.examination.diagnosis]).toEqual([undefined, undefined]);
});

test("a guess of the frequent observation that comes and goes does not displace what an examination found", async () => {
  const { scene, examiner, until } = examining();
  const found = diagnose(evidence);
  const guess = { ...found, findings: found.findings.map((finding) => ({ ...finding, id: "process-paused" })) };
  const shown = new Set<string | undefined>();
  await until(130, () => {
    scene.observed = { ...stateWith("a"), diagnosis: scene.seconds % 8 < 4 ? guess : undefined };
    if (scene.seconds > 5) shown.add(examiner.diagnosis?.findings[0]?.id);
  });
  expect([[...shown], scene.startedAt]).toEqual([["not-running"], [5, 35, 95]]);
});
