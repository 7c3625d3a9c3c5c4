/** Once restored data serves, no error code advises a command that replaces it. The words are what an operator acts on. */
import { describe, expect, test } from "vitest";
import { again, byHand, joined, quorate, repeating } from "../../src/base/errors/advice.ts";
import { catalogue } from "../../src/base/errors/catalogue.ts";
import { QuorateError, type ErrorCode } from "../../src/base/errors/errors.ts";
import type { Remedy } from "../../src/base/errors/remedy.ts";
import { connectionTo } from "../../src/cluster-file/connection-to.ts";
import type { Connection } from "../../src/cluster-file/connection.ts";
import { continuation, ofFailedRun, ofFailedStep, ofThrown, ofProblem } from "../../src/engine/apply/rest-of-repair.ts";
import { failureOf } from "../../src/engine/apply/step-events.ts";
import type { Problem } from "../../src/engine/plan/plan.ts";
import { withAdviceFor } from "../../src/platforms/of-cluster.ts";
import { only } from "../scenarios/changes.ts";

const replacing =
  /same command|command again|same call|restore again|--anew|--start-over|--undo|quorate restore(?! --continue)/;
const codes = Object.keys(catalogue).filter((code): code is ErrorCode => code in catalogue);
const ofFile = only("abc");

test("many codes advise a replacing command at other times", () => {
  expect(codes.filter((code) => replacing.test(catalogue[code].next)).length).toBeGreaterThan(50);
});

describe.each<[string, Connection]>([
  ["a cluster file", ofFile],
  ["a run with sudo and flags", { ...ofFile, sudo: "had", words: ["-f", "other.yaml"] }],
  ["no cluster file", { ...connectionTo({ endpoints: ["http://127.0.0.1:2379"] }), canRepair: true }],
  ["kubeadm", { ...ofFile, platform: "kubeadm" }],
])("with %s", (_name, spec) => {
  const rest = continuation(spec);

  test("no code advises a command that replaces the data", () => {
    const said = codes.flatMap((code) => {
      const error = new QuorateError(code, "it has failed");
      withAdviceFor(spec, error);
      const failure = failureOf(error);
      const problem: Problem = { code, member: undefined, message: "it is left", severity: "degraded" };
      const left = ofProblem(spec, rest, problem);
      const all = [ofThrown(spec, rest, error), ofFailedRun(spec, rest, failure), ofFailedStep(spec, failure), left];
      return all.map(({ next = catalogue[code].next }) => `${code}: ${next}`);
    });
    expect(said.filter((line) => replacing.test(line))).toEqual([]);
  });
});

test.each<[string, readonly Remedy[], string]>([
  ["a repetition", [byHand`open the port`, again], "open the port"],
  ["a repetition in other words", [repeating`try once more with sudo`], "correct the cause"],
  ["a restore", [byHand`mount the disk`, { kind: "restore" }], "mount the disk"],
  ["a new recovery", [byHand`run ${quorate("recover", "--start-over")}`], "correct the cause"],
  ["a command that is refused meanwhile", [byHand`mend it`, byHand`run ${quorate("up")}`], "mend it"],
  ["the joint to what it leaves out", [byHand`wait`, again, joined(", or ", byHand`add a disk`)], "wait; add a disk"],
])("the advice leaves out %s", (_what, remedies, kept) => {
  const error = new QuorateError("E_HOST_COMMAND", "it has failed", { remedies });
  withAdviceFor(ofFile, error);
  expect(ofThrown(ofFile, continuation(ofFile), error).next).toBe(
    `the data is restored, so do not repeat this run; ${kept}; then run \`quorate restore --continue\``,
  );
});
