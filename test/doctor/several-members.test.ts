/** What only the logs and files of several members show together. */
import { describe, expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { digestLines } from "../../src/engine/diagnosis/evidence/log/digest/digest-lines.ts";
import { recordings } from "./trials/recordings.ts";

/** The lines of a start of etcd 3.5. */
function started(name: string, revision: number, index: number, ...later: readonly object[]): MemberEvidence {
  const lines = [
    { caller: "etcdmain/etcd.go:73", msg: "Running: ", args: ["etcd"] },
    { caller: "etcdserver/raft.go:542", msg: "restarting local member", "cluster-id": "cc6a", "local-member-id": name },
    { caller: "mvcc/kvstore.go:425", msg: "kvstore restored", "current-rev": revision },
    { caller: "etcdserver/server.go:628", msg: "restore consistentIndex", index },
    { caller: "embed/serve.go:125", msg: "ready to serve client requests" },
    ...later,
  ].map((fields) => JSON.stringify({ level: "info", ts: "2026-03-14T09:30:00.000000Z", ...fields }));
  return { ...digestLines(lines, { isLive: false }), name };
}

const causesIn = (...members: MemberEvidence[]): string[] =>
  diagnose({ at: 0, access: { kind: "files", flags: "" }, sources: [], members }).findings.map(({ id }) => id);

describe("from logs alone", () => {
  test("members that start at one index with different revisions have different data", () => {
    expect(causesIn(started("a1", 41, 3), started("b2", 41, 3), started("c3", 21, 3))).toEqual(["revisions-differ"]);
  });

  test("a member that only lags behind has not", () => {
    expect(causesIn(started("a1", 41, 50), started("c3", 21, 30))).toEqual([]);
  });

  test("nor has one that has got the leader's snapshot since", () => {
    const again = { caller: "mvcc/kvstore.go:425", msg: "kvstore restored", "current-rev": 9000 };
    expect(causesIn(started("a1", 41, 3), started("c3", 21, 3, again))).toEqual([]);
  });
});

test("two damaged members of three are not told to wait for a quorum of the others", () => {
  const recording = recordings().find(({ trial }) => trial === "two damaged logs, and so no quorum");
  const { evidence } = JSON.parse(Object.values(recording?.bundles ?? {})[0] ?? "") as { evidence: ClusterEvidence };
  const { findings } = diagnose({ ...evidence, access: { kind: "connection", flags: "" } });
  const damaged = findings.filter(({ id }) => id === "damaged-log");
  const fromSurvivor = [{ kind: "recover", survivor: "etcd-0" }];
  expect(damaged.map(({ remedies }) => remedies)).toEqual([fromSurvivor, fromSurvivor]);
});
