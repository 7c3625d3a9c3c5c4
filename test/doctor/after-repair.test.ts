import { expect, test } from "vitest";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { examineAfterRepair } from "../../src/jobs/doctor/fix.ts";
import { healthy, logOf } from "./sample-evidence.ts";

/** The first member has just failed to dial the second. */
function afterFailedDial(state: "connected" | "inactive" | "down"): ClusterEvidence {
  const [from, to, third] = ["a", "b", "c"].map((name) => ({
    name,
    id: name,
    api: { state: "serving", leaderId: "c" },
  }));
  const fields = { peer: to!.id, reason: "unresolved", error: "dial tcp: lookup b: i/o timeout" };
  const log = logOf({ kind: "dial-failed", fields, first: healthy.at, last: healthy.at });
  const connectedTo = state === "connected" ? [to!.id, third!.id] : [third!.id];
  const members = [
    { ...from, log, api: { ...from!.api, connectedTo } },
    state === "down" ? { ...to, api: { state: "silent", kind: "refused", why: "refused" } } : to,
    third,
  ];
  return { ...healthy, members } as ClusterEvidence;
}

test.each([
  ["the members are connected", ["connected", "inactive"], 0],
  ["a connection to a serving member returns", ["inactive", "connected", "inactive"], 1],
  ["it stays away", ["inactive", "inactive", "inactive", "inactive", "connected"], 3],
  ["the member that is dialled is down", ["down", "connected"], 0],
] as const)("after a repair, the examination is repeated only while it may change: %s", async (_, states, last) => {
  const examinations = states.map((state, index) => ({ index, evidence: afterFailedDial(state) }));
  const taken = await examineAfterRepair(
    async () => examinations.shift()!,
    async () => undefined,
  );
  expect(taken.index).toBe(last);
});
