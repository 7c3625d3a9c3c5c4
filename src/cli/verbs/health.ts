/** `quorate health`: check that every member can commit a proposal. */
import type { Health } from "../../engine/observe/health.ts";
import { health, watchHealth } from "../../jobs/status/health.ts";
import { healthJson } from "../../render/health-lines.ts";
import { declareConnection, type ConnectionFlags } from "../connection/flags.ts";
import { printHealth } from "../print-health.ts";
import { exit } from "../session.ts";
import { examples, notes, seconds, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface HealthOptions extends ConnectionFlags {
  readonly watch?: number | true;
  readonly timeout?: number;
}

export const verb: Verb = {
  declare(command) {
    command
      .option("-w, --watch [seconds]", "repeat at this interval in seconds (default: 2) until Ctrl-C", seconds)
      .option("--timeout <seconds>", "timeout of each request to a member (default: 5, as etcdctl's)", seconds);
    declareConnection(command);
    examples(command, [
      ["quorate health", "one line per member, in etcdctl's own words"],
      ["quorate health --json", "the same as data, with leader, alarms and learners"],
      ["quorate health --endpoints 127.0.0.1:2379 --cluster", "every member of any etcd"],
      ["quorate health --watch 5", "every five seconds"],
    ]);
    notes(
      command,
      "Exit codes: 0 every member has committed a proposal and all agree on the leader, 1 otherwise; " +
        "3 they have, but their data differs, a restore or recovery is unfinished, or a node of kubeadm has a fault.",
    );
  },

  async run(session, _args, options: HealthOptions) {
    const { watch, timeout } = options;
    const context = contextOf(session, options);
    const { name } = await context.readConnection();
    const timeoutMs = timeout && timeout * 1000;
    if (watch === undefined) {
      const found = await health(context, { timeoutMs });
      session.answer(healthJson(name, found));
      printHealth(session, found);
      return codeFor(found);
    }
    const reader = new AbortController();
    session.terminal.out.once("error", () => reader.abort());
    let isFirst = true;
    function onHealth(found: Health): void {
      if (!isFirst) session.print("");
      isFirst = false;
      session.event(healthJson(name, found));
      printHealth(session, found);
    }
    const everyMs = watch === true ? undefined : watch * 1000;
    return codeFor(await watchHealth(context, { timeoutMs, everyMs, onHealth, signal: reader.signal }));
  },
};

function codeFor({ healthy, verdict }: Health): number {
  if (!healthy) return exit.trouble;
  return verdict === undefined || verdict.state === "healthy" ? exit.done : exit.degraded;
}
