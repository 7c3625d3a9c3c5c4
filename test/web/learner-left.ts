/** A cluster whose leader was killed while a learner joined. The leader is back, and the learner has no vote. */
import type { ClusterState, Diagnosis, Finding, Incident } from "../../src/serve/web/protocol.ts";
import { unobserved } from "./site.ts";

const began = Date.now() - 180_000;

export const findingOf = (id: string, member: string, what: string, more: Partial<Finding> = {}): Finding => ({
  id,
  what,
  members: [member],
  symptom: "",
  impact: "member",
  certainty: "certain",
  evidence: [],
  next: `run \`repair ${id}\``,
  remedies: [],
  steps: [],
  commands: [],
  ...more,
});

export const killed = findingOf("killed", "a", "a was killed");
export const risk = findingOf("no-compaction", "b", "the history is never compacted", { impact: "risk" });
export const learner = findingOf("learner-not-promoted", "c", "c is still a learner, and has no vote", {
  evidence: ["the member list has c as a learner"],
  next: "run `quorate up`",
});

export const diagnosisWith = (...findings: Finding[]): Diagnosis => ({
  state: findings.length === 0 ? "healthy" : "findings",
  summary: findings[0]?.what ?? "no fault was found",
  findings,
  past: [],
  notes: [],
  unexplained: [],
  obstacles: [],
  notSeen: [],
});

export const incident: Incident = {
  id: "one",
  began,
  member: "a",
  cause: killed,
  entries: [
    { at: began, kind: "noticed", reason: { id: "members", text: "no quorum: 1 of 2 voters answers" } },
    { at: began + 60_000, kind: "not-acting", reason: { id: "membership", text: learner.what } },
  ],
  left: "run `quorate doctor --fix`, which promotes it",
};

export const learnerLeft: ClusterState = {
  ...unobserved,
  health: "degraded",
  verdict: { summary: "2 of 2 voters serve", causes: [], next: "run `quorate doctor`" },
  members: [
    { name: "a", url: "", role: "follower", healthy: true, desired: true },
    { name: "b", url: "", role: "leader", healthy: true, desired: true },
    { name: "c", url: "", role: "learner", healthy: true, desired: true },
  ],
  diagnosis: { ...diagnosisWith(learner, risk), unexplained: ["b has logged a slow request"] },
  incidents: [incident],
  healing: { mode: "on", graceMs: 600_000, spares: [], actionsToday: 0, mostPerDay: 3, decisions: [] },
};
