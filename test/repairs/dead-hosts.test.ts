/**
 * How a dead host shows depends on the network and on the moment. Every recorded one is judged again in each way.
 * @module-tag slow
 */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import { stepsToFirstCommand } from "./advice.ts";
import { victimsOf } from "./case.ts";
import { readRecordings } from "./recordings.ts";

const silences = {
  "drops packets": { kind: "deadline", why: "no answer within 5000 ms" },
  "has no route": { kind: "unreachable", code: "EHOSTUNREACH", why: "connect EHOSTUNREACH" },
  "is rejected by a router": { kind: "refused", code: "ECONNREFUSED", why: "connect ECONNREFUSED" },
};

const withoutEvents = (member: MemberEvidence, kinds: RegExp): MemberEvidence => ({
  ...member,
  log: member.log && { ...member.log, events: member.log.events.filter(({ kind }) => !kinds.test(kind)) },
});

const logs = {
  "as recorded": (member: MemberEvidence) => member,
  "before a dial has failed": (member: MemberEvidence) => withoutEvents(member, /dial-failed|failed-probe/),
  "that were not read": (member: MemberEvidence) => ({ ...member, log: undefined }),
};

const recordings = readRecordings()
  .filter((recording) => recording.case.fault === "gone")
  .map(({ case: one, bundle }) => ({ one, evidence: JSON.parse(bundle).evidence as ClusterEvidence }));

const ways = Object.entries(silences).flatMap(([host, silence]) =>
  Object.entries(logs).map(([log, withLog]) => ({ host, silence, log, withLog })),
);

test.each(ways)("--gone is advised for a host that $host, with logs $log", ({ silence, withLog }) => {
  const missed = recordings.flatMap(({ one, evidence: recorded }) => {
    const members = recorded.members.map((member): MemberEvidence =>
      victimsOf(one).includes(member.name) && member.api?.state === "silent"
        ? { ...member, api: { state: "silent", url: member.api.url, ...silence } }
        : withLog(member),
    );
    const evidence = { ...recorded, members };
    const diagnosis = diagnose(evidence);
    const steps = stepsToFirstCommand({ diagnosis, repair: repairFor(diagnosis, evidence) }, one);
    const isAdvised = steps.at(-1)?.commands[0]?.includes("--gone") === true;
    return isAdvised ? [] : [`${one.id}: ${diagnosis.findings.map(({ id, next }) => `${id}: ${next}`).join("; ")}`];
  });
  expect(recordings.length).toBeGreaterThan(15);
  expect(missed).toEqual([]);
});

test("a command for gone hosts gives way to the obstacle to its plan", () => {
  const { evidence } = recordings.find(({ one }) => one.id === "complete-last-gone")!;
  const refusal = {
    repair: "recover",
    code: "E_NOT_GONE",
    message: "it answers",
    next: "stop it",
    isIfGone: true,
  } as const;
  const { findings } = diagnose({ ...evidence, refusal });
  expect(findings.flatMap(({ commands }) => commands).flat()).not.toContain("--gone");
  expect(findings[0]?.steps.at(-1)).toMatchObject({
    if: "it is gone for good",
    text: expect.stringContaining("stop it"),
  });
});
