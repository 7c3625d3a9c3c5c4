/**
 * A cause is certain only while the present state still shows it.
 * @module-tag slow
 */
import { describe, expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import type { FilesEvidence } from "../../src/engine/diagnosis/evidence/data-evidence.ts";
import type { ChangesEvidence, SupervisorEvidence } from "../../src/engine/diagnosis/evidence/host-evidence.ts";
import { fatalKinds } from "../../src/engine/diagnosis/evidence/log/patterns/ending.ts";
import { lastingEnd } from "../../src/engine/diagnosis/judges/ending/runs.ts";
import { isOutage } from "../../src/engine/diagnosis/rank.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import { everyLook } from "./recorded-evidence.ts";
import { healthy, logOf, withSilent } from "./sample-evidence.ts";

const sound: FilesEvidence = {
  database: { revision: 9, appliedIndex: 20, alarms: [] },
  lastIndex: 20,
  commitIndex: 20,
  hasEveryWrite: false,
  voters: [],
  hasV2Content: false,
  isRemoved: false,
};

interface Present {
  readonly state: SupervisorEvidence["state"];
  readonly changes?: ChangesEvidence;
  readonly files?: FilesEvidence;
}

const nowWith = (member: MemberEvidence, { state, changes, files }: Present): MemberEvidence => ({
  ...member,
  data: { path: "/d", content: "member", files },
  host: { state: "reached", process: { state: "absent" }, supervisor: { kind: "systemd", state, log: [] }, changes },
});

const endedAt = healthy.at - 60_000;
const dataAt = (at: number): ChangesEvidence => ({ data: { path: "/d/member/snap/db", at } });
const keyAt = (at: number): ChangesEvidence => ({ settings: { path: "/etc/a.key", at } });
const [earlier, later] = [endedAt - 5_000, endedAt + 5_000];

function answerTo(kind: string, present: Present) {
  const log = { ...logOf({ kind, first: endedAt, last: endedAt }), to: endedAt, isLive: true };
  const evidence: ClusterEvidence = {
    ...withSilent(["a"]),
    access: { ...healthy.access, canRepair: true },
    members: [nowWith({ name: "a", log }, present)],
  };
  const diagnosis = diagnose(evidence);
  return { ...diagnosis.findings[0], repair: repairFor(diagnosis, evidence).kind };
}

describe.each(fatalKinds)("after a last line of the kind %s", (kind) => {
  test.each(["stopped", "failed"] as const)(
    "a member that is %s, and whose files have changed, is started",
    (state) => {
      expect(answerTo(kind, { state, changes: dataAt(later), files: sound })).toMatchObject({
        certainty: "likely",
        evidence: expect.arrayContaining(["host of a: /d/member/snap/db has changed since"]),
        remedies: [{ kind: "start" }, { kind: "by-hand" }],
        repair: "start",
      });
    },
  );

  test("nothing is certain of a stopped member whose files were not seen", () => {
    expect(answerTo(kind, { state: "stopped" }).certainty).not.toBe("certain");
  });
});

test.each<[string, string, Present, string, string]>([
  ["file-missing", "the key is there", { state: "stopped", changes: keyAt(later) }, "likely", "start"],
  ["file-missing", "no change is seen", { state: "stopped", changes: keyAt(earlier) }, "likely", "none"],
  ["file-missing", "each new start fails", { state: "starting", changes: keyAt(later) }, "certain", "none"],
  ["damaged-database", "its data is as it was", { state: "stopped", changes: dataAt(earlier) }, "certain", "rebuild"],
  [
    "damaged-database",
    "only a key has changed",
    { state: "failed", changes: { ...dataAt(earlier), ...keyAt(later) } },
    "certain",
    "rebuild",
  ],
  [
    "damaged-database",
    "etcd has refused files that look sound",
    { state: "failed", changes: dataAt(earlier), files: sound },
    "certain",
    "rebuild",
  ],
  ["damaged-database", "a stopped container's files are sound", { state: "stopped", files: sound }, "likely", "start"],
  [
    "damaged-database",
    "the changed files are damaged too",
    { state: "stopped", changes: dataAt(later), files: { ...sound, damage: { part: "database", detail: "cut" } } },
    "certain",
    "rebuild",
  ],
])("%s, where %s", (id, _, present, certainty, repair) => {
  expect(answerTo(id, present)).toMatchObject({ id, certainty, repair });
});

describe("in every recorded trial", () => {
  const looks = everyLook();
  const certainOutages = (evidence: ClusterEvidence) =>
    diagnose(evidence).findings.filter((finding) => finding.certainty === "certain" && isOutage(finding));

  test("the line with which a member has ended is no longer certain once its files are put right", () => {
    const ended = looks.flatMap((look) =>
      look.evidence.members.filter((member) => lastingEnd(member)).map((member) => ({ ...look, member })),
    );
    expect(ended.length).toBeGreaterThan(20);
    for (const { name, evidence, member } of ended) {
      const present: Present = { state: "stopped", changes: dataAt((member.log?.to ?? 0) + 5_000), files: sound };
      const members = evidence.members.map((one) => (one === member ? nowWith(one, present) : one));
      // A member list without it would still show a removal.
      const certain = certainOutages({ ...evidence, members, listed: undefined });
      const ofLine = certain.filter(({ id }) => id === lastingEnd(member)?.kind);
      expect(
        ofLine.flatMap((finding) => finding.members),
        name,
      ).not.toContain(member.name);
    }
  });

  test("no log makes an outage certain while all members serve, and are connected", () => {
    for (const { name, evidence } of looks) {
      const ids = evidence.members.map(({ id, name: own }) => id ?? own);
      const members = evidence.members.map(({ name: own, log, version }, index): MemberEvidence => {
        const position = { raftTerm: 9, raftIndex: 99, revision: 50, databaseBytes: 20_480, alarms: [] };
        const api = { state: "serving", url: "", leaderId: ids[0], isLearner: false, connectedTo: ids } as const;
        return { name: own, id: ids[index], version, log, api: { ...api, ...position } };
      });
      const listed = ids.map((id) => ({ id, name: id, isLearner: false, peerUrls: [], clientUrls: [`http://${id}`] }));
      const { access, verdict } = healthy;
      const certain = certainOutages({ at: evidence.at + 600_000, access, sources: [], verdict, listed, members });
      expect(
        certain.map(({ id }) => id),
        name,
      ).toEqual([]);
    }
  });
});
