/** Asks Swarm about services and their tasks. Only a manager answers. */
import { jsonIn } from "../../../../../base/files/json.ts";
import { linesIn } from "../runtime.ts";
import type { Engine } from "./engine.ts";
import type { ServiceObject, Task } from "./swarm-objects.ts";

/** `inspect` fails when one of them is gone, and still prints the others. */
async function inspectAll<T>(engine: Engine, type: string, names: readonly string[]): Promise<T[]> {
  if (names.length === 0) return [];
  const all = jsonIn((await engine.attempt("inspect", `--type=${type}`, ...names)).stdout.toString("utf8"));
  return Array.isArray(all) ? (all as T[]) : [];
}

/** @returns those that could be read */
export const readServices = (engine: Engine, names: readonly string[]): Promise<ServiceObject[]> =>
  inspectAll(engine, "service", names);

/** @returns undefined unless all could be read */
export async function readTasks(engine: Engine, service: string): Promise<Task[] | undefined> {
  const { status, stdout } = await engine.attempt("service", "ps", "--quiet", "--no-trunc", service);
  const ids = linesIn(stdout.toString("utf8"));
  const tasks = await inspectAll<Task>(engine, "task", ids);
  return status === 0 && tasks.length === ids.length ? tasks : undefined;
}
