/**
 * The records of each release's unfinished runs are read whole. stored-repairs and `lab/stored-*` continue those runs.
 * @module-tag slow
 */
import { globSync } from "node:fs";
import { expect } from "vitest";
import type { Reachable } from "../../src/adapters/host/host.ts";
import type { Pod } from "../../src/adapters/host/places/container/pod/objects.ts";
import { imageOf, isStoppedImage, startPatch } from "../../src/adapters/host/places/container/pod/pod-state.ts";
import { isHold } from "../../src/adapters/host/places/systemd/hold.ts";
import { openLedger } from "../../src/adapters/records/folder-ledger.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { MemberSpec } from "../../src/cluster-file/spec.ts";
import { parseJournal } from "../../src/engine/apply/journal.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { readRecovery } from "../../src/engine/observe/recovery-record.ts";
import { restoreOn } from "../../src/engine/observe/restore-record.ts";
import { nextMove } from "../../src/jobs/migrate/next-move.ts";
import { recordIn } from "../../src/jobs/migrate/record.ts";
import type { SetManifest } from "../../src/platforms/bitnami/migration/manifests.ts";
import type { Part } from "./archive.ts";
import type { StoredMigration } from "./chart.ts";
import { readFiles } from "./host-files.ts";
import type { Opened } from "./opened.ts";
import type { StoredPods } from "./volume-runtimes.ts";
import { testsOf } from "./writers.ts";

const of = (part: Part) => testsOf(part, { tags: ["promise/stored-data"] });
const withoutEtcd = true;
const host = "etcd-host0";

/** The first member's files whose paths match, on this machine or on the lab's host. */
function textsIn(stored: Opened, pattern: RegExp): string[] {
  const paths = globSync(".quorate/trial/members/etcd-0/state/**", { cwd: stored.folder });
  const texts = stored.has(`${host}.tar`)
    ? [...readFiles(stored, host, pattern).values()]
    : paths.filter((path) => pattern.test(path)).map((path) => stored.read(path));
  expect(texts, String(pattern)).not.toEqual([]);
  return texts;
}

function contentOf(text: string): Record<string, unknown> {
  const { format: _format, ...content } = JSON.parse(text) as Record<string, unknown>;
  return content;
}

function expectJournalsRead(stored: Opened): void {
  for (const text of textsIn(stored, /\/runs\/.*\.jsonl$/))
    expect(parseJournal(text)).toEqual(text.trim().split("\n").map(contentOf));
}

for (const part of ["three-members", "adopted-unit", "owners-unit", "docker", "pods"] as const) {
  of(part)("recovery-killed", `${part}: its killed recovery is read whole`, { withoutEtcd }, (stored) => {
    const [text = ""] = textsIn(stored, /\/recovery\.json$/);
    const content = contentOf(text);
    expect(readRecovery(text, String(content["clusterId"]))).toEqual(content);
    expectJournalsRead(stored);
  });
}

for (const part of ["one-member", "owners-unit", "docker", "pods"] as const) {
  of(part)("restore-killed", `${part}: its killed restore is read whole`, { withoutEtcd }, (stored) => {
    const [text = ""] = textsIn(stored, /\/restore\.json$/);
    const seen = { reach: "reachable", texts: { "/state/restore.json": text } } as unknown as Reachable;
    const member = { name: "a", paths: { state: "/state" } } as MemberSpec;
    expect(restoreOn({ hosts: { a: seen } } as unknown as Observation, member)).toEqual(contentOf(text));
    expectJournalsRead(stored);
  });
}

of("owners-unit")("restore-killed", "its drop-in is known as a hold", { withoutEtcd, from: "3c503d9" }, (stored) => {
  expect([...readFiles(stored, host, /\.conf$/).keys()].map(isHold)).toEqual([true]);
});

of("adopted-unit")("repaired", "the cluster file that it has kept is valid", { withoutEtcd }, (stored) => {
  const [text = ""] = textsIn(stored, /\/here\/etcd-solo\/cluster\.yaml$/);
  const { members } = parseSpec(text.replace("/opt/quorate", stored.at("etcd")), { file: "/srv/cluster.yaml" });
  expect(members).toMatchObject([{ name: "solo", paths: { data: "/srv/solo" } }]);
});

of("pods")("restore-killed", "the pod that it has stopped gets its image back", { withoutEtcd }, (stored) => {
  const pod = stored.parsed<StoredPods>("objects.json").member as Pod;
  const container = pod.spec.containers[0]!;
  expect(isStoppedImage(container.image)).toBe(true);
  expect(imageOf(pod, container)).toBe("etcd:3.5.30");
  expect(startPatch(pod, container, Date.now())?.spec.containers).toEqual([{ name: "etcd", image: "etcd:3.5.30" }]);
});

of("migration")("migration-killed", "its migration is read whole, and can go either way", { withoutEtcd }, (stored) => {
  const { before, after, secret, record: text } = stored.parsed<StoredMigration>("migration.json");
  const record = recordIn(text, { metadata: { uid: "SET-UID" } } as SetManifest, secret.name);
  expect(record).toEqual(contentOf(text));
  const old = { name: "etcd-0", uid: "old", isCurrent: false, isRunning: true, isReady: true, failure: undefined };
  const members = [{ ...old, serves: true, isLeader: true, peers: [] }];
  const seen = { definition: after, isSettled: true, members };
  expect(nextMove(record, { ...seen, record }, true)).toEqual({ kind: "replace", pod: "etcd-0", uid: "old" });
  const back = { ...record, direction: "back" } as const;
  expect(nextMove(back, { ...seen, record: back }, true)).toMatchObject({ definition: { template: before.template } });
});

of("delivered")("delivered", "its record of what a client uses is read whole", { withoutEtcd }, async (stored) => {
  const clients = await openLedger(stored.at(".quorate/lab")).clients();
  expect(clients.map((client) => ({ format: 1, ...client }))).toEqual(stored.parsed(".quorate/lab/clients.json"));
  expect(clients).toMatchObject([{ name: "flannel on n1", presumed: [], certificate: { user: "flannel" } }]);
});
