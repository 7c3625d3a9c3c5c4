/**
 * What `doctor --fix` would do about the recorded evidence of real faults.
 * @module-tag slow
 */
import { describe, expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { repairFor, type NoRepair, type Repair } from "../../src/engine/diagnosis/repair.ts";
import { finds } from "./sample-evidence.ts";
import { recordings } from "./trials/recordings.ts";

const all = recordings();

const evidenceIn = (bundle: string): ClusterEvidence => (JSON.parse(bundle) as { evidence: ClusterEvidence }).evidence;

function evidenceOf(trial: string): ClusterEvidence {
  const [bundle] = Object.values(all.find((one) => one.trial === trial)?.bundles ?? {});
  if (bundle === undefined) throw new Error(`there is no recording of "${trial}"`);
  return evidenceIn(bundle);
}

const choiceFor = (evidence: ClusterEvidence): Repair | NoRepair => repairFor(diagnose(evidence), evidence);

describe("repairFor", () => {
  test.each([
    ["a damaged database beside a quorum", { kind: "rebuild", job: "rebuild", mayLoseData: false }],
    ["a member of the file that was removed", { kind: "rebuild", job: "recover", mayLoseData: false }],
    ["a member of the file with other values", { kind: "rebuild", job: "rebuild" }],
    ["two damaged logs, and so no quorum", { kind: "recover", mayLoseData: true }],
    ["a full database that was never compacted", { kind: "recover-space", keepsHistory: false }],
    ["an alarm that was not disarmed", { kind: "recover-space", keepsHistory: true }],
    ["history shortly before the quota", { kind: "shrink", defragments: true }],
  ])("repairs %s", (trial, expected) => {
    expect(choiceFor(evidenceOf(trial))).toMatchObject(expected);
  });

  test.each([
    ["a healthy cluster is idle", "no-fault"],
    ["the disk of a member is full", "person"],
    ["a member that the kernel has killed for lack of memory", "person"],
    ["a database that is full of live keys", "person"],
    ["a member of the file with the data of another cluster", "person"],
    ["a known member without data", "no-hosts"],
    ["one of three voters is stopped", "no-hosts"],
  ])("leaves %s", (trial, reason) => {
    expect(choiceFor(evidenceOf(trial))).toMatchObject({ kind: "none", reason });
  });

  test.each([
    ["a known member without data", { kind: "rebuild", job: "recover", unless: ["a disk is not mounted"] }],
    ["a member that was removed", { kind: "rebuild", job: "recover" }],
    ["a running member with other values", { kind: "rebuild", job: "rebuild" }],
    ["two of three voters are stopped", { kind: "start" }],
  ])("repairs %s without a cluster file, where the repairs reach the members", (trial, expected) => {
    const evidence = evidenceOf(trial);
    expect(choiceFor({ ...evidence, access: { ...evidence.access, canRepair: true } })).toMatchObject(expected);
  });

  describe("with the drop-in of a repair that was killed", () => {
    function holding(trial: string, canRepair: boolean): ClusterEvidence {
      const evidence = evidenceOf(trial);
      const supervisor = { kind: "systemd", state: "stopped", hold: "/etc/zz-quorate-hold.conf", log: [] } as const;
      const host = { state: "reached", process: { state: "absent" }, supervisor } as const;
      const members = evidence.members.map((member) =>
        member.api?.state === "serving" ? member : { ...member, host },
      );
      return { ...evidence, members, access: { ...evidence.access, canRepair } };
    }

    test.each([
      ["one of three voters is stopped", "recover"],
      ["a damaged database beside a quorum", "rebuild"],
    ])("goes on where %s", (trial, kind) => {
      const evidence = holding(trial, true);
      expect(diagnose(evidence).findings.map(({ id }) => id)).toContain("held-by-repair");
      expect(choiceFor(evidence)).toMatchObject({ kind });
    });

    test("advises no recovery by hand where the repairs do not reach the members", () => {
      const { findings } = diagnose(holding("one of three voters is stopped", false));
      expect(findings.find(({ id }) => id === "held-by-repair")?.remedies).toMatchObject([{ kind: "by-hand" }]);
    });
  });

  test("recovers while the survivor of two damaged members still names itself leader", () => {
    const evidence = evidenceOf("two damaged logs, and so no quorum");
    const members = evidence.members.map((member) =>
      member.api?.state === "serving" ? { ...member, api: { ...member.api, leaderId: member.id } } : member,
    );
    expect(members).not.toEqual(evidence.members);
    expect(choiceFor({ ...evidence, members })).toMatchObject({ kind: "recover" });
    expect(choiceFor({ ...evidence, members, surveyed: undefined })).toMatchObject({ kind: "recover" });
  });

  test("leaves even a full database of k3s to its owner", () => {
    const evidence = evidenceOf("a full database that was never compacted");
    const ofK3s = { ...evidence, access: { ...evidence.access, platform: "k3s" } };
    expect(choiceFor(ofK3s)).toMatchObject({ kind: "none", reason: "owner" });
  });

  test("rebuilds a member before it recovers space, which needs all members", () => {
    const evidence = evidenceOf("a damaged database beside a quorum");
    const damaged = diagnose(evidence);
    const full = diagnose(evidenceOf("a full database that was never compacted"));
    const both = { ...damaged, findings: [...full.findings, ...damaged.findings] };
    expect(repairFor({ ...damaged, findings: full.findings }, evidence)).toMatchObject({ kind: "recover-space" });
    expect(repairFor(both, evidence)).toMatchObject({ kind: "rebuild" });
  });

  test("takes no OOM kill of an earlier process with the same ID for the member's", () => {
    const evidence = evidenceOf("a member that the kernel has killed for lack of memory");
    const members = evidence.members.map((member) => {
      const { host } = member;
      if (host?.state !== "reached") return member;
      const kernelLog = host.kernelLog?.map((line) => ({ ...line, at: evidence.at - 3_600_000 }));
      const supervisor = host.supervisor && { ...host.supervisor, log: [] };
      return { ...member, host: { ...host, kernelLog, supervisor } };
    });
    const isCertain = (given: ClusterEvidence): boolean =>
      diagnose(given).findings.some(({ id, certainty }) => id === "out-of-memory" && certainty === "certain");
    expect([isCertain(evidence), isCertain({ ...evidence, members })]).toEqual([true, false]);
  });

  test("does not rebuild a member for a cause that is only possible", () => {
    const evidence = evidenceOf("a damaged database beside a quorum");
    const diagnosis = diagnose(evidence);
    const findings = diagnosis.findings.map((finding) => ({ ...finding, certainty: "possible" as const }));
    expect(repairFor({ ...diagnosis, findings }, evidence)).toMatchObject({ kind: "none", reason: "not-certain" });
  });

  test("does not rebuild a member whose disk a person must see to first", () => {
    const evidence = evidenceOf("a damaged database beside a quorum");
    const diagnosis = diagnose(evidence);
    const members = diagnosis.findings[0]?.members ?? [];
    const full = diagnose(evidenceOf("the disk of a member is full")).findings.map((one) => ({ ...one, members }));
    const findings = [...diagnosis.findings, ...full];
    expect(repairFor({ ...diagnosis, findings }, evidence)).toMatchObject({ kind: "none", reason: "person" });
  });

  test("renews an expired certificate although its member has another fault", () => {
    const seen = evidenceOf("a damaged database beside a quorum");
    const evidence = { ...seen, access: { ...seen.access, issuer: { hasOwnCa: true, canIssue: true } } };
    const members = [evidence.members[0]!.name];
    const expired = finds("certificate-expired", { members, remedies: [{ kind: "renew-certificates", members }] });
    const diagnosis = diagnose(evidence, [finds("other", { members }), expired]);
    expect(repairFor(diagnosis, evidence)).toMatchObject({ kind: "renew", members });
  });

  test("never acts on files alone, and changes no member with endpoints alone", () => {
    const looks = all.flatMap(({ bundles }) => Object.values(bundles).map(evidenceIn));
    const kindsWith = (access: string): Set<string> =>
      new Set(looks.filter((one) => one.access.kind === access).map((one) => choiceFor(one).kind));
    expect(kindsWith("files")).toEqual(new Set(["none"]));
    expect(kindsWith("connection")).toEqual(new Set(["none", "recover-space", "shrink"]));
  });
});
