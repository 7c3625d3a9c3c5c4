/** `quorate health`: check that every member can commit a proposal. */
import type { Health } from "../../engine/observe/health.js";
import { health as proveHealth } from "../../use-cases/inspect/health.js";
import { exit, type Session } from "../session.js";
import { printHealth } from "../prove.js";
import { examples, notes, seconds, type Verb } from "../verb.js";
import { inCluster } from "../world.js";
import { healthJson } from "../../render/health-lines.js";

interface HealthOptions {
  readonly watch?: number | true;
  readonly timeout?: number;
}

export const verb: Verb = {
  declare(command) {
    command
      .option("-w, --watch [seconds]", "repeat every so many seconds (default: 2) until Ctrl-C", seconds)
      .option("--timeout <seconds>", "timeout of each request to a member (default: 5, as etcdctl's)", seconds);
    examples(command, [
      ["quorate health", "one line per member, in etcdctl's own words"],
      ["quorate health --json", "the same as data, with leader, alarms and learners"],
      ["quorate health --watch 5", "every five seconds"],
    ]);
    notes(command, "Exit codes: 0 every member is healthy and all agree on the leader, 1 otherwise.");
  },

  async run(session, _args, options: HealthOptions) {
    const { watch, timeout = 5 } = options;
    const again = watch !== undefined;
    const pauseMs = (watch === true || watch === undefined ? 2 : watch) * 1000;
    let read = true;
    session.terminal.out.once("error", () => (read = false));
    return inCluster(session, async (spec, api) => {
      for (;;) {
        const code = print(session, spec.name, await proveHealth(spec, api, timeout * 1000), again);
        if (!again || !read) return code;
        await new Promise((resolve) => setTimeout(resolve, pauseMs));
        session.print("");
      }
    });
  },
};

/** @param again the check is repeated, so each JSON value takes one line */
function print(session: Session, cluster: string, proved: Health, again: boolean): number {
  session[again ? "event" : "answer"](healthJson(cluster, proved));
  printHealth(session, proved);
  return proved.healthy ? exit.done : exit.trouble;
}
