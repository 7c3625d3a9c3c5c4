import type { Advice } from "../../diagnosis/advise/advise.js";
import { adviceOf } from "../../use-cases/inspect/advise.js";
import type { Context } from "../context.js";

/** Problems and risks of the cluster. */
export const advise = (context: Context): Promise<readonly Advice[]> =>
  context.inWorld({}, (spec, world) => adviceOf(spec, world));
