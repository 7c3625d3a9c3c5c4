/** status and doctor ask the same judges, and differ only in their evidence. */
import { describe, expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { withCollected } from "../../src/engine/diagnosis/evidence/merge.ts";
import { evidenceOf } from "../../src/engine/diagnosis/evidence/of-observation.ts";
import { withoutSecrets } from "../../src/engine/diagnosis/evidence/without-secrets.ts";
import { judgeCluster } from "../../src/engine/diagnosis/verdict/judge-cluster.ts";
import { verdictOn } from "../../src/engine/diagnosis/verdict/observe-answers.ts";
import { evidenceShape } from "../../src/jobs/doctor/bundle-shape.ts";
import { answering, refusing } from "./evidence.ts";
import { answersWith, type NodeChange } from "./nodes.ts";

const manifest = "/etc/kubernetes/manifests/etcd.yaml";
const failed: NodeChange = { endpoint: refusing, service: { state: "failed" } };
const line = (level: string, msg: string, more = {}): string => JSON.stringify({ level, ts: new Date(), msg, ...more });
const portTaken = line("fatal", "discovery failed", {
  error: "listen tcp 10.64.3.9:2380: bind: address already in use",
});
const idsOf = (causes: readonly { readonly id: string }[]): string[] => causes.map(({ id }) => id);

function examined(change: NodeChange): ClusterEvidence {
  const answers = answersWith(change);
  return evidenceOf(answers, judgeCluster(answers));
}

test("status keeps its general ID where doctor has a finer one, and both have the same steps", () => {
  const evidence = examined({ ...failed, service: { state: "failed", logTail: [portTaken] } });
  const { findings } = diagnose(evidence);
  expect([idsOf(evidence.verdict?.causes ?? []), idsOf(findings)]).toEqual([["process-failed"], ["port-taken"]]);
  expect(evidence.verdict).toMatchObject({ steps: findings[0]?.steps, commands: findings[0]?.commands });
});

test("why etcd has ended comes before the advice to put its manifest back", () => {
  const change = {
    ...failed,
    node: { manifest: "stopped" },
    service: { state: "stopped", logTail: [portTaken] },
  } as const;
  expect(idsOf(judgeCluster(answersWith(change)).causes)).toEqual(["port-taken", "manifest-stopped"]);
});

test("a pod that fails for an unknown reason is not merely to be started, which stops its control plane", () => {
  expect(judgeCluster(answersWith(failed))).toMatchObject({
    causes: [{ id: "not-running" }],
    commands: [
      ["quorate", "logs", "c"],
      ["quorate", "up"],
    ],
  });
});

test("a finding comes from the evidence, and not from the causes in its verdict", () => {
  const evidence = examined({ node: { hasKubelet: false } });
  const verdict = evidence.verdict && { ...evidence.verdict, causes: [] };
  expect(idsOf(diagnose({ ...evidence, verdict }).findings)).toEqual(["kubelet-stopped"]);
});

test("a bundle whose facts about a node have another shape is refused", () => {
  const text = JSON.stringify(
    withoutSecrets(examined({ node: { manifestCopies: ["/copy"] } })).members[2]?.installation,
  );
  const bundleWith = (installation: string): unknown => ({
    at: 0,
    access: { kind: "cluster-file", flags: "" },
    sources: [],
    members: [{ name: "c", installation: JSON.parse(installation) as unknown }],
  });
  expect(evidenceShape.safeParse(bundleWith(text)).error).toBeUndefined();
  expect(evidenceShape.safeParse(bundleWith(text.replace('["/copy"]', "[7]"))).success).toBe(false);
});

test.each<[string, NodeChange, string]>([
  ["nothing is wrong", {}, "healthy"],
  ["kubelet is stopped", { node: { hasKubelet: false } }, "degraded"],
])("the verdict that loads the judges late is the same when %s", async (_, change, state) => {
  const answers = answersWith(change);
  expect(await verdictOn(answers)).toEqual({ ...judgeCluster(answers), state });
});

test("the judges are loaded for a twin, although all members serve and no host was observed", async () => {
  const { observation, ...answers } = answersWith();
  const etcd = { ...observation.etcd, c: answering("3", "1", { twinOf: "https://10.64.3.10:2379" }) };
  const { causes } = await verdictOn({ ...answers, observation: { ...observation, hosts: {}, etcd } });
  expect(idsOf(causes)).toEqual(["shared-member-id"]);
});

describe("a manifest that kubelet cannot parse", () => {
  const stoppedByKubelet = { state: "failed", logTail: [line("info", "received signal; shutting down")] } as const;
  const text = "kind: Pod\nspec:\n  containers:\n  - command:\n    - etcd\n   - --password=hush\n    name: etcd\n";

  test("is named with its file and line, and without its text", () => {
    const evidence = examined({ ...failed, service: stoppedByKubelet, host: { texts: { [manifest]: text } } });
    const expected = [{ id: "manifest-invalid", what: expect.stringContaining(`${manifest}, line 6`) }];
    expect(evidence.verdict?.causes).toMatchObject(expected);
    expect(diagnose(evidence).findings).toMatchObject(expected);
    expect(JSON.stringify(evidence)).not.toContain("hush");
  });

  test.each([
    ["repeats", 5_000, "manifest-invalid"],
    ["has stopped repeating", 600_000, "stopped-by-signal"],
  ])("shows in a complaint that kubelet %s", (_, ageMs, id) => {
    const evidence = examined({ ...failed, service: stoppedByKubelet });
    const said = `E1226 19:00:00.000000 612 file.go:187] "Could not process manifest file" err="${manifest}: couldn't parse as pod(yaml: line 17: did not find expected key), please check config file" path="${manifest}"`;
    const supervisor = { kind: "kubelet", state: "failed", log: [{ at: evidence.at - ageMs, text: said }] } as const;
    const host = { state: "reached", process: { state: "absent" }, supervisor } as const;
    const { findings } = diagnose(withCollected(evidence, { members: [{ name: "c", host }], sources: [] }));
    expect(idsOf(findings)).toEqual([id]);
    expect(findings[0]?.what.includes(`${manifest}, line 17`)).toBe(id === "manifest-invalid");
  });
});
