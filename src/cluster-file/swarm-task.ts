/** A member that runs as a task of Docker Swarm. Each task has another container, with another name. Pure. */

export interface SwarmTask {
  readonly service: string;
  /** Absent for a global service, which has one task on each node. */
  readonly slot?: number | undefined;
  /** Of its service. Only a manager tells. */
  readonly replicas?: number | undefined;
  /** The name of its container when it was found. */
  readonly container: string;
  /** Its named volumes and host directories, each as SOURCE:TARGET. */
  readonly volumes: readonly string[];
}

/** No node has this ID, so Swarm ends the task of a service with this constraint, and starts no other. */
export const stoppingConstraint = "node.id==stopped-by-quorate";

/** The name that all containers of a task's slot have in common: that of the service, for its first or only one. */
export const lastingName = ({ service, slot = 1 }: Pick<SwarmTask, "service" | "slot">): string =>
  slot === 1 ? service : `${service}.${slot}`;

/** @param container SERVICE.SLOT.TASK, or SERVICE.NODE.TASK @returns undefined for any other name */
export function taskNamed(container: string): Pick<SwarmTask, "service" | "slot"> | undefined {
  const [, service, slot] = /^([\w-]+)\.(?:(\d{1,9})|[a-z\d]{25})\.[a-z\d]{25}$/.exec(container) ?? [];
  return service === undefined ? undefined : { service, slot: slot === undefined ? undefined : Number(slot) };
}

/** Other names stay as they are. */
export function lastingNameOf(container: string): string {
  const task = taskNamed(container);
  return task === undefined ? container : lastingName(task);
}
