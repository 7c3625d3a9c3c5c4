import { expect, test } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { planRecovery } from "../../src/jobs/recover/plan-recovery.ts";
import type { World } from "../../src/world/world.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { only } from "../scenarios/changes.ts";

test("the diagnosis names the hosts that deny access, as the plan does, and not a lack of survivors", async () => {
  const world = new FakeWorld(only("abc"));
  await attempt(world);
  await attempt(world, { goal: "stopped" });
  const session = world.session();
  const error = new QuorateError("E_SUDO_REFUSED", "sudo refuses");
  const host = (name: string): ReturnType<World["host"]> =>
    Object.assign(session.host(name), { observe: async () => ({ reach: "unreachable", error }) as const });
  const backups = () => Promise.reject(new QuorateError("E_USAGE", "there is no backup location"));
  const { diagnosis, plan } = await planRecovery(world.spec, { ...session, host, backups });
  const denials = ["a", "b", "c"].map((member) => ({ code: "E_SUDO_REFUSED", member }));
  expect(diagnosis.objections).toMatchObject(denials);
  expect(plan.problems.filter(({ severity }) => severity === "refuse")).toMatchObject(denials);
});
