/** Opens the containers of a workload. Nothing is run yet. */
import type { ContainerListener, EnginePlace, Workload } from "../../../../cluster-file/workload.js";
import { openEngineContainers } from "./engine/open.js";
import { openPods } from "./pod/open.js";
import type { OpenedContainer } from "./runtime.js";

/** @returns by the member's name */
export function openContainers({ members }: Workload, env: NodeJS.ProcessEnv): ReadonlyMap<string, OpenedContainer> {
  const places = members.map(({ place }) => place);
  const pods = places.filter((place) => place.kind === "pod");
  const others = places.filter((place) => place.kind === "engine");
  const listenersOf = (place: EnginePlace): ContainerListener[] =>
    members.filter((member) => member.place === place).flatMap(({ client, peer }) => [client, peer]);
  const opened = new Map([...openPods(pods, env), ...openEngineContainers(others, env, listenersOf)]);
  return new Map(
    members.flatMap(({ name, place }) => {
      const container = opened.get(place);
      return container === undefined ? [] : [[name, container] as const];
    }),
  );
}
