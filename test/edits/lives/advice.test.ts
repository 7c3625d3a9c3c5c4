import { describe, expect, test } from "vitest";
import { adviceIn, type Patient } from "./advice.ts";
import type { Answer, Report } from "./answer.ts";

const refusal = (...problems: Report[]): Answer => ({ words: ["up"], code: 1, documents: [{ problems }] });

const full: Patient = { kind: "full", names: ["10.64.3.101", "etcd-1"], isCurable: true };

describe("the operator of a life", () => {
  test("cures a host only if a report names both the host and its sickness", () => {
    const namedBy = (message: string) => adviceIn(refusal({ message }), [full], []).named;
    expect(namedBy("the disk of etcd-1 is full")).toEqual([full]);
    expect(namedBy("the disk of etcd-10 is full")).toEqual([]);
    expect(namedBy("etcd-1 does not serve")).toEqual([]);
  });

  test("reports a manual step that it does not understand", () => {
    const { unknown } = adviceIn(refusal({ message: "the data is elsewhere", next: "move it by hand" }), [], []);
    expect(unknown).toEqual([expect.stringContaining("move it by hand")]);
  });

  test("runs a command under a condition only if that holds", () => {
    const steps = [{ text: "recover", commands: [["quorate", "recover"]], if: "its host is gone for good" }];
    const answer = refusal({ message: "etcd-1 is down", steps });
    expect(adviceIn(answer, [full], []).commands).toEqual([]);
    expect(adviceIn(answer, [{ ...full, isCurable: false }], []).commands).toEqual([["recover"]]);
  });

  test("leaves out what is to be done otherwise, if the condition before it holds", () => {
    const unknownIf = (condition: string) =>
      adviceIn(refusal({ message: "refused", next: `if ${condition}, wait a minute; otherwise start sshd` }), [], [])
        .unknown;
    expect(unknownIf("the host is rebooting")).toEqual([]);
    expect(unknownIf("it rains")).toEqual([expect.stringContaining("start sshd")]);
  });

  test("gives new certificates to the clients that a change of the CA waits for", () => {
    const answer = refusal({ code: "E_CA_WAITS", message: "application has a certificate of the old CA" });
    expect(adviceIn(answer, [], ["application", "guest-1"])).toMatchObject({
      clients: ["application"],
      commands: [["up"]],
    });
  });
});
