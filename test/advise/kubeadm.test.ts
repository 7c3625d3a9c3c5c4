/** Advice for a cluster of kubeadm names kubeadm's way. */
import { expect, test } from "vitest";
import type { Remedy } from "../../src/base/errors/remedy.ts";
import { advise } from "../../src/engine/diagnosis/advice/advise.ts";
import type { AdvisedCluster } from "../../src/engine/diagnosis/advice/input.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { finds, healthy } from "../doctor/sample-evidence.ts";
import { healthyMember, withFlags, withMember, withStatus } from "./healthy-cluster.ts";

const ofKubeadm = (cluster: AdvisedCluster) =>
  advise({ ...cluster, site: { platform: "kubeadm", access: "cluster-file", quorateWords: [], members: [] } });
const manifest = "edit /etc/kubernetes/manifests/etcd.yaml";
const pod = { kind: "static-pod", enabled: true, restarts: 0, needsReload: false } as const;

test.each<[string, string, AdvisedCluster]>([
  ["alarm-nospace", manifest, withMember("a", { alarms: ["NOSPACE"] })],
  ["quota-near", manifest, withStatus("a", { dbSize: 2_000_000_000n, dbSizeInUse: 2_000_000_000n })],
  ["unsafe-no-fsync", manifest, withFlags("a", { "unsafe-no-fsync": "true" })],
  ["plaintext-clients", manifest, withFlags("a", { "listen-client-urls": "http://10.0.0.1:2379" })],
  ["corruption-unseen", "--feature-gates=", withFlags("a", { "feature-gates": undefined })],
  ["data-inconsistency-3.5", "`kubeadm upgrade`", withMember("a", healthyMember("a", "3.5.1"))],
  ["mixed-lines", "`kubeadm upgrade node`", withMember("a", healthyMember("a", "3.5.30"))],
  ["keeps-failing", "`quorate logs", withMember("a", { unit: { ...pod, restarts: 4 } })],
  [
    "certificates-due",
    "`kubeadm certs renew all`",
    withMember("a", { trust: { state: "renewal-due", daysLeft: 9, reasons: [] } }),
  ],
  [
    "certificates-wrong",
    "`kubeadm certs",
    withMember("a", { trust: { state: "wrong", daysLeft: 99, reasons: ["x"] } }),
  ],
])("%s names %s", (id, step, cluster) => {
  const all = ofKubeadm(cluster);
  expect(all.find((advice) => advice.id === id)?.do).toContain(step);
  expect(all.map((advice) => advice.do).join()).not.toMatch(
    /quorate (upgrade(?! --check)|certs renew|up`)|journalctl|cluster file/,
  );
});

test("it is no finding that etcd does not compact by itself", () => {
  const cluster = withFlags("a", { "auto-compaction-retention": undefined });
  expect(advise(cluster).map(({ id }) => id)).toContain("no-auto-compaction");
  expect(ofKubeadm(cluster).map(({ id }) => id)).not.toContain("no-auto-compaction");
});

test.each<[Remedy, string]>([
  [{ kind: "remove-flags", members: ["a"], flags: ["enable-v2"] }, `remove --enable-v2: ${manifest}`],
  [
    { kind: "set-flags", members: [], flags: { "heartbeat-interval": "200", "election-timeout": "2000" } },
    `set --heartbeat-interval=200 and --election-timeout=2000: ${manifest}`,
  ],
  [{ kind: "replace-ca" }, "kubeadm has no command that replaces a CA"],
])("doctor's step for %j is kubeadm's", (remedy, expected) => {
  const stepOn = (platform?: string) =>
    diagnose({ ...healthy, access: { kind: "cluster-file", flags: "", platform } }, [
      finds("a", { remedies: [remedy] }),
    ]).findings[0]?.next;
  expect(stepOn("kubeadm")).toContain(expected);
  expect(stepOn()).not.toContain("kubeadm");
});
