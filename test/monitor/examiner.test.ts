/** When `quorate serve` collects more than it observes anyway, and how long that counts. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { Examiner } from "../../src/serve/monitor/examiner.ts";
import type { ApiState } from "../../src/jobs/watch/api.ts";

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

interface Scene {
  seconds: number;
  observed: ApiState;
  downHosts?: string | undefined;
  readonly startedAt: number[];
}

function examining(collect: () => Promise<ClusterEvidence> = async () => evidence) {
  const scene: Scene = { seconds: 0, observed: stateWith(), startedAt: [] };
  const examiner = new Examiner({
    settleMs: 5_000,
    pauseMs: 30_000,
    now: () => scene.seconds * 1000,
    observed: () => scene.observed,
    downHosts: () => scene.downHosts,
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

test("faults that alternate shorten only the first pauses", async () => {
  const { scene, until } = examining();
  await until(160, () => (scene.observed = stateWith(scene.seconds % 20 < 10 ? "a" : "b")));
  expect(scene.startedAt).toEqual([5, 15, 25, 35, 45, 65, 95, 125, 155]);
});

test("a member that its host shows to be down is examined at once, and again whenever that host changes", async () => {
  const { scene, until } = examining();
  scene.observed = stateWith("a");
  await until(260, () => (scene.downHosts = scene.seconds >= 220 && scene.seconds < 225 ? "without data" : "stopped"));
  expect(scene.startedAt).toEqual([0, 30, 90, 210, 220, 225, 255]);
});

test("a cause that an examination has found is no news when the frequent observation finds it too", async () => {
  const { scene, until } = examining();
  scene.downHosts = "stopped";
  await until(40, () => {
    scene.observed = { ...stateWith("a"), diagnosis: scene.seconds < 5 ? undefined : diagnose(evidence) };
  });
  expect(scene.startedAt).toEqual([0, 30]);
});

test("a crash loop is no change of its host", async () => {
  const { scene, until } = examining();
  scene.observed = stateWith("a");
  await until(220, () => (scene.downHosts = scene.seconds % 2 === 0 ? "stopped" : undefined));
  expect(scene.startedAt).toEqual([0, 30, 90, 210]);
});

test("a host that changes all the time shortens only the first pauses", async () => {
  const { scene, until } = examining();
  scene.observed = stateWith("a");
  await until(100, () => (scene.downHosts = `${scene.seconds}`));
  expect(scene.startedAt).toEqual([0, 1, 2, 3, 30, 60, 90]);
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
