/** A member that was adopted with a package's unit gets that unit and its drop-ins back if its first change fails. */
import { expect, test } from "vitest";
import { putBack } from "../../src/engine/apply/restore-member.ts";
import type { HostStageContext } from "../../src/engine/apply/stage-context.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import type { RestartMember } from "../../src/engine/steps/restart-member.ts";
import { otherwise } from "../plan/world-of.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const unit = "/etc/systemd/system/etcd.service";
const file = { path: unit, text: "[Service]\n", mode: "0644", owner: "root", group: "root" };
const step: RestartMember = {
  ...{ kind: "restart-member", member: "a", unit: "etcd", config: "new", version: "3.5.30" },
  ...{ why: "new settings", downtime: false, file: { ...file, dropIns: [`${unit}.d/flags.conf`] } },
  before: { config: "old", version: "3.5.30", adoptedUnit: "absent", listedPeerUrl: "", kept: "/state/unit.before" },
};

test("the unit of quorate is removed, so that the unit of the package is used again", async () => {
  const done: HostAction[] = [];
  const { facts } = otherwise({ of: { a: { listedPeerUrl: "" } } });
  const stage = {
    watcher: {
      ...{
        look: async () => undefined,
        observeCluster: async () => undefined,
        observeConnections: async () => undefined,
      },
      ...{ forget: () => undefined, facts: () => facts, host: () => ({ reach: "reachable", texts: {} }) },
    },
    world: {
      host: () => ({ act: async (actions: HostAction[]) => void done.push(...actions) }),
      clock: { elapsed: () => 0, sleep: async () => undefined },
    },
    emit: () => undefined,
    spec: sampleSpec(),
    replaced: new Map(),
  } as unknown as HostStageContext;
  const failure = await putBack({ id: "1", step } as never, new QuorateError("E_NOT_CONNECTED", "no"), stage);
  expect(String(failure)).toContain("a was restored to its earlier settings, and is healthy again");
  expect(done).toMatchObject([
    { do: "move-aside", path: `${unit}.d/flags.conf.before-quorate`, to: `${unit}.d/flags.conf` },
    { do: "remove", path: unit },
    ...[{ do: "reload-units" }, { do: "stop" }, { do: "start" }],
  ]);
});
