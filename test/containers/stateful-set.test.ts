/** Pods that do not exist, with a kubectl that prints fixed objects. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { jsonLine, read } from "../doctor/logs/reading.ts";
import { healthy } from "../doctor/sample-evidence.ts";

const urlOf = (pod: string): string => `http://${pod}.etcd.shop.svc:2380`;

const timeOf = (line: string): string => (JSON.parse(line) as { ts: string }).ts;
const inTime = (a: string, b: string): number => timeOf(a).localeCompare(timeOf(b));

function setOf(replicas: number): object {
  const cluster = ["etcd-0", "etcd-1", "etcd-2"].map((pod) => `${pod}=${urlOf(pod)}`).join();
  const container = {
    name: "etcd",
    image: "example.org/etcd:3.5.30",
    command: [
      "etcd",
      "--name=$(POD)",
      `--initial-advertise-peer-urls=${urlOf("$(POD)")}`,
      `--initial-cluster=${cluster}`,
    ],
    env: [{ name: "POD", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } }],
  };
  const template = { spec: { containers: [container] } };
  return { metadata: { name: "etcd", namespace: "shop" }, spec: { replicas, template } };
}

function doctorWith(set: object, events: readonly object[]): Promise<Said> {
  const cwd = mkdtempSync(join(tmpdir(), "quorate-set-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const script = `#!/bin/sh
case "$*" in
  *statefulset*) echo '${JSON.stringify({ items: [set] })}' ;;
  *events*) echo '${JSON.stringify({ items: events })}' ;;
  *" logs "*) exit 1 ;;
  *) echo '{"items":[]}' ;;
esac
`;
  writeFileSync(join(cwd, "kubectl"), script, { mode: 0o755 });
  return quorate(["doctor", "--kube", "shop", "--json"], { cwd, env: { PATH: cwd, HOME: cwd }, width: 200 });
}

test("a StatefulSet that is scaled to 0 is named", async () => {
  const { out, err } = await doctorWith(setOf(0), []);
  expect(out + err).toContain("the StatefulSet shop/etcd runs etcd, and is scaled to 0");
});

test("a quota that refuses the pods is the cause", async () => {
  const involvedObject = { kind: "StatefulSet", name: "etcd" };
  const message = "create Pod etcd-0 in StatefulSet etcd failed error: pods etcd-0 is forbidden: exceeded quota: small";
  const { out } = await doctorWith(setOf(3), [{ reason: "FailedCreate", message, involvedObject }]);
  expect(out).toContain("a ResourceQuota refuses the pods of etcd-0, etcd-1 and etcd-2");
  expect((await doctorWith(setOf(3), [])).out).not.toContain("pod-refused");
});

test.each([
  [1, "scaled-down", ["kubectl", "-n", "shop", "scale", "statefulset/etcd", "--replicas=3"]],
  [3, "peer-name-unresolved", expect.anything()],
])("names that do not resolve beside %i replicas are %s", async (replicas, id, command) => {
  const lines = [1, 2].flatMap((ordinal) => {
    const peer = { "remote-peer-id": `b${ordinal}` };
    const error = `dial tcp: lookup etcd-${ordinal}.etcd.shop.svc on 10.96.0.10:53: no such host`;
    return [
      jsonLine(0, "info", "added remote peer", { ...peer, "remote-peer-urls": [urlOf(`etcd-${ordinal}`)] }),
      ...[5, 10, 15, 20].map((at) => jsonLine(at, "warn", "prober detected unhealthy status", { ...peer, error })),
    ];
  });
  const { members } = await read(lines.toSorted(inTime).join("\n"));
  const statefulSet = { name: "etcd", namespace: "shop", replicas, firstOrdinal: 0 };
  const { findings } = diagnose({ at: healthy.at, access: healthy.access, sources: [], members, statefulSet });
  expect(findings.map((finding) => [finding.id, finding.commands[0]])).toEqual([[id, command]]);
});

test("pods that OrderedReady holds back are named, and `recover` is their repair", () => {
  const supervisor = { kind: "kubelet", state: "failed", isHeldBack: true, log: [] };
  const members = [{ name: "etcd-1", host: { state: "reached", process: { state: "absent" }, supervisor } }];
  const evidence = { at: healthy.at, access: { ...healthy.access, canRepair: true }, sources: [], members } as never;
  const repair = repairFor(diagnose(evidence), evidence);
  expect(repair).toMatchObject({ kind: "recover", finding: { id: "pod-held-back", members: ["etcd-1"] } });
});

test.each([
  ["foreign", "restore"],
  ["member", "recover"],
])("where every pod's database is invalid and its directory is %s, the cluster is down: %s", async (content, kind) => {
  const log = await read(jsonLine(0, "panic", "failed to open database", { error: "invalid database" }));
  const members = ["etcd-0", "etcd-1", "etcd-2"].map((name) => ({
    ...log.members[0],
    name,
    data: { path: "/data", content },
    origin: { isFromRuntime: true, pod: name, namespace: "shop" },
  }));
  const statefulSet = { name: "etcd", namespace: "shop", replicas: 3, firstOrdinal: 0 };
  const access = { ...healthy.access, canRepair: true };
  const verdict = { ...healthy.verdict, state: "down", members: [] };
  const evidence = { at: healthy.at, access, sources: [], members, statefulSet, verdict } as never;
  expect(repairFor(diagnose(evidence), evidence)).toMatchObject({ kind, finding: { impact: "down" } });
});

const began = jsonLine(0, "info", "starting local member");
const ready = jsonLine(1, "info", "ready to serve client requests");
const waits = jsonLine(100, "warn", "failed to publish local member to cluster through raft", {
  error: "etcdserver: request timed out",
});

test.each([
  ["has just begun without data", [began], "empty", "restore"],
  ["has begun without data, and still waits", [began, waits], "empty", "restore"],
  ["has begun without data, and has served since", [began, ready], "empty", "recover"],
  ["has begun without data long ago", [began, jsonLine(100, "info", "saved snapshot")], "empty", "recover"],
  ["waits on its old data", [jsonLine(0, "info", "restarting local member"), waits], "empty", "recover"],
  ["waits without data, and the others have theirs", [began, waits], "member", "recover"],
])("held-back pods get a restore only if no volume has a key: pod 0 %s", async (_, lines, content, kind) => {
  const settings = { "initial-cluster": ["etcd-0", "etcd-1", "etcd-2"].map((pod) => `${pod}=${urlOf(pod)}`).join() };
  const supervisor = { kind: "kubelet", state: "failed", isHeldBack: true, log: [] };
  const held = ["etcd-1", "etcd-2"].map((name) => ({
    name,
    host: { state: "reached", process: { state: "absent" }, supervisor },
    data: { path: "/data", content },
  }));
  const members = [{ ...(await read(lines.join("\n"))).members[0], name: "etcd-0", settings }, ...held];
  const access = { ...healthy.access, canRepair: true };
  const evidence = { at: healthy.at, access, sources: [], members, lastBackup: { at: 0, revision: 9 } } as never;
  const diagnosis = diagnose(evidence);
  const id = kind === "restore" ? "all-data-lost" : "pod-held-back";
  expect(repairFor(diagnosis, evidence)).toMatchObject({ kind, finding: { id } });
  expect(diagnosis.findings.find((one) => one.id === "pod-held-back")?.remedies).toEqual([{ kind }]);
});
