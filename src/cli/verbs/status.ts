/** `quorate status`: the verdict with the next step, then one line per member. */
import { specBehind } from "../../cluster-file/connection.ts";
import { platformOfCluster } from "../../platforms/of-cluster.ts";
import { latestLine } from "../../render/backup-text.ts";
import { clientLines } from "../../render/client-lines.ts";
import { problemLines } from "../../render/error-text.ts";
import { idleHealingLines } from "../../render/repair-text.ts";
import { membersTable, statusTable, unexpectedLines } from "../../render/status-table.ts";
import { verdictLines } from "../../render/verdict-text.ts";
import { fitted } from "../../render/wrap.ts";
import { invocationOf } from "../connection/access.ts";
import { declareConnection } from "../connection/flags.ts";
import { declareSecrets } from "../secrets.ts";
import { codeOfStatus, readStatus, type StatusFlags } from "../status/read.ts";
import { examples, notes, type Verb } from "../verb.ts";
import { diskWarnings } from "../../render/disk-text.ts";

export const verb: Verb = {
  declare(command) {
    command.argument("[clusters...]", "cluster files and connection files, or directories of them");
    command.addOption(command.createOption("-o, --output <format>", "wide: all columns").choices(["wide"]));
    declareSecrets(command);
    declareConnection(command);
    examples(command, [
      ["quorate status", "role, version, size, free disk, lag, alarms, certificate, unit"],
      ["quorate status -o wide", "with quota, revision, Raft index and round-trip time"],
      ["quorate status --endpoints 127.0.0.1:2379", "any etcd; leaves out what needs its hosts"],
      ["quorate status prod.yaml test.yaml", "a line for each cluster, and the worst exit code"],
      ["quorate status --json", "the same as data; numbers of 64 bits are strings"],
    ]);
    notes(
      command,
      "Exit codes: 0 there is a leader and every member serves, 1 otherwise; " +
        "3 they serve, but the cluster is degraded, as under an alarm, or a backup is overdue or a backup location has a problem. " +
        "A member that no endpoint leads to counts only when its peers have lost it.",
    );
  },

  async run(session, paths, options: StatusFlags) {
    if (paths.length > 0) return (await import("../status/several.ts")).printSeveral(session, paths, options);
    const report = await readStatus(session, options);
    const { verdict, backup, healing, connection, rows, unexpected, trouble } = report;
    session.answer(report.json);
    session.print(
      ...verdictLines(connection.name, verdict, session.layout, invocationOf(session), diskWarnings(rows)),
      "",
    );
    const wide = options.output === "wide";
    if (specBehind(connection) !== undefined)
      session.print(
        ...statusTable(
          rows,
          Date.now(),
          session.layout,
          wide,
          platformOfCluster(connection).hasControlPlane === true,
          invocationOf(session),
        ),
      );
    else session.print(...membersTable(rows, connection, session.layout, wide));
    session.print(...fitted(unexpectedLines(unexpected), session.layout.width));
    for (const problem of report.overrides ?? []) session.print("", ...problemLines(problem, session.layout));
    if (report.ownEnd !== undefined) session.print("", ...problemLines(report.ownEnd, session.layout));
    if (backup !== undefined) session.print("", latestLine(backup), ...trouble);
    session.print(...idleHealingLines(healing, session.layout), ...clientLines(report.clients, session.layout));
    return codeOfStatus(report);
  },
};
