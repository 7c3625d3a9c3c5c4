import { describe, expect, it } from "vitest";
import { seeDoctor } from "../../src/jobs/heal/decision.ts";
import { adviceNow } from "../../src/serve/monitor/heal/incidents.ts";
import type { StoredIncident } from "../../src/jobs/heal/stored.ts";
import { troubleOf, type Trouble } from "../../src/serve/page/trouble.ts";
import type { ClusterState, Incident, IncidentEntry } from "../../src/serve/web/protocol.ts";
import { diagnosisWith, findingOf, incident, killed, learner, learnerLeft, risk } from "./learner-left.ts";

const cardOf = (state: Partial<ClusterState>, open: Partial<Incident> = {}): Trouble | undefined =>
  troubleOf({ ...learnerLeft, incidents: [{ ...incident, left: undefined, ...open }], ...state }, {});

describe("the card of an incident", () => {
  it("leads with the present cause and its repair, and keeps the first cause as history", () =>
    expect(cardOf({})).toMatchObject({ cause: learner, next: learner.next, otherCauses: [risk], firstCause: killed }));

  it("prefers what healing leaves to a person to the repair of the cause", () =>
    expect(cardOf({}, { left: "mount it" })).toMatchObject({ cause: learner, next: "mount it" }));

  it("leads with the cause whose repair is left to a person", () => {
    const card = cardOf({ diagnosis: diagnosisWith(learner, killed) }, { left: killed.next });
    expect(card).toMatchObject({ cause: killed, otherCauses: [learner] });
  });

  it("names a first cause that lasts only once", () =>
    expect(cardOf({ diagnosis: diagnosisWith(killed) })).toMatchObject({ cause: killed, firstCause: undefined }));

  it("tells the first cause from the same fault of another member", () => {
    const other = findingOf("killed", "b", "b was killed");
    expect(cardOf({ diagnosis: diagnosisWith(other) })).toMatchObject({ cause: other, firstCause: killed });
  });

  it("explains a failure neither with the first cause nor with a risk", () => {
    const members = [{ name: "b", url: "", role: "silent", healthy: false, desired: true }] as const;
    const card = cardOf({ members, diagnosis: diagnosisWith(risk) });
    expect(card).toMatchObject({ cause: undefined, lacksCause: true, otherCauses: [risk], next: seeDoctor });
  });

  it("leads with a risk while nothing fails", () => {
    const card = cardOf({ health: "healthy", incidents: [], diagnosis: diagnosisWith(risk) });
    expect(card).toMatchObject({ state: "at risk", cause: risk, next: risk.next });
  });

  it("has no cause once all members serve, and keeps a task that is left", () => {
    const card = cardOf({ health: "healthy", diagnosis: diagnosisWith() }, { left: "edit the file" });
    expect(card).toMatchObject({ cause: undefined, lacksCause: false, firstCause: killed, next: "edit the file" });
  });

  it.each([
    [["r1"], { cause: killed, firstCause: undefined }],
    [["r0", "r1"], { cause: undefined, firstCause: killed }],
  ])("advises nothing during a repair, and ties only the first to the first cause: %j", (names, causes) => {
    const entries = names.map((run): IncidentEntry => ({
      at: 0,
      kind: "acting",
      reason: { id: "run", text: "" },
      run,
    }));
    const runs = [{ run: "r1", at: 0, operator: "", command: "", steps: 1, outcome: "running" }] as const;
    const card = cardOf({ runs }, { entries, left: "mount it" });
    expect(card).toMatchObject({ ...causes, otherCauses: [], lacksCause: false, next: undefined });
  });
});

describe("the advice for an open incident", () => {
  const stored: StoredIncident = { id: "one", topic: "members", began: 0, member: "a", cause: killed, entries: [] };

  it.each([
    ["that of the present cause", diagnosisWith(learner), learner.next],
    ["doctor while only a risk is known", diagnosisWith(risk), seeDoctor],
    ["doctor without a diagnosis", undefined, seeDoctor],
    ["none once no fault is left", diagnosisWith(), undefined],
  ])("is %s", (_, diagnosis, advice) => expect(adviceNow(stored, diagnosis)).toBe(advice));
});
