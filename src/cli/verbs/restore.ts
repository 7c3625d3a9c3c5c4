/** `quorate restore`: five jobs behind one command line. Each has its file in cli/restore. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { Option } from "commander";
import { byHand, quorate } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import { declareConnection } from "../connection/flags.js";
import { forRepair } from "../connection/for-repair.js";
import { restoreCluster } from "../restore/cluster.js";
import { toDirectories } from "../restore/directories.js";
import { declareJobs, type RestoreFlags } from "../restore/flags.js";
import { jobOf } from "../restore/job.js";
import { intoLive } from "../restore/keys.js";
import { intoNamespace } from "../restore/namespace.js";
import { undoRestore } from "../restore/undo.js";
import { declareSecrets } from "../secrets.js";
import type { Session } from "../session.js";
import { declareVault } from "../vault-options.js";
import { examples, headings, notes, underHeading, type Verb } from "../verb.js";

export const verb: Verb = {
  declare(command) {
    command.argument(
      "[backup]",
      "its name, number or label, or `latest`; by default the latest restore-tested one, and for lost data its archive",
    );
    declareJobs(command);
    declareVault(command);
    const from = new Option(
      "--from <vault>",
      "the same as --vault; if there is no cluster file, the backup's is written",
    );
    underHeading(command, headings.older, () => command.addOption(from.conflicts("vault")));
    declareSecrets(command, { ca: "make" });
    declareConnection(command);
    examples(command, [
      ["quorate restore --rehearse", "would it work? No member stops"],
      ["quorate restore", "also continues a restore"],
      ['quorate restore --time "10m ago"', "from the archive"],
      ["quorate restore --snapshot a.db", "a file of etcdctl"],
      ["quorate restore --vault /mnt/backups", "from this backup location"],
      ["quorate restore -n shop --before-deletion", "a deleted Kubernetes namespace"],
    ]);
    notes(command, "For chosen keys, use `quorate keys restore` or `quorate keys undelete`.");
  },

  async run(session, [backup], flags: RestoreFlags) {
    demandVault(session, flags.from);
    const job = jobOf(backup, flags);
    switch (job.kind) {
      case "cluster":
        return restoreCluster(await forRepair(session), job);
      case "undo":
        return undoRestore(await forRepair(session), job);
      case "directories":
        return toDirectories(session, job);
      case "keys":
        return intoLive(session, job);
      case "namespace":
        return intoNamespace(session, job);
    }
  },
};

/** In other verbs `--from` names a backup. @throws QuorateError E_USAGE */
function demandVault(session: Session, from: string | undefined): void {
  if (from === undefined || !/^(?:latest|proven|\d+(?:-[\w.-]+)?)$/.test(from)) return;
  if (existsSync(resolve(session.terminal.cwd, from))) return;
  throw new QuorateError("E_USAGE", `here --from names a backup location, and there is no directory ${from}`, {
    remedies: [byHand`to restore that backup, leave out the word --from: ${quorate("restore", from)}`],
  });
}
