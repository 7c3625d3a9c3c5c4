import { specBehind } from "../../cluster-file/connection.js";
import type { Advice } from "../../diagnosis/advise/advise.js";
import { adviceOf, adviceOfConnection } from "../../use-cases/inspect/advise.js";
import type { Context } from "../context.js";

/** Problems and risks of the cluster. Without a cluster file, a note says what was not checked. */
export async function advise(context: Context): Promise<readonly Advice[]> {
  if (specBehind(await context.readConnection()) === undefined) return context.inConnection(adviceOfConnection);
  return context.inWorld({}, (spec, world) => adviceOf(spec, world));
}
