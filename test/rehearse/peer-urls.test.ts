import { expect, test } from "vitest";
import { runTrials } from "../../src/use-cases/rehearse/trial.js";
import { peerUrlTrials } from "../../src/use-cases/rehearse/try-peer-urls.js";

test.each([
  ["http://a:2380", "1", []],
  ["http://10.0.0.1:2380", "1", ["E_ADOPT_LAYOUT"]],
  ["http://10.0.0.1:2380", undefined, []],
])("a pod with the URL http://a:2380 is listed at %s, and its leader is %s: %j", async (listed, leaderId, codes) => {
  const members = ["a", "b"].map((name) => ({ name, place: { kind: "pod" }, peer: { url: `http://${name}:2380` } }));
  const listing = { members: [{ id: "1", peerUrls: [listed] }] };
  const observation = { etcd: { a: { state: "serving", status: { memberId: "1", leaderId }, listing } } };
  const { obstacles } = await runTrials(
    peerUrlTrials({ spec: { members, workload: { members } }, observation } as never),
  );
  expect(obstacles.map(({ code }) => code)).toEqual(codes);
});
