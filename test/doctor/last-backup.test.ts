/** What doctor says of members whose data does not continue their last backup. */
import { expect, test } from "vitest";
import type { DataIdentity } from "../../src/data/lineage/identity.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { withBackupWords, withVaults } from "../../src/engine/diagnosis/evidence/access.ts";
import type { BackupEvidence, ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import { unintendedBreak } from "../../src/jobs/doctor/examine-without-file.ts";
import { readRecordings } from "../repairs/recordings.ts";
import { healthy } from "./sample-evidence.ts";

function findingAt(revision: number, backup: Partial<BackupEvidence> = {}): string | undefined {
  const position = { raftTerm: 2, raftIndex: 99, revision, databaseBytes: 1 };
  const api = { state: "serving", url: "", leaderId: "1", isLearner: false, ...position } as const;
  const vaults = { from: ["/mnt/backups"], signingKey: "/etc/my key" };
  const { findings } = diagnose({
    ...healthy,
    access: withVaults({ kind: "connection", canRepair: true, flags: " --container kv" }, vaults),
    members: healthy.members.map((member) => ({ ...member, api })),
    lastBackup: { at: 0, revision: 21, ...backup },
  });
  return JSON.stringify(findings.find(({ id }) => id === "started-empty"));
}

test("a break is a finding at a higher revision too, and its commands have the locations and keys", () => {
  const finding = findingAt(32, { notContinued: "it has other writes up to revision 21" });
  const flags = "--container kv --vault /mnt/backups --signing-key '/etc/my key'";
  expect(finding).toContain("other writes up to revision 21");
  expect(finding).toContain(`quorate backup --accept-break ${flags}`);
  expect(finding).toContain(`quorate restore ${flags}`);
});

test("the evidence of an earlier release is judged by its revisions", () => {
  expect(findingAt(20)).toContain("its revision is 20, and was 21");
  expect(findingAt(21)).toBeUndefined();
});

const kubeSystem = { uid: "one" };

test.for<[string, DataIdentity, string | undefined]>([
  ["goes on", {}, undefined],
  ["was recovered", { raftTerm: 100_000_003n }, undefined],
  ["was restored with skipped revisions", { clusterId: "b", revision: 1_000_000_009n }, undefined],
  ["has the same keys under a new ID", { clusterId: "b", raftTerm: 2n, kubeSystem }, undefined],
  ["has begun empty under a new ID", { clusterId: "b" }, "cluster-id"],
  ["has begun empty under its old ID", { raftTerm: 2n }, "raft-term"],
])("a cluster that %s", ([, changes, kind]) => {
  const backup = { clusterId: "a", revision: 21n, raftTerm: 3n, raftIndex: 30n, kubeSystem };
  const present = { clusterId: "a", revision: 32n, raftTerm: 3n, raftIndex: 41n, ...changes };
  expect(unintendedBreak(backup, present)?.kind).toBe(kind);
});

test("--fix does not restore from this run's locations while the last backup is in another", () => {
  const { bundle = "" } = readRecordings().find((one) => one.case.id === "complete-all-emptied") ?? {};
  const { evidence } = JSON.parse(bundle) as { evidence: ClusterEvidence };
  const lastBackup = { at: 0, revision: 21, ...evidence.lastBackup };
  const repairOf = (known: ClusterEvidence): string => repairFor(diagnose(known), known).kind;
  expect(repairOf({ ...evidence, lastBackup })).toBe("restore");
  expect(repairOf({ ...evidence, lastBackup: { ...lastBackup, isElsewhere: true } })).toBe("none");
});

test("the location of the last backup replaces the one that was typed, and a typed key stays", () => {
  const typed = withVaults(healthy.access, { from: ["/typed"], signingKey: "/typed.pem" });
  const noted = ["--vault", "/noted", "--signing-key", "/noted.pem", "--identity", "/age"];
  expect(withBackupWords(typed, noted).vaultFlags).toBe(" --vault /noted --identity /age --signing-key /typed.pem");
});
