/** Stops and starts a container that the engine itself keeps running. */
import type { Engine } from "./engine.ts";
import { stateOf } from "./inspected.ts";
import type { Runner } from "./runner.ts";

export function plainRunner(engine: Engine, name: string): Runner {
  let isMeantToRun = false;
  return {
    stateOf: async ([container]) => stateOf(container, Date.now(), isMeantToRun),
    async stop(graceSeconds) {
      isMeantToRun = false;
      await engine.run("stop", "-t", String(Math.ceil(graceSeconds)), name);
    },
    async start([{ State }]) {
      // One that waits for its next restart ignores `start`, for up to a minute.
      await engine.run(State.Status === "restarting" ? "restart" : "start", name);
      isMeantToRun = true;
    },
  };
}
