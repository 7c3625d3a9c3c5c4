/** A further platform is one value, and one line in the list. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { byHand, command } from "../../src/base/errors/advice.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { connectionTo } from "../../src/cluster-file/connection-to.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { advise } from "../../src/engine/diagnosis/advice/advise.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { siteOf } from "../../src/engine/diagnosis/site-of.ts";
import { goalFor } from "../../src/engine/plan/goals/goals.ts";
import type { HazardContext } from "../../src/engine/plan/hazards.ts";
import { everyPlatform } from "../../src/platforms/every-platform.ts";
import { withAdviceFor } from "../../src/platforms/of-cluster.ts";
import type { Platform } from "../../src/platforms/platform.ts";
import { withFlags } from "../advise/healthy-cluster.ts";
import { finds, healthy } from "../doctor/sample-evidence.ts";

const snap: Platform = {
  id: "snap",
  name: "snapd",
  keeps: ["settings"],
  recognizes: ({ members }) => members.some(({ dataDir }) => dataDir?.startsWith("/var/snap/") === true),
  translate(remedy) {
    if (remedy.kind === "start") return [byHand`run ${command("snap", "start", "etcd")}`];
    return remedy.kind === "change-settings" ? [byHand`in the snap's file, ${remedy.change}`] : undefined;
  },
};

const list = everyPlatform as Platform[];
beforeAll(() => void list.push(snap));
afterAll(() => void list.pop());

const evidence: ClusterEvidence = {
  ...healthy,
  members: [{ name: "a", id: "1", settings: { "data-dir": "/var/snap/etcd/common" } }],
};
const connection = { ...connectionTo({ endpoints: ["127.0.0.1:1"] }), platform: snap.id };

test("doctor recognizes it, and advises in its way", () => {
  const { platform, findings } = diagnose(evidence, [finds("x", { remedies: [{ kind: "start", members: ["a"] }] })]);
  expect(platform).toBe("snap");
  expect(findings[0]).toMatchObject({ next: "run `snap start etcd`", commands: [["snap", "start", "etcd"]] });
});

test("an error advises in its way", () => {
  expect(withAdviceFor(connection, new QuorateError("E_FULL", "full"))).toMatchObject({
    next: "in the snap's file, export and delete keys, or raise quota-backend-bytes, and run the same command again",
  });
});

test("advise does so too", () => {
  const all = advise({ ...withFlags("a", { "unsafe-no-fsync": "true" }), site: siteOf(evidence) });
  expect(all.find(({ id }) => id === "unsafe-no-fsync")?.do).toBe("in the snap's file, remove it");
});

test("plans that change its hosts are refused", () => {
  const { rules, preconditions = [] } = goalFor(connection as unknown as Spec, "running");
  expect(rules).toEqual([]);
  expect(preconditions.flatMap((check) => check({} as HazardContext))).toMatchObject([
    { severity: "refuse", message: "quorate does not change members that are run by snapd" },
  ]);
});
