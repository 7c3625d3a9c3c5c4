/** The owners' start scripts, for the members that a repair starts. */
import type { HostAction } from "../../../adapters/host/host.js";
import type { World } from "../../../world/world.js";
import type { Planned } from "../compare-before-adding.js";
import type { Trial } from "./trial.js";

export function scriptTrials({ surveyed: { spec }, plan }: Planned, world: World): Trial[] {
  const starts = plan.stages.flatMap(({ steps }) => steps).filter((step) => step.kind === "start-member");
  return starts.flatMap(({ member, notes = [] }): Trial[] => {
    const unread = spec.startScripts?.[member]?.unread ?? [];
    async function write(): Promise<undefined> {
      await world.host(member).act(notes.map(({ path }): HostAction => ({ do: "try-note", path })));
      return undefined;
    }
    const paths = notes.map(({ path }) => path).join(", ");
    const reason = async (): Promise<string> => `${unread.join(", ")} was not read`;
    return [
      ...(notes.length === 0 ? [] : [{ what: `the permission to write ${paths}`, member, run: write }]),
      ...(unread.length === 0 ? [] : [{ what: "what the start script does to the member list", member, run: reason }]),
    ];
  });
}
