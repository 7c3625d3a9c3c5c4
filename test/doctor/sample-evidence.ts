/** Evidence and findings for the tests of what doctor does with any of them. */
import { byHand } from "../../src/base/errors/advice.ts";
import type { Found, Judge } from "../../src/engine/diagnosis/finding.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import type { LogEvent, LogEvidence } from "../../src/engine/diagnosis/evidence/log-evidence.ts";
import type { Cause, ClusterVerdict } from "../../src/engine/observe/verdict.ts";

const names = ["a", "b", "c"];

export const healthy: ClusterEvidence = {
  at: Date.UTC(2026, 2, 14),
  cluster: "shop",
  access: { kind: "connection", flags: " --endpoints 10.0.0.1:2379" },
  sources: [],
  verdict: {
    state: "healthy",
    summary: "3 of 3 voters serve, 1 to spare",
    causes: [],
    members: names.map((name) => ({ name, state: "healthy" })),
  },
  members: names.map((name) => ({ name })),
};

export const withVerdict = (changes: Partial<ClusterVerdict>): ClusterEvidence => ({
  ...healthy,
  verdict: healthy.verdict && { ...healthy.verdict, ...changes },
});

export const withSilent = (silent: readonly string[], causes: readonly Cause[] = []): ClusterEvidence =>
  withVerdict({
    state: "degraded",
    summary: `no answer from ${silent.join(" and ")}`,
    causes,
    members: names.map((name) =>
      silent.includes(name) ? { name, state: "silent", why: "refused" } : { name, state: "healthy" },
    ),
  });

export const causeOf = (id: string, members: readonly string[]): Cause => ({
  id,
  members,
  what: `what of ${id}`,
  evidence: [],
  next: `mend ${id}`,
});

/** A judge that always finds this. */
export const finds = (id: string, found: Partial<Found> = {}): Judge => ({
  id,
  texts: [],
  cause: "",
  remedy: "",
  judge: () => [
    {
      ...causeOf(id, ["a"]),
      remedies: [byHand`mend ${id}`],
      symptom: `symptom of ${id}`,
      impact: "member",
      certainty: "certain",
      ...found,
    },
  ],
});

export const logOf = (...events: readonly Partial<LogEvent>[]): LogEvidence => ({
  isLive: false,
  lacksZone: false,
  lines: 100,
  skipped: 0,
  events: events.map((event) => ({ kind: "", count: 1, run: 1, fields: {}, text: "", ...event })),
  tail: [],
});
