import { describe, expect, test } from "vitest";
import type { Answer, Report } from "../lives/answer.ts";
import { flawsOf, reasonFor, type Circumstances } from "./refusals.ts";

const calm: Circumstances = {
  ...{ isRevoked: false, meetsOtherRun: false, hasOldCa: false },
  ...{ lacksNeededKey: false, changesCa: false, sickMember: [] },
};

const refusal = (...problems: readonly Report[]): Answer => ({ words: ["up"], code: 1, documents: [{ problems }] });

describe("the judge of a refusal", () => {
  test.each([
    ["revoked", { message: "this machine's certificate was revoked" }, { isRevoked: true }],
    ["locked", { code: "E_LOCKED" }, { meetsOtherRun: true }],
    ["old CA", { code: "E_TRUST_REPLACED" }, { hasOldCa: true }],
    ["no key", { code: "E_CA_KEY_ABSENT" }, { lacksNeededKey: true }],
    ["clients", { code: "E_CA_WAITS" }, { changesCa: true }],
    ["sick member", { message: "etcd-1 cannot be reached" }, { sickMember: ["etcd-1"] }],
  ])("accepts the reason %s only if it is both true and named", (reason, report, facts) => {
    expect(reasonFor(refusal(report), { ...calm, ...facts })).toBe(reason);
    expect(reasonFor(refusal(report), calm)).toBeUndefined();
    expect(reasonFor(refusal({ code: "E_LIST_FOREIGN" }), { ...calm, ...facts })).toBeUndefined();
  });

  test("does not let a sick member excuse the claim that the newest records are old", () => {
    const answer = refusal({ code: "E_TRUST_REPLACED", member: "etcd-1" });
    expect(reasonFor(answer, { ...calm, sickMember: ["etcd-1"] })).toBeUndefined();
  });

  test("takes no warning for the reason of a refusal", () => {
    const answer = refusal({ code: "E_CA_KEY_ABSENT", severity: "warn" }, { code: "E_LIST_FOREIGN" });
    expect(reasonFor(answer, { ...calm, lacksNeededKey: true })).toBeUndefined();
  });

  test("complains of a lost quorum beside the true reason", () => {
    const answer = refusal({ code: "E_NO_QUORUM", message: "the certificate was revoked" });
    expect(flawsOf(answer, "revoked", [])).toEqual(["blames the quorum of a cluster that serves"]);
  });

  test("complains of a plan that misses the CA's key only after it has begun", () => {
    const { documents, ...rest } = refusal({ code: "E_CA_KEY_ABSENT" });
    expect(flawsOf({ ...rest, documents }, "no key", [])).toEqual([]);
    expect(flawsOf({ ...rest, documents: [{ type: "step-started" }, ...documents] }, "no key", [])).toHaveLength(1);
  });

  test("wants to be told who has changed the CA, and how to get the new one", () => {
    const told = { code: "E_TRUST_REPLACED", message: "laptop-2 has changed the CA", next: "quorate state export" };
    expect(flawsOf(refusal(told), "old CA", ["laptop-2"])).toEqual([]);
    expect(flawsOf(refusal(told), "old CA", ["laptop"])).toEqual(["does not say who has changed the CA"]);
    expect(flawsOf(refusal({ ...told, next: "" }), "old CA", ["laptop-2"])).toHaveLength(1);
  });
});
