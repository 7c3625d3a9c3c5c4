/** What `quorate serve` reports and schedules for a cluster of kubeadm. */
import { expect, test } from "vitest";
import { conditions } from "../../src/serve/monitor/notify/conditions.ts";
import { jobs } from "../../src/serve/monitor/schedule/jobs.ts";
import type { MemberState } from "../../src/serve/monitor/state.ts";
import { kubeadmSpec } from "../causes/nodes.ts";
import { causeOf } from "../doctor/sample-evidence.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { now, unknownState } from "../metrics/states.ts";

test.each<[string, Partial<MemberState>, unknown]>([
  ["is not ready", { apiServer: { ready: false, why: "it hangs" } }, "the API server of a is not ready: it hangs"],
  ["is ready", { apiServer: { ready: true } }, false],
  ["cannot be asked", { apiServer: { why: "no curl" } }, undefined],
  ["is down with its member", { healthy: false, apiServer: { ready: false } }, undefined],
])("the finding when an API server %s", (_, change, expected) => {
  const members: MemberState[] = [{ name: "a", url: "", role: "leader", desired: true, healthy: true, ...change }];
  expect(conditions["api-server-not-ready"]?.find({ ...unknownState, members }, now)).toEqual([["a", expected]]);
});

test("a stopped kubelet is an alert of its own, and a member that does not run is none of this kind", () => {
  const verdict = { summary: "", causes: [causeOf("kubelet-stopped", ["a"]), causeOf("not-running", ["b"])] };
  expect(conditions["node-fault"]?.find({ ...unknownState, verdict }, now)).toEqual([
    ["kubelet-stopped a", "what of kubelet-stopped"],
  ]);
});

test("no renewal is scheduled for kubeadm's certificates", () => {
  const renewal = jobs.find(({ job }) => job === "renewal");
  const maintenance = { window: undefined, zone: "UTC", renew: true };
  expect(renewal?.everyMs({ ...sampleSpec(), maintenance })).toBe(3_600_000);
  expect(renewal?.everyMs({ ...kubeadmSpec, maintenance })).toBeUndefined();
});
