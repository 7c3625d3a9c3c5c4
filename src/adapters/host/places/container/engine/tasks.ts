/** What the containers that Swarm has made for a member say about it. Swarm keeps the last few. Pure. */
import { lastingName, taskNamed, type SwarmTask } from "../../../../../cluster-file/swarm-task.ts";
import { lastingMs } from "../runtime.ts";
import { isRunning, nameOf, type Inspected } from "./inspected.ts";

export const taskLabel = "com.docker.swarm.task.id";

export function taskOf(inspected: Inspected): SwarmTask | undefined {
  const container = nameOf(inspected);
  const named = inspected.Config.Labels?.[taskLabel] === undefined ? undefined : taskNamed(container);
  return (
    named && { ...named, container, volumes: lastingMounts(inspected).map((one) => `${one.Source}:${one.Target}`) }
  );
}

/** Each task gets a new volume in place of one without a name. */
export const lastingMounts = ({ HostConfig }: Inspected): { readonly Source?: string; readonly Target: string }[] =>
  (HostConfig?.Mounts ?? []).filter(({ Type, Source }) => Source && (Type === "volume" || Type === "bind"));

export function lastingNameIn(inspected: Inspected): string {
  const task = taskOf(inspected);
  return task === undefined ? nameOf(inspected) : lastingName(task);
}

/** Its project of Compose, or its stack of Swarm. */
export const groupOf = ({ Config: { Labels } }: Inspected): string | undefined =>
  Labels?.["com.docker.compose.project"] ?? Labels?.["com.docker.stack.namespace"];

const startOf = ({ State }: Inspected): number => Math.max(0, Date.parse(State.StartedAt ?? "")) || 0;

/** The containers with this lasting name: one that runs, then the last to have run. Swarm creates the next in advance. */
export const containersOf = (name: string, all: readonly Inspected[]): Inspected[] =>
  all
    .filter((one) => lastingNameIn(one) === name)
    .toSorted((a, b) => +isRunning(b) - +isRunning(a) || startOf(b) - startOf(a));

export const hasRun = (inspected: Inspected): boolean => startOf(inspected) > 0;

/** @param containers as `containersOf` orders them @returns how many in a row have failed soon after their start */
export function failuresIn(containers: readonly Inspected[]): number {
  const ended = containers.filter((one) => hasRun(one) && !isRunning(one));
  const isEarlyFailure = (one: Inspected): boolean =>
    one.State.ExitCode !== 0 && Date.parse(one.State.FinishedAt ?? "") - startOf(one) <= lastingMs;
  const streak = ended.findIndex((one) => !isEarlyFailure(one));
  return streak === -1 ? ended.length : streak;
}
