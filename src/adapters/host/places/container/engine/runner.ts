/** Who runs a member's container: the engine itself, or Swarm. Types only. */
import type { ContainerState } from "../container.ts";
import type { Inspected } from "./inspected.ts";

/** A member's containers, the present one first. Only a task of Swarm has earlier ones. */
export type MemberContainers = readonly [Inspected, ...Inspected[]];

/** All methods throw like those of `Container`. */
export interface Runner {
  stateOf(containers: MemberContainers): Promise<ContainerState>;
  stop(graceSeconds: number): Promise<void>;
  start(containers: MemberContainers): Promise<void>;
  tryStop?(): Promise<void>;
}
