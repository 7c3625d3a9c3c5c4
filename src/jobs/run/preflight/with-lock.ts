/** A trial or a rehearsal that works where a repair would excludes other runs as a repair does. */
import { posix } from "node:path";
import type { HostAction } from "../../../adapters/host/host.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { stateRoot } from "../../../cluster-file/state-root.ts";
import { runName } from "../../../engine/apply/apply.ts";
import { holderOf, takeLock } from "../../../engine/apply/lock.ts";
import { reachableHost } from "../../../engine/observe/observation.ts";
import { runsIndex } from "../../../engine/observe/question.ts";
import type { World } from "../../../world/world.ts";
import type { Survey } from "../survey/survey.ts";

/** Where quorate had no directory before, it has none afterwards. @throws QuorateError E_LOCKED, E_HOST_* */
export async function withLock<T>(surveyed: Survey, world: World, command: string, work: () => Promise<T>): Promise<T> {
  const { spec, observation } = surveyed;
  const members = spec.members.filter(({ name }) => reachableHost(observation, name) !== undefined);
  const hosts = members.map(({ name }) => world.host(name));
  const now = world.clock.now();
  // A trial on a host that cannot be written fails by itself, and says why.
  const lock = await takeLock(hosts, holderOf(command, runName(now), now, spec), { writesOn: () => false });
  try {
    const untouched = await Promise.all(members.map((member) => isUntouched(member, surveyed, world)));
    try {
      return await work();
    } finally {
      const cleaned = members.filter((_, index) => untouched[index]);
      await Promise.allSettled(cleaned.map((member) => world.host(member.name).act(removalOfState(member))));
    }
  } finally {
    await lock.release();
  }
}

/** Another run may have written its records there between the survey and the lock. */
async function isUntouched(member: MemberSpec, { observation }: Survey, world: World): Promise<boolean> {
  const { name, paths } = member;
  if (reachableHost(observation, name)?.stats[paths.state] !== undefined) return false;
  let runs = "";
  await world.host(name).act([{ do: "read-file", path: runsIndex(member), answer: (text) => (runs = text) }]);
  return runs === "";
}

function removalOfState({ paths: { state } }: MemberSpec): HostAction[] {
  const parent = posix.dirname(state);
  const ofParent: HostAction[] = parent === stateRoot ? [{ do: "remove", path: parent, ifEmpty: true }] : [];
  return [{ do: "remove", path: state }, ...ofParent];
}
