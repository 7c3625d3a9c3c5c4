/** What doctor makes of hosts that have taken the names of lost members. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import { healthy } from "./sample-evidence.ts";

function serving(revision: number, backedUp: readonly string[]): ClusterEvidence {
  const status = { isLearner: false, raftTerm: 2, raftIndex: 9, revision, databaseBytes: 20_480 };
  const member: MemberEvidence = {
    name: "a",
    id: "1a",
    api: { state: "serving", url: "http://new:2379", leaderId: "1a", ...status },
  };
  const members = backedUp.map((name) => ({ name, peerUrls: [`http://${name}:2380`] }));
  return {
    ...healthy,
    access: { kind: "connection", canRepair: true, flags: " --ssh new" },
    listed: [{ id: "1a", name: "a", isLearner: false, peerUrls: ["http://new:2380"], clientUrls: ["http://new:2379"] }],
    members: [member],
    namesakeBackup: { name: "0001-x", vault: "/backups", at: 0, members },
  };
}

test("a backup of members with the same names is advised by its name, and --fix does not restore it", () => {
  const evidence = serving(1, ["a"]);
  const diagnosis = diagnose(evidence);
  expect(diagnosis.findings[0]?.commands).toEqual(["quorate restore 0001-x --vault /backups --ssh new".split(" ")]);
  expect(repairFor(diagnosis, evidence).kind).toBe("none");
});

test("the backup's other members may have newer data, so their hosts are asked for first", () => {
  expect(diagnose(serving(1, ["a", "b"])).findings[0]?.steps[0]?.text).toMatch(/--ssh.*the host of b/);
});

test("a cluster with keys is not taken for a successor", () => {
  expect(diagnose(serving(2, ["a"])).findings).toEqual([]);
});
