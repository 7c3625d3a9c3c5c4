/** Promoting a learner: the leader gets one request, and only for a learner in the member list. */
import { describe, expect, it } from "vitest";
import type { Facts } from "../../src/engine/observe/facts.ts";
import { promoteMember } from "../../src/engine/steps/promote-member.ts";
import type { StepContext } from "../../src/engine/steps/step.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const spec = sampleSpec();
const peerUrl = "https://10.64.3.9:2380";
const step = { kind: "promote-member", member: "c", peerUrl } as const;

/** Runs the step with the leader b and at most one entry in the list. @returns the IDs that b was asked to promote */
async function promoted(entry?: { readonly id: string; readonly isLearner: boolean }): Promise<string[]> {
  const asked: string[] = [];
  const [, leaderUrl] = spec.members.map(({ client }) => client.url);
  const members = entry === undefined ? [] : [{ ...entry, peerUrls: [peerUrl], clientUrls: [] }];
  const member = (url: string): unknown => ({
    status: async () => ({ memberId: url === leaderUrl ? "2" : "1", leaderId: "2" }),
    memberList: async () => ({ members }),
    promoteMember: async (id: string) => {
      if (url !== leaderUrl) throw new Error("only the leader may be asked");
      asked.push(id);
    },
  });
  const world = { cluster: { member }, clock: { elapsed: () => 0 } };
  await promoteMember.run(
    step,
    { spec, world, hostOf: () => undefined, progress() {} } as unknown as StepContext,
    undefined,
  );
  return asked;
}

describe("promoting a member", () => {
  it("asks the leader to promote the learner at the peer URL", async () => {
    expect(await promoted({ id: "9", isLearner: true })).toEqual(["9"]);
  });

  it("sends no request when the member is already a voter", async () => {
    expect(await promoted({ id: "9", isLearner: false })).toEqual([]);
  });

  it("sends no request when no entry has the peer URL", async () => {
    expect(await promoted()).toEqual([]);
  });

  it("refuses an unknown member", () => {
    expect(promoteMember.guard?.(step, { members: {} } as unknown as Facts)?.code).toBe("E_NOT_CAUGHT_UP");
  });
});
