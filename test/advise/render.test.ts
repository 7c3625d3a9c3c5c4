import { expect, it } from "vitest";
import { advise } from "../../src/engine/diagnosis/advice/advise.ts";
import { adviceLines } from "../../src/render/advice-text.ts";
import { plain } from "../../src/render/style.ts";
import { healthyCluster, healthyMember } from "./healthy-cluster.ts";

const layout = { style: plain, width: 80 };

it("prints advice with its reason, next step and source, and the same advice for several members once", () => {
  const alarmed = healthyCluster((one) =>
    one.name === "b" ? one : { ...one, alarms: ["NOSPACE"], clockSkew: one.name === "a" ? 0 : 2_000 },
  );
  expect(adviceLines(advise(alarmed), layout)).toEqual([
    "critical  a, c: raised the alarm NOSPACE",
    "          its database has reached the quota, and the whole cluster refuses",
    "          writes until the alarm is disarmed.",
    "          To do: `quorate recover-space`; or raise quota-backend-bytes.",
    "          alarm-nospace; etcd.io/docs, op-guide/maintenance",
    "",
    "warning   c: its clock is 2 s ahead",
    "          certificates may be rejected as expired or not yet valid, and logs",
    "          cannot be compared.",
    "          To do: set the clocks, for example with chrony.",
    "          clock-off; etcd.io/docs, op-guide/hardware",
    "",
    "2 critical, 1 warning, 0 notes",
  ]);
});

it("prints that there are no problems", () => {
  expect(
    adviceLines(advise({ ...healthyCluster(), members: ["a", "b", "c"].map((name) => healthyMember(name)) }), layout),
  ).toEqual(["no problems found"]);
});
