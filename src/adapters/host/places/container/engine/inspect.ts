/** Reads containers by their names. */
import { lastingNameOf } from "../../../../../cluster-file/swarm-task.ts";
import type { EnginePlace } from "../../../../../cluster-file/workload.ts";
import { linesIn } from "../runtime.ts";
import type { Engine } from "./engine.ts";
import { inspectedIn, type Inspected } from "./inspected.ts";
import { taskLabel } from "./tasks.ts";

/** For a task of Swarm, all containers that the engine has under its lasting name. */
export async function inspectPlaces(engine: Engine, places: readonly EnginePlace[]): Promise<readonly Inspected[]> {
  const plain = places.filter(({ task }) => task === undefined).map(({ container }) => container);
  if (plain.length === places.length) return inspect(engine, plain);
  const { stdout } = await engine.run("ps", "--all", `--filter=label=${taskLabel}`, "--format={{.Names}}");
  const isOfPlace = (name: string): boolean => places.some(({ container }) => container === lastingNameOf(name));
  return inspect(engine, [...plain, ...linesIn(stdout.toString("utf8")).filter(isOfPlace)]);
}

/** `inspect` fails when one of them is gone, and still prints the others. */
export async function inspect(engine: Engine, names: readonly string[]): Promise<readonly Inspected[]> {
  if (names.length === 0) return [];
  const { status, stdout, stderr } = await engine.attempt("inspect", "--type", "container", ...names);
  if (status !== 0 && !/no such (?:container|object)/i.test(stderr)) throw engine.failure("inspect", stderr);
  return inspectedIn(stdout);
}
