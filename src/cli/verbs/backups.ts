/** `quorate backups`: the catalogue. */
import { backups as listBackups } from "../../jobs/backup/backups.ts";
import { pinLines, scheduleLines } from "../../render/backup-policy-text.ts";
import { backupsTable, listingHints, troubleLines } from "../../render/backup-text.ts";
import { lastRehearsalLines } from "../../render/last-rehearsals-text.ts";
import { declareConnection } from "../connection/flags.ts";
import { backupsOrKeys } from "../parser/hints.ts";
import { exit } from "../session.ts";
import { declareVault, type VaultOptions } from "../vault-options.ts";
import { examples, notes, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

export const verb: Verb = {
  declare(command) {
    declareVault(command);
    declareConnection(command);
    examples(command, [
      ["quorate backups", "the newest first"],
      ["quorate backups --vault s3://b --signing-key key.pub", "needs no cluster file"],
    ]);
    notes(
      command,
      `${backupsOrKeys}.\n`,
      "RTO: how long the test restore took, until one member served. " +
        "RPO: for how long writes were in no backup, until the next one or until now. " +
        "For the newest backup it counts from the last archived change.\n" +
        "\nThe last `quorate restore --rehearse` is shown below the table, and does not change the exit code.\n" +
        "\nExit codes: 0 all is well, 3 something is overdue, damaged or unreachable.",
    );
  },

  async run(session, _args, options: VaultOptions) {
    const listed = await listBackups(contextOf(session, options));
    const { vaults, backups, due, overdue, problems, cluster, rehearsals, rehearsalsError } = listed;
    const { nextAt, lacking } = listed;
    session.answer({ vaults, backups, due, nextAt, lacking, overdue, problems, rehearsals, rehearsalsError });
    session.print(
      ...backupsTable(backups, vaults, Date.now(), session.layout),
      ...pinLines(backups, session.layout),
      ...scheduleLines(listed, Date.now(), session.layout),
      ...lastRehearsalLines(listed, Date.now(), session.layout),
    );
    session.note(...troubleLines({ overdue, problems }, session.layout));
    session.note(...listingHints(listed, cluster, session.layout));
    return overdue.length + problems.length === 0 ? exit.done : exit.degraded;
  },
};
