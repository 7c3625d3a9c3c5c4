/** What follows from `inspect` for a drill, and for a helper under SELinux. */
import { expect, test } from "vitest";
import { labelOptions, stateOf, type Inspected } from "../../src/adapters/host/places/container/engine/inspected.ts";

const plain: Inspected = { Name: "/kv", State: { Status: "running" }, Config: { Image: "etcd" } };
const ProcessLabel = "system_u:system_r:container_t:s0:c1,c2";

test.each<[Partial<Inspected>, boolean, string[]]>([
  [{ ProcessLabel }, false, ["type:container_t", "level:s0:c1,c2"]],
  [{ ProcessLabel }, true, ["type:spc_t", "level:s0:c1,c2"]],
  [{ HostConfig: { SecurityOpt: ["label=disable"] } }, false, ["disable"]],
  [{ ProcessLabel: "" }, false, []],
  [{ ProcessLabel: "" }, true, ["disable"]],
])("beside %j, a helper (privileged: %s) has the label %j", (member, isPrivileged, parts) => {
  expect(labelOptions({ ...plain, ...member }, isPrivileged)).toEqual(
    parts.map((one) => `--security-opt=label=${one}`),
  );
});

test.each([
  ["kill", [{ kind: "watchdog", by: "Podman", seconds: 4 }]],
  ["none", []],
])("a health check with the action %s has the effects %j", (action, effects) => {
  const Config = { Image: "etcd", Healthcheck: { Interval: 2e9, Retries: 3 }, HealthcheckOnFailureAction: action };
  expect(stateOf({ ...plain, Config }, 0, true).stopEffects).toEqual(effects);
});
