/** `quorate restore`: four jobs behind one command line. Each has its file in cli/restore. */
import { declareConnection } from "../connection/flags.ts";
import { forRepair } from "../connection/for-repair.ts";
import { restoreCluster } from "../restore/cluster.ts";
import { toDirectories } from "../restore/directories.ts";
import { declareJobs, type RestoreFlags } from "../restore/flags.ts";
import { jobOf } from "../restore/job.ts";
import { intoNamespace } from "../restore/namespace.ts";
import { undoRestore } from "../restore/undo.ts";
import { declareLoggedInput, declareSecrets } from "../secrets.ts";
import { declareVault } from "../vault-options.ts";
import { examples, notes, type Verb } from "../verb.ts";

export const verb: Verb = {
  declare(command) {
    command.argument(
      "[backup]",
      "its name, number or label, or `latest`; by default the latest restore-tested one, and for lost data its archive",
    );
    declareJobs(command);
    declareVault(command);
    declareSecrets(command, { ca: "make" });
    declareLoggedInput(command);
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
    const job = jobOf(backup, flags);
    switch (job.kind) {
      case "cluster":
        return restoreCluster(await forRepair(session), job);
      case "undo":
        return undoRestore(await forRepair(session), job);
      case "directories":
        return toDirectories(session, job);
      case "namespace":
        return intoNamespace(session, job);
    }
  },
};
