/** What a running step gets from its stage. */
import { invariant } from "../../base/errors/errors.ts";
import type { Clock } from "../../base/time/clock.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import { hasHosts } from "../../world/upkeep-world.ts";
import { servingUrl } from "../observe/observation.ts";
import type { RequestContext } from "../steps/step.ts";
import type { StageContext } from "./stage-context.ts";
import { QuorumWatch } from "./quorum-watch.ts";
import type { Begun } from "./step-events.ts";
import { readListing } from "../observe/member-list.ts";

export function doingOf({ id, step }: Pick<Begun, "id" | "step">, stageContext: StageContext): RequestContext {
  const { spec, world, emit, watcher } = stageContext;
  const quorumWatch = new QuorumWatch(step.member, stageContext);
  // A step that polls the cluster sleeps between its requests; the quorum is checked at these moments.
  const sleep: Clock["sleep"] = async (milliseconds, signal) => {
    await quorumWatch.look();
    await world.clock.sleep(milliseconds, signal);
  };
  return {
    spec,
    world: { ...world, clock: { ...world.clock, sleep } },
    hostOf: (member) => watcher.host(member),
    idOf: (member) => readListing(spec, watcher.observation()).entries.get(member)?.id,
    isGone: (member) => watcher.isGone(member),
    isReadyClient: (name) => watcher.facts().clients?.[name]?.isReady === true,
    newData: stageContext.newData,
    laterAuth: stageContext.laterAuth,
    stopsMembers: stageContext.stopsMembers,
    urlOf: (member) => urlOf(member, stageContext),
    progress: (done, total, what) => emit({ type: "step-progress", step: id, member: step.member, done, total, what }),
    warn: (message) => emit({ type: "step-warning", step: id, member: step.member, message }),
  };
}

function urlOf(name: string, stageContext: StageContext): string {
  const member = hasHosts(stageContext)
    ? memberNamed(stageContext.spec, name)
    : stageContext.spec.members.find((one) => one.name === name);
  invariant(member !== undefined, `no member is called ${name}`);
  return servingUrl(stageContext.watcher.observation(), member);
}
