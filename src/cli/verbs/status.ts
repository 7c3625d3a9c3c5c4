/** `quorate status`: the verdict with the next step, then one line per member. */
import { status } from "../../library/inspect/status.js";
import { latestLine, troubleLines } from "../../render/backup-text.js";
import { statusRows, unexpectedRows } from "../../render/status-rows.js";
import { statusJson, statusTable, unexpectedLines } from "../../render/status-table.js";
import { verdictLines } from "../../render/verdict-text.js";
import { fitted } from "../../render/wrap.js";
import { declareSecrets, type SecretOptions } from "../secrets.js";
import { exit } from "../session.js";
import { examples, notes, type Verb } from "../verb.js";
import { contextOf } from "../world.js";

export const verb: Verb = {
  declare(command) {
    command.addOption(command.createOption("-o, --output <format>", "wide: all columns").choices(["wide"]));
    declareSecrets(command);
    examples(command, [
      ["quorate status", "role, version, size, lag, alarms, certificate, unit"],
      ["quorate status -o wide", "with quota, revision, Raft index and round-trip time"],
      ["quorate status --json", "the same as data; numbers of 64 bits are strings"],
    ]);
    notes(
      command,
      "Exit codes: 0 there is a leader and every member serves, 1 otherwise; " +
        "3 they serve, but a backup is overdue or a vault has a problem.",
    );
  },

  async run(session, _args, options: SecretOptions & { readonly output?: "wide" }) {
    const context = contextOf(session, options);
    const { verdict, observation, backup } = await status(context);
    const spec = await context.readSpec();
    const rows = statusRows(spec, observation);
    const unexpected = unexpectedRows(spec, observation);
    const serving = Object.values(observation.etcd).find((endpoint) => endpoint.state === "serving");
    session.answer({ ...statusJson(spec.name, serving?.status.clusterId, rows, unexpected), backup, verdict });
    session.print(...verdictLines(spec.name, verdict, session.layout), "");
    session.print(...statusTable(rows, Date.now(), session.layout, options.output === "wide"));
    session.print(...fitted(unexpectedLines(unexpected), session.layout.width));
    const trouble = backup === undefined ? [] : troubleLines(backup, session.layout);
    if (backup !== undefined) session.print("", latestLine(backup), ...trouble);
    const led = rows.filter(({ role }) => role === "leader").length === 1;
    const all = rows.every(({ role }) => role !== "silent" && role !== "unknown");
    if (!led || !all) return exit.trouble;
    return trouble.length === 0 ? exit.done : exit.degraded;
  },
};
