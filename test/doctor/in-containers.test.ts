/** Evidence that was recorded from other people's charts and Compose files. */
import { readFileSync } from "node:fs";
import { brotliDecompressSync } from "node:zlib";
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";

const recorded = (name: string): ClusterEvidence =>
  JSON.parse(brotliDecompressSync(readFileSync(new URL(`${name}.json.br`, import.meta.url))).toString());

const withEach = (evidence: ClusterEvidence, change: (member: MemberEvidence) => MemberEvidence): ClusterEvidence => ({
  ...evidence,
  members: evidence.members.map(change),
});

const advisedUrls = (evidence: ClusterEvidence): unknown =>
  diagnose(evidence).findings[0]?.commands.map((words) => words.at(-1));

test("pods that are listed at earlier addresses get their DNS names, which outlast the next restart", () => {
  expect(advisedUrls(recorded("stale-pod-addresses"))).toEqual([
    "http://piraeus-op-etcd-0.piraeus-op-etcd:2380",
    "http://piraeus-op-etcd-2.piraeus-op-etcd:2380",
  ]);
});

test("the name of a Service that all pods advertise is no peer URL", () => {
  const evidence = withEach(recorded("stale-pod-addresses"), (member) => ({
    ...member,
    settings: { ...member.settings, "advertise-client-urls": "http://etcd:2379" },
  }));
  expect(advisedUrls(evidence)).toEqual(["http://10.244.0.116:2380", "http://10.244.0.118:2380"]);
});

test("a damaged member is not also said to have been stopped", () => {
  expect(diagnose(recorded("failed-after-stop")).findings.map(({ id }) => id)).toEqual(["damaged-database"]);
});

test("the rebuild of a damaged member beside a quorum is said to lose no acknowledged write", () => {
  expect(diagnose(recorded("failed-after-stop")).findings[0]?.loses).toMatch(/^no acknowledged write, unless/);
});

test("a container that has failed since its last signal is said to have failed", () => {
  const { findings } = diagnose(recorded("unfinished-restore"));
  expect(findings.slice(1).map(({ what }) => what)).toEqual(
    ["etcd1", "etcd2", "etcd3"].map(
      (name) => `the container of ${name} has ended with exit code 1 before etcd started`,
    ),
  );
});

test("an unfinished restore comes first, and is the repair", () => {
  const evidence = recorded("unfinished-restore");
  const diagnosis = diagnose(evidence);
  expect(diagnosis.findings[0]).toMatchObject({
    id: "unfinished-restore",
    commands: [["quorate", "restore", "--container", "bitnami-docker-etcd", "--vault", "/srv/backups"]],
  });
  expect(repairFor(diagnosis, evidence).kind).toBe("restore");
});
