/** `quorate logs MEMBER`: the last lines of a member's log, from its host. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { Context } from "../../jobs/connect/context.ts";
import { followLog, logs } from "../../jobs/logs/logs.ts";
import { logOrLogs } from "../parser/hints.ts";
import { declareSecrets, type SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { examples, notes, numberOf, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

/** The name of a run begins with its date. */
const runPattern = /^\d{4}-\d\d/;

const lineCount = numberOf(
  "a whole number up to 200; the log on the member's host has older lines",
  (value) => Number.isInteger(value) && value >= 0 && value <= 200,
);

interface LogsFlags extends SecretOptions {
  readonly follow?: boolean;
  readonly tail?: number;
}

const lastOf = (lines: readonly string[], count = Infinity): readonly string[] =>
  lines.slice(Math.max(0, lines.length - count));

export const verb: Verb = {
  declare(command) {
    command
      .argument("<member>", "its name in the cluster file")
      .option("--follow", "go on printing new lines, until Ctrl-C")
      .option("-n, --tail <lines>", "begin with only this many lines (default and limit: 200)", lineCount);
    declareSecrets(command);
    examples(command, [
      ["quorate logs etcd2", "the newest lines, at most 200"],
      ["quorate logs etcd2 --follow", "and then each second the new ones"],
    ]);
    notes(command, `${logOrLogs}.`);
  },

  async run(session, [member = ""], options: LogsFlags) {
    const context = contextOf(session, options);
    if (runPattern.test(member) && !(await context.readSpec()).members.some(({ name }) => name === member))
      throw new QuorateError("E_USAGE", `${member} looks like a run, not a member`, { found: member, next: logOrLogs });
    if (options.follow === true) return follow(session, context, member, options.tail);
    const lines = lastOf(await logs(context, { member }), options.tail);
    session.answer({ member, lines });
    session.print(...lines);
    return exit.done;
  },
};

async function follow(session: Session, context: Context, member: string, tail?: number): Promise<number> {
  let isFirst = true;
  const reader = new AbortController();
  session.terminal.out.once("error", () => reader.abort());
  await followLog(context, {
    member,
    signal: reader.signal,
    onLines({ lines: added, mayFollowGap }) {
      const lines = isFirst ? lastOf(added, tail) : added;
      isFirst = false;
      if (mayFollowGap) session.warn("! Lines may be missing here: etcd has restarted, or has logged very fast.");
      session.event({ member, lines });
      session.print(...lines);
    },
  });
  return exit.done;
}
