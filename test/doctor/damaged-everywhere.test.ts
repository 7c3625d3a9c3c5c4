/** The recorded cases in which every database is damaged. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { isOutageExplained } from "../../src/jobs/doctor/sampling-end.ts";
import { readRecordings } from "../repairs/recordings.ts";

const cases = readRecordings()
  .filter(({ case: traits }) => traits.fault === "database" && traits.victims === "all")
  .map(({ case: { id }, bundle }) => ({
    id,
    evidence: (JSON.parse(bundle) as { evidence: ClusterEvidence }).evidence,
  }));

test.each(cases)("$id: where the files are too large to be read, the advice names the restore too", ({ evidence }) => {
  const members = evidence.members.map((member) => ({
    ...member,
    data: member.data && { ...member.data, files: undefined },
  }));
  const { findings } = diagnose({ ...evidence, members, surveyed: undefined, refusal: undefined });
  expect(findings[0]?.next).toContain("quorate restore");
});

test("the sampling ends once the hosts have shown the cause, and not before", () => {
  const evidence = cases.find(({ id }) => !/^(pods|docker)/.test(id))!.evidence;
  const members = evidence.members.map((member) => ({ ...member, log: undefined, data: undefined }));
  expect(isOutageExplained(evidence)).toBe(true);
  expect(isOutageExplained({ ...evidence, members, surveyed: undefined })).toBe(false);
});
