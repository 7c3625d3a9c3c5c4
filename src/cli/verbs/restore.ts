/** `quorate restore`: five jobs behind one command line. Each has its file in cli/restore. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { Option } from "commander";
import { byHand, onVaults } from "../../base/errors/advice.js";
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
import { declareVault, vaultHeading } from "../vault-options.js";
import { examples, underHeading, type Verb } from "../verb.js";

export const verb: Verb = {
  declare(command) {
    command.argument("[backup]", "its name, number or label, or `latest`; by default the latest restore-tested one");
    declareJobs(command);
    declareVault(command);
    const from = new Option(
      "--from <vault>",
      "the same as --vault; if there is no cluster file, the backup's is written",
    );
    underHeading(command, vaultHeading, () => command.addOption(from.conflicts("vault")));
    declareSecrets(command, { ca: "make" });
    declareConnection(command);
    examples(command, [
      ["quorate restore --dry-run", "the plan, and how long it takes"],
      ["quorate restore --rehearse", "whether it would work here; no member stops"],
      ["quorate restore", "the latest restore-tested backup; or continue a restore"],
      ["quorate restore --time 2026-03-14T09:30:00Z", "a point in time, from the archive"],
      ["quorate restore --snapshot a.db", "a file of `etcdctl snapshot save`"],
      ["quorate restore --undo", "back to the old data, if the new cluster fails"],
      ["quorate restore --vault /mnt/vault", "on a new machine, with --signing-key"],
      ["quorate restore --snapshot a.db --into-live --prefix /app/", "only these keys; nothing restarts"],
      ["quorate restore --namespace shop --dry-run", "the missing objects of one namespace of Kubernetes"],
      ["quorate restore --namespace shop --before-deletion", "undo its deletion, also with no backup"],
      ["quorate restore --to-dir new --initial-cluster a=https://a:2380", "to start etcd yourself"],
    ]);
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
    remedies: [byHand`to restore that backup, leave out the word --from: ${onVaults("restore", from)}`],
  });
}
