/** `quorate status`: one line per member. */
import { observe } from "../../observe/observe.js";
import { latestLine, troubleLines } from "../../render/backup-text.js";
import { backupSummary } from "../../use-cases/backup-summary.js";
import { statusRows, unexpectedRows } from "../../render/status-rows.js";
import { statusJson, statusTable, unexpectedLines } from "../../render/status-table.js";
import { declareSecrets, type SecretOptions } from "../secrets.js";
import { exit } from "../session.js";
import { examples, type Verb } from "../verb.js";
import { inWorld } from "../world.js";

export const verb: Verb = {
  declare(command) {
    command.addOption(command.createOption("-o, --output <format>", "wide: all columns").choices(["wide"]));
    declareSecrets(command);
    examples(command, [
      ["quorate status", "role, version, size, lag, alarms, certificate, unit"],
      ["quorate status -o wide", "with quota, revision, Raft index and round-trip time"],
      ["quorate status --json", "the same as data; numbers of 64 bits are strings"],
    ]);
    command.addHelpText(
      "after",
      "\nExit codes: 0 there is a leader and every member serves, 1 otherwise;\n" +
        "3 they serve, but a backup is overdue or a vault has a problem.",
    );
  },

  async run(session, _args, options: SecretOptions & { readonly output?: "wide" }) {
    return inWorld(session, options, async (spec, world) => {
      const [observation, backup] = await Promise.all([observe(spec, world, []), backupSummary(spec, world)]);
      const rows = statusRows(spec, observation);
      const unexpected = unexpectedRows(spec, observation);
      const serving = Object.values(observation.etcd).find((endpoint) => endpoint.state === "serving");
      session.answer({ ...statusJson(spec.name, serving?.status.clusterId, rows, unexpected), backup });
      session.print(...statusTable(rows, world.clock.now(), session.layout, options.output === "wide"));
      session.print(...unexpectedLines(unexpected));
      const trouble = backup === undefined ? [] : troubleLines(backup, session.layout);
      if (backup !== undefined) session.print("", latestLine(backup), ...trouble);
      const leaders = rows.filter(({ role }) => role === "leader").map(({ member }) => member);
      const led = leaders.length === 1;
      if (leaders.length > 1)
        session.print(`${leaders.join(" and ")} lead separate clusters: run \`quorate recover\`.`);
      const all = rows.every(({ role }) => role !== "silent" && role !== "unknown");
      if (!led || !all) return exit.trouble;
      return trouble.length === 0 ? exit.done : exit.degraded;
    });
  },
};
