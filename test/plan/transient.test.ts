/** Whether a plan's problems may disappear within seconds, so that quorate plans again. */
import { expect, it } from "vitest";
import { converge } from "../../src/engine/plan/converge.ts";
import { transferLeadership } from "../../src/engine/plan/rules/reliable-members.ts";
import { isEmpty, isTransient, type Plan, type Problem } from "../../src/engine/plan/plan.ts";
import { noUpkeep, withUpkeep } from "../../src/engine/plan/upkeep.ts";
import { otherwise } from "./world-of.ts";

const { request, facts } = otherwise({ members: "hung; level (leads); stopped" });
const stage = { title: "", steps: [], quorum: "" };
const problem = (part: Partial<Problem>): Problem => ({
  ...{ code: "E_DATA_LOST", member: "a", message: "", severity: "refuse" },
  ...part,
});
const passing = problem({ passing: true });
const permanent = problem({});
const degraded = { ...passing, severity: "degraded" } as const;
const waits = problem({ code: "E_PLAINTEXT", member: undefined, severity: "degraded" });

it.each<[boolean, string, Partial<Plan>]>([
  [true, "every refusal is transient", { problems: [passing, passing] }],
  [
    true,
    "the refusal is transient, and a warning is permanent",
    { problems: [passing, { ...permanent, severity: "warn" }] },
  ],
  [false, "one refusal is permanent", { problems: [passing, permanent] }],
  [true, "a running member may serve soon", { problems: [problem({ code: "E_NO_SPARE" })] }],
  [false, "a stopped member stays stopped", { problems: [problem({ code: "E_NO_SPARE", member: "c" })] }],
  [false, "no member can be spared", { problems: [problem({ code: "E_NO_SPARE", member: undefined })] }],
  [false, "the plan has stages", { problems: [degraded], stages: [stage] }],
  [true, "the plan has stages and a transient refusal", { problems: [passing], stages: [stage] }],
  [true, "the plan is empty, and its problem is transient", { problems: [degraded] }],
  [false, "the plan is empty, and its problem is permanent", { problems: [{ ...permanent, severity: "degraded" }] }],
  [true, "one problem is transient, and clients must change first", { problems: [degraded, waits] }],
  [false, "clients must change first", { problems: [waits] }],
  [true, "a problem of the cluster is transient", { problems: [{ ...degraded, member: undefined }] }],
  [
    false,
    "a problem of the cluster is transient, and one of a member is permanent",
    {
      problems: [
        { ...degraded, member: undefined },
        { ...permanent, severity: "degraded" },
      ],
    },
  ],
  [false, "there is no problem", { problems: [] }],
  [false, "there is only a warning", { problems: [{ ...passing, severity: "warn" }] }],
])("isTransient is %s when %s", (expected, _, part) => {
  expect(isTransient({ before: facts, stages: [], problems: [], ...part } as unknown as Plan)).toBe(expected);
});

it("adds the results of the database survey to the facts", () => {
  const before = { ...facts, members: { ...facts.members } };
  const upkeep = { ...noUpkeep, condemned: ["a"], cleared: ["b"], tight: ["c"], compactTo: "7" };
  const suspect = withUpkeep(before, { ...noUpkeep, condemned: ["b"] });
  const after = withUpkeep(suspect, upkeep);
  expect(Object.values(after.members).map(({ corrupt }) => corrupt)).toEqual([true, undefined, undefined]);
  expect([after.defragmented, after.compactedTo]).toEqual([["c"], undefined]);
  expect(withUpkeep(before, { ...upkeep, compacted: true }).compactedTo).toBe("7");
  expect(withUpkeep(before, undefined)).toBe(before);
  expect(noUpkeep).toMatchObject({ force: false, compacted: false });
});

it("throws an error when a rule does not converge", () => {
  const rule = (): ReturnType<typeof transferLeadership> => transferLeadership(facts, "b", "a", "again");
  expect(rule().steps).toMatchObject([{ to: "a", toPeerUrl: "https://10.64.3.7:2380" }]);
  expect(() => converge(request, facts, [], [rule])).toThrow("planning does not end");
});

it("isEmpty is true for a plan without stages", () => {
  const plan = converge(request, facts, [], []);
  expect([isEmpty(plan), isEmpty({ ...plan, stages: [stage] })]).toEqual([true, false]);
});
