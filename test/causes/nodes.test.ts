/** The causes on kubeadm's nodes, in status, doctor and advise. */
import { expect, test } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { advise } from "../../src/engine/diagnosis/advice/advise.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { evidenceOf } from "../../src/engine/diagnosis/evidence/of-observation.ts";
import { judgeCluster } from "../../src/engine/diagnosis/verdict/judge-cluster.ts";
import { statusRows } from "../../src/render/status-rows.ts";
import { statusTable } from "../../src/render/status-table.ts";
import { plain } from "../../src/render/style.ts";
import { healthyCluster } from "../advise/healthy-cluster.ts";
import { testFolder } from "../pki/test-folder.ts";
import { testAuthority } from "../support/test-certificates.ts";
import { answering, refusing } from "./evidence.ts";
import { answersWith, kubeadmSpec, listed, type NodeChange } from "./nodes.ts";

const down: NodeChange = { endpoint: refusing, service: { state: "stopped" } };
const notReady = { apiServer: { ready: "no", why: "it does not run" } } as const;
const reset: NodeChange = {
  ...down,
  node: { manifest: "absent", controlPlane: [] },
  host: { data: { kind: "empty" } },
};
const copy = "/etc/kubernetes/manifests/api copy.yaml";

const cases: [id: string, next: string, change: NodeChange][] = [
  ["founded-anew", "`quorate recover`", { endpoint: { state: "silent", kind: "founded-anew", why: "it is empty" } }],
  ["stale-member", "`quorate up --remove c`, so that `kubeadm join", reset],
  ["manifest-missing", "put it back", { ...down, node: { manifest: "absent", ...notReady } }],
  ["manifest-stopped", "`quorate up`", { ...down, node: { manifest: "stopped", ...notReady } }],
  [
    "manifest-stopped",
    "`quorate up`",
    { node: { controlPlane: [{ program: "kube-apiserver", manifest: "stopped", runs: false }], ...notReady } },
  ],
  ["kubelet-stopped", "`systemctl start kubelet`", { node: { hasKubelet: false } }],
  ["kubelet-stopped", "`systemctl start kubelet`", { ...down, node: { hasKubelet: false, ...notReady } }],
  ["second-manifest", `\`mv '${copy}' /root/\``, { node: { manifestCopies: [copy] } }],
  ["api-server-not-ready", "read its log", { node: notReady }],
  [
    "api-server-not-ready",
    "put kube-apiserver.yaml back",
    { node: { controlPlane: [{ program: "kube-scheduler", manifest: "placed", runs: true }], ...notReady } },
  ],
];

test.each(cases)("%s is the only cause and finding, with %s", (id, next, change) => {
  const answers = answersWith(change);
  const verdict = judgeCluster(answers);
  const expected = [{ id, members: ["c"], next: expect.stringContaining(next) }];
  expect(verdict).toMatchObject({ state: "degraded", causes: expected });
  expect(diagnose(evidenceOf(answers, verdict))).toMatchObject({ findings: expected, unexplained: [] });
  expect(
    advise({
      ...healthyCluster(),
      site: { platform: "kubeadm", access: "cluster-file", quorateWords: [], members: [] },
      verdict,
    }),
  ).toMatchObject([{ id, do: verdict.next }]);
});

test.each<[string, NodeChange]>([
  ["all is well", {}],
  ["an API server cannot be asked", { node: { apiServer: { ready: "unknown", why: "no curl" } } }],
  ["a node has only etcd", { node: { controlPlane: [], ...notReady } }],
])("the cluster is healthy when %s", (_, change) => {
  expect(judgeCluster(answersWith(change)).state).toBe("healthy");
});

test("a member without data is kept from starting before its kubelet runs again", () => {
  const { causes } = judgeCluster(
    answersWith({ ...down, node: { hasKubelet: false }, host: { data: { kind: "empty" } } }),
  );
  expect(causes).toMatchObject([
    { id: "kubelet-stopped", next: expect.stringMatching(/manifests\.stopped`; then run `systemctl start kubelet`/) },
    { id: "data-missing" },
  ]);
});

test("an alarm comes before the fault of a node whose member serves", () => {
  const { observation, ...answers } = answersWith({ node: notReady });
  const etcd = { ...observation.etcd, a: answering("1", "1", { alarms: [{ memberId: "1", kind: "NOSPACE" }] }) };
  expect(judgeCluster({ ...answers, observation: { ...observation, etcd } }).next).toBe("run `quorate recover-space`");
});

test("a node whose reset has removed its member is told to join", () => {
  expect(judgeCluster(answersWith(reset, listed.slice(0, 2))).causes).toMatchObject([{ id: "node-left" }]);
});

test("without a quorum, a stale member is left to recover", () => {
  const { observation, ...answers } = answersWith(reset);
  const etcd = { a: answering("1", "0"), b: answering("2", "0"), c: refusing };
  expect(judgeCluster({ ...answers, reads: {}, observation: { ...observation, etcd } }).next).toBe(
    "run `quorate recover`",
  );
});

test.each([
  ["is listed", listed, "`quorate up --remove c`"],
  ["was removed", listed.slice(0, 2), "remove c from the cluster file"],
])("the step for a node that is gone, whose member %s", (_, members, next) => {
  const { observation, ...answers } = answersWith(down, members);
  const gone = { reach: "unreachable", error: new QuorateError("E_HOST_LOST", "no route") } as const;
  const hosts = { ...observation.hosts, c: gone };
  expect(judgeCluster({ ...answers, observation: { ...observation, hosts } }).next).toContain(next);
});

test("a silent member that the file does not name is removed by its ID", () => {
  const other = { id: "4d", name: "d", isLearner: false, peerUrls: ["https://10.64.3.10:2380"], clientUrls: [] };
  const { observation, ...answers } = answersWith({}, [...listed, other]);
  const etcd = { ...observation.etcd, "d@10.64.3.10:2380": refusing };
  expect(judgeCluster({ ...answers, observation: { ...observation, etcd } }).next).toContain(
    "`quorate up --remove 4d`",
  );
});

test("an expired client certificate of an API server is a cause while its connections last", () => {
  const { cert } = testAuthority(testFolder()).issue("apiserver");
  const texts = { "/etc/kubernetes/pki/apiserver-etcd-client.crt": cert };
  const { observation, ...answers } = answersWith({ host: { texts } });
  const verdict = judgeCluster({ ...answers, observation: { ...observation, at: Date.now() + 3 * 86_400_000 } });
  expect(verdict).toMatchObject({ state: "degraded", next: expect.stringContaining("`kubeadm certs renew all`") });
});

test("the table has a line of at most 80 columns for each pod, with its API server", () => {
  const { observation } = answersWith({ ...down, service: { state: "stopped", enabled: false }, node: notReady });
  const rows = statusRows(kubeadmSpec, observation).map((row) => ({
    ...row,
    member: `etcd-host-${row.member}`,
    dbSize: 12_000_000n,
    certificate: { state: "ok", notAfter: new Date(364.5 * 86_400_000).toISOString(), reasons: [] },
  }));
  const lines = statusTable(rows, 0, { style: plain, width: 80 }, false, true);
  expect(lines.slice(0, 4).map((line) => line.split(/ {2,}/).slice(-2))).toEqual([
    ["POD", "API"],
    ["running", "ready"],
    ["running", "ready"],
    ["absent", "not ready"],
  ]);
});
