/** `quorate backups`: the catalogue. */
import { backupsTable, troubleLines } from "../../render/backup-text.js";
import { backupState } from "../../use-cases/backup/backup-state.js";
import { exit } from "../session.js";
import { declareVault, type VaultOptions } from "../vault-options.js";
import { examples, notes, type Verb } from "../verb.js";
import { inBackups } from "../world.js";

export const verb: Verb = {
  declare(command) {
    declareVault(command);
    examples(command, [
      ["quorate backups", "the newest first"],
      ["quorate backups --vault s3://b --signing-key key.pub", "needs no cluster file"],
    ]);
    notes(
      command,
      "RTO: how long the proof took from the vault to one serving member. " +
        "RPO: for how long writes were in no backup, until the next one or until now. " +
        "For the newest backup it counts from the last archived change.\n" +
        "\nExit codes: 0 all is well, 3 something is overdue, damaged or unreachable.",
    );
  },

  run: (session, _args, options: VaultOptions) =>
    inBackups(session, options, async (world) => {
      const { backups, due, overdue, problems } = await backupState(world);
      const vaults = (await world.backups()).vaults.map(({ url }) => url);
      session.answer({ vaults, backups, due, overdue, problems });
      session.print(...backupsTable(backups, vaults, world.clock.now(), session.layout));
      session.note(...troubleLines({ overdue, problems }, session.layout));
      return overdue.length + problems.length === 0 ? exit.done : exit.degraded;
    }),
};
