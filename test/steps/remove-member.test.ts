/** The guard of removing a member refuses it when the others are not a quorum of connected members. */
import { expect, it } from "vitest";
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import { removeMember } from "../../src/engine/steps/remove-member.ts";

const member = (connected: MemberFacts["connected"]): Partial<MemberFacts> => ({
  ...{ membership: "desired", listed: "started", learner: false, connected },
  ...{ process: "up", peer: "yes", serving: "yes", caughtUp: "yes" },
});
const refusal = (...connected: MemberFacts["connected"][]): string | undefined => {
  const members = Object.fromEntries(connected.map((one, index) => ["abc"[index], member(one)]));
  const step = { kind: "remove-member", member: "a", peerUrl: "https://10.64.3.7:2380" } as const;
  return removeMember.guard?.(step, { members } as unknown as Facts)?.code;
};

it("a removal is allowed while the others are connected", () => {
  expect(refusal("yes", "yes", "yes")).toBeUndefined();
});

it("a removal is refused when another member runs but is not connected", () => {
  expect(refusal("yes", "yes", "no")).toBe("E_NO_SPARE");
});
