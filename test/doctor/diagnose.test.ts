import { describe, expect, it } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { Finding } from "../../src/engine/diagnosis/finding.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { hostJudges } from "../../src/engine/diagnosis/judges/of-hosts.ts";
import { causeOf, finds, healthy, logOf, withSilent, withVerdict } from "./sample-evidence.ts";

const ids = (findings: readonly Finding[]): string[] => findings.map(({ id }) => id);
const ofFiles = (...members: ClusterEvidence["members"]): ClusterEvidence => ({
  ...healthy,
  verdict: undefined,
  members,
});

describe("the order", () => {
  it("has what is sure before what is possible, and any fault before a risk", () => {
    const judges = [
      finds("risk", { impact: "risk" }),
      finds("guess", { impact: "down", certainty: "possible" }),
      finds("slow", { impact: "slow" }),
      finds("down", { impact: "down", certainty: "likely" }),
    ];
    expect(ids(diagnose(healthy, judges).findings)).toEqual(["down", "slow", "guess", "risk"]);
  });

  it("leaves out a consequence, but only that of the named members", () => {
    const root = finds("root", { impact: "slow", explains: [{ id: "effect", members: ["b"] }] });
    expect(ids(diagnose(healthy, [finds("effect", { members: ["b"] }), root]).findings)).toEqual(["root"]);
    expect(ids(diagnose(healthy, [finds("effect", { members: ["b", "c"] }), root]).findings)).toEqual([
      "effect",
      "root",
    ]);
  });

  describe("with one cause for b and another for c", () => {
    const causeFor = (name: string, more: Partial<Finding> = {}) =>
      finds(`of-${name}`, { members: [name], explains: [{ id: "effect", members: [name] }], ...more });
    const idsBeside = (effect: Partial<Finding>, ofC: Partial<Finding> = {}): string[] =>
      ids(diagnose(healthy, [finds("effect", effect), causeFor("b"), causeFor("c", ofC)]).findings);

    it("leaves out their common consequence", () => {
      expect(idsBeside({ members: ["b", "c"] })).toEqual(["of-b", "of-c"]);
    });

    it("keeps it if it is also about a third member", () => {
      expect(idsBeside({ members: ["a", "b", "c"] })).toEqual(["effect", "of-b", "of-c"]);
    });

    it("keeps it if one cause is over", () => {
      expect(idsBeside({ members: ["b", "c"] }, { isPast: true })).toEqual(["effect", "of-b"]);
    });

    it("keeps it if it explains one of the causes in turn", () => {
      expect(idsBeside({ members: ["b", "c"], explains: [{ id: "of-c" }] })).toEqual(["effect", "of-b"]);
    });
  });

  it("keeps findings that explain each other", () => {
    const judges = [finds("x", { explains: [{ id: "y" }] }), finds("y", { explains: [{ id: "x" }] })];
    expect(ids(diagnose(healthy, judges).findings)).toEqual(["x", "y"]);
  });

  it("keeps a fault that lasts when its cause is over", () => {
    const { findings, past } = diagnose(healthy, [finds("old", { isPast: true, explains: [{ id: "y" }] }), finds("y")]);
    expect([ids(findings), ids(past)]).toEqual([["y"], ["old"]]);
  });
});

describe("a cause in the bundle of an earlier release", () => {
  it("gives way to a judge with its ID", () => {
    const evidence = withSilent(["a"], [causeOf("data-missing", ["a"])]);
    expect(diagnose(evidence, [finds("data-missing", { what: "judged" })]).findings).toMatchObject([
      { what: "judged" },
    ]);
  });

  it("that says only that members do not run gives way when each of them has a reason", () => {
    const stopped = (members: string[]): ClusterEvidence => withSilent(members, [causeOf("not-running", members)]);
    expect(ids(diagnose(stopped(["a"]), [finds("killed"), ...hostJudges]).findings)).toEqual(["killed"]);
    expect(ids(diagnose(stopped(["a", "b"]), [finds("killed"), ...hostJudges]).findings)).toEqual([
      "killed",
      "not-running",
    ]);
  });

  it("that only keeps quorate out is no fault of the cluster", () => {
    const cause = { ...causeOf("login-refused", ["a"]), onlyQuorate: true } as const;
    const diagnosis = diagnose(withVerdict({ state: "unknown", causes: [cause], members: [] }), []);
    expect(diagnosis).toMatchObject({ state: "not-examined", findings: [], obstacles: [{ id: "login-refused" }] });
  });
});

describe("the state", () => {
  it("is healthy beside a note and a fault that is over", () => {
    expect(diagnose(healthy, [finds("old", { isPast: true }), finds("fyi", { impact: "note" })]).state).toBe("healthy");
  });

  it("is not known for a silent member that nothing blames, also beside a risk", () => {
    const diagnosis = diagnose(withSilent(["b"]), [finds("risk", { impact: "risk" })]);
    expect(diagnosis).toMatchObject({ state: "not-known", summary: "no answer from b", unexplained: ["b: refused"] });
  });

  it("names a second silent member as unexplained", () => {
    expect(diagnose(withSilent(["a", "b"]), [finds("x")])).toMatchObject({
      state: "findings",
      unexplained: ["b: refused"],
    });
  });

  it("is not known under an alarm that nothing explains", () => {
    expect(diagnose(withVerdict({ state: "degraded", summary: "alarm" }), []).state).toBe("not-known");
  });

  it("is not known when endpoints only refuse, and the advice is to check them", () => {
    const diagnosis = diagnose(withSilent(["a"], [causeOf("no-answer", ["a"])]));
    expect(diagnosis).toMatchObject({ state: "not-known", next: expect.stringMatching(/^mend no-answer; then/) });
  });

  it("is not examined when a source has failed, and the others show nothing", () => {
    const sources = [{ kind: "api", state: "failed", why: "no CA" }] as const;
    expect(diagnose({ ...ofFiles({ name: "a", log: logOf() }), sources }, []).state).toBe("not-examined");
  });

  it("is never healthy from files alone", () => {
    expect(diagnose(ofFiles({ name: "a", log: logOf() }), []).state).toBe("no-findings");
    expect(diagnose(ofFiles({ name: "a", log: { ...logOf(), lines: 0 } }), []).state).toBe("not-examined");
  });

  it("is not known when the last process of a log has crashed for an unknown reason", () => {
    const crash = { kind: "fatal", text: "panic: new" };
    expect(diagnose(ofFiles({ name: "a", log: logOf(crash) }), []).unexplained).toEqual([
      "a: its log ends with: panic: new",
    ]);
    expect(diagnose(ofFiles({ name: "a", log: logOf(crash, { kind: "start", run: 2 }) }), []).state).toBe(
      "no-findings",
    );
  });
});
