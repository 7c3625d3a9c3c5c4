/**
 * Runs the executor's own waits and checks on the members that serve. A start has had its effect on such a member, so a
 * source that does not show the effect now would not show it during the repair either.
 */
import { QuorateError } from "../../base/errors/errors.ts";
import { failedReads } from "../../engine/apply/prove-repair.ts";
import { waitForEffect, waitForGuard } from "../../engine/apply/wait.ts";
import { Watcher } from "../../engine/apply/watcher.ts";
import { compareHashes } from "../../engine/observe/hashes.ts";
import { endpointsIn, servingIn } from "../../engine/observe/observation.ts";
import type { Step } from "../../engine/steps/kinds.ts";
import type { World } from "../../world/world.ts";
import type { Planned } from "../run/compare-before-adding.ts";
import { expectationOf, type Survey } from "../run/survey/survey.ts";
import type { Trial } from "../run/preflight/trial.ts";

/** Nothing has to start, so this only allows for slow answers. */
const limitMs = 20_000;

export function waitTrials({ surveyed, plan }: Planned, world: World): Trial[] {
  const steps = plan.stages.flatMap((stage) => stage.steps);
  const led = servingIn(surveyed.observation.etcd)
    .filter(({ status }) => status.leaderId !== "0" && !status.isLearner)
    .map(({ name }) => name);
  const started = new Set(steps.filter(({ kind }) => kind === "start-member").map(({ member }) => member));
  return [
    ...[...started].map((member): Trial => ({
      what: "the answers that the repair waits for after a start",
      member,
      run: async () =>
        led.includes(member) ? tryWaits(steps, member, surveyed, world) : "the member does not serve now",
    })),
    {
      what: "the reads and hashes that check the result",
      member: undefined,
      run: async () => (led.length > 0 ? tryChecks(led, surveyed, world) : "no member serves now"),
    },
  ];
}

async function tryWaits(steps: readonly Step[], member: string, surveyed: Survey, world: World): Promise<undefined> {
  const { spec, observation, versions, formed, saved } = surveyed;
  const unasked = { state: "silent", why: "it has not been asked", kind: "unreachable" } as const;
  const etcd = { ...observation.etcd, [member]: unasked };
  const watcher = new Watcher({ spec, world, versions, formed, saved, observation: { ...observation, etcd } });
  const waiting = { world, watcher, emit: () => undefined, keepsQuorum: false, limitMs };
  for (const step of steps.filter((one) => one.member === member)) {
    // A restore may start another version than the one that runs.
    if (step.kind === "start-member")
      await waitForEffect({ ...step, version: "" }, ["peer", "client", "cluster", "connections"], waiting);
    if (step.kind === "promote-member") await waitForGuard(step, watcher.facts(), waiting);
  }
  return undefined;
}

async function tryChecks(members: readonly string[], surveyed: Survey, world: World): Promise<undefined> {
  const { spec, observation } = surveyed;
  const failed = await failedReads(world, expectationOf(surveyed, { goal: "recovered" }), observation);
  const [name, why] = Object.entries(failed ?? {})[0] ?? [];
  if (name !== undefined) throw new QuorateError("E_NOT_SERVING", `${name} answers no linearizable read: ${why}`);
  // Hashes that differ may be the reason for the repair, so only a missing one is an obstacle.
  const { members: hashes } = await compareHashes(endpointsIn(spec, observation), world.cluster, world.clock);
  const lacking = hashes.find((one) => members.includes(one.name) && one.hash === undefined);
  if (lacking === undefined) return undefined;
  throw new QuorateError("E_RECOVERY_CHECK", `${lacking.name} gives no hash of its data: ${lacking.why}`, {
    next: "log in as a user with the role root, and rehearse again",
  });
}
