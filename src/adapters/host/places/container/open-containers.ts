/** Opens the containers of a workload. Nothing is run yet. */
import type { EnginePlace, Workload } from "../../../../cluster-file/workload.ts";
import { openEngineContainers } from "./engine/open.ts";
import { openPods } from "./pod/open.ts";
import type { OpenedContainer } from "./runtime.ts";
import type { Listener } from "./engine/way.ts";
import { listenersOf } from "./listeners.ts";

/** @returns by the member's name */
export function openContainers(
  { members, helperImage }: Workload,
  env: NodeJS.ProcessEnv,
): ReadonlyMap<string, OpenedContainer> {
  const places = members.map(({ place }) => place);
  const pods = places.filter((place) => place.kind === "pod");
  const others = places.filter((place) => place.kind === "engine");
  const listenersAt = (place: EnginePlace): Listener[] =>
    members.filter((member) => member.place === place).flatMap(listenersOf);
  const opened = new Map([
    ...openPods(pods, env, { members, helperImage }),
    ...openEngineContainers(others, env, { listenersAt, helperImage }),
  ]);
  return new Map(
    members.flatMap(({ name, place }) => {
      const container = opened.get(place);
      return container === undefined ? [] : [[name, container] as const];
    }),
  );
}
