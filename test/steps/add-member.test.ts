/** etcd derives a new member's ID from its peer URLs and the current second, and never accepts a removed ID again. */
import { expect, test } from "vitest";
import type { StartScript } from "../../src/cluster-file/start-script.ts";
import { addMember } from "../../src/engine/steps/add-member.ts";
import { recordingWorld, spec } from "../support/recording-world.ts";

const peerUrl = "https://10.64.3.8:2380";

/** @returns the seconds of the fake clock in which the member was added, and in which the step ended */
async function secondsWith(changes: readonly string[], role: { asVoter?: true } = {}) {
  const script: StartScript = {
    notes: [],
    changes,
    differsFromRestart: false,
    joinsByItself: changes.length > 0,
    updatesMember: "no",
    promotesMember: false,
    needsDatabase: false,
    unread: [],
  };
  const added: number[] = [];
  const second = (): number => Math.floor(context.world.clock.now() / 1_000);
  const entry = { id: "b", name: "", peerUrls: [peerUrl], clientUrls: [], isLearner: role.asVoter !== true };
  const { context } = recordingWorld({
    "member.addLearner": () => added.push(second()),
    "member.addVoter": () => added.push(second()),
    "member.memberList": () => ({ members: added.length === 0 ? [] : [entry] }),
  });
  await addMember.run(
    { kind: "add-member", member: "b", peerUrl, ...role },
    { ...context, spec: { ...spec, startScripts: { b: script } } },
    undefined,
  );
  return { added, ended: second() };
}

test.each([
  ["learner", {}],
  ["voter", { asVoter: true }],
] as const)("a script that adds its member again starts in a later second than the %s was added", async (_, role) => {
  const { added, ended } = await secondsWith(["member remove", "member add"], role);
  expect(added).toHaveLength(1);
  expect(added).not.toContain(ended);
});

test("a script that leaves the member list alone causes no wait", async () => {
  expect(await secondsWith([])).toEqual({ added: [0], ended: 0 });
});
