import { expect, test } from "vitest";
import type { Remedy } from "../../src/base/errors/remedy.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { finds, healthy, logOf } from "./sample-evidence.ts";

const replace: Remedy = { kind: "replace-member", member: "a" };

const status = {
  state: "serving",
  leaderId: "b",
  isLearner: false,
  raftTerm: 2,
  raftIndex: 40,
  databaseBytes: 1,
} as const;

/** The members a, b and c serve at these revisions. */
const at = (...revisions: readonly number[]): ClusterEvidence => ({
  ...healthy,
  members: ["a", "b", "c"].map((name, index) => ({
    name,
    id: name,
    settings: { "data-dir": `/data/${name}` },
    api: { ...status, url: `http://${name}:2379`, revision: revisions[index] ?? 0 },
  })),
});

const findingWith = (evidence: ClusterEvidence, ...remedies: readonly Remedy[]) =>
  diagnose(evidence, [finds("x", { remedies })]).findings[0]!;

test("a member that is behind the others is replaced without a question", () => {
  const { loses, steps } = findingWith(at(10, 30, 30), replace);
  expect(loses).toBe("no write that the others have acknowledged: a is at revision 10, and the others are at 30");
  expect(steps.filter((step) => step.if !== undefined)).toEqual([]);
});

test("the keys of a member that is ahead are saved first, and every other step waits for a person", () => {
  const { loses, steps } = findingWith(at(30, 10, 10), replace);
  expect(loses).toContain("the writes that only a has");
  expect(steps[0]?.commands[0]?.slice(0, 5)).toEqual(["quorate", "export", "keys", "--snapshot", "/data/a"]);
  expect(new Set(steps.slice(1).map((step) => step.if))).toEqual(
    new Set(["the writes that only a has are not needed"]),
  );
});

test("a recovery from one member names another that has more", () => {
  expect(findingWith(at(10, 30, 20), { kind: "recover", survivor: "a" }).loses).toMatch(/^the writes that only b has/);
});

test("the loss of a member whose data was not read is not known", () => {
  const evidence = at(10, 30, 30);
  const members = evidence.members.map((one) => (one.name === "a" ? { ...one, api: undefined } : one));
  expect(findingWith({ ...evidence, members }, replace).loses).toMatch(/^not known/);
});

test("a remedy that touches no data loses nothing worth a line", () => {
  expect(findingWith(healthy, { kind: "restart", members: ["a"] }).loses).toBeUndefined();
});

const certain = finds("x", { restoreIsUseless: true });

test("a cause is certain, and a restore useless, while nothing speaks against that", () => {
  expect(diagnose(healthy, [certain]).findings).toMatchObject([{ certainty: "certain", restoreIsUseless: true }]);
});

test("an error of the member that no finding explains lowers both", () => {
  const log = logOf({ kind: "error", text: "an error that no judge knows" });
  const evidence = { ...healthy, verdict: undefined, members: [{ name: "a", log }] };
  expect(diagnose(evidence, [certain]).findings).toMatchObject([{ certainty: "likely", restoreIsUseless: undefined }]);
});

test("a cluster that has just committed is not certainly down", () => {
  expect(diagnose(healthy, [finds("x", { impact: "down" })]).findings).toMatchObject([{ certainty: "likely" }]);
});
