/** `quorate upgrade`: change the version of etcd by a safe path, or check whether an upgrade will work. */
import { Option, type Command } from "commander";
import { QuorateError } from "../../base/errors/errors.ts";
import { upgrade } from "../../jobs/upgrade/upgrade.ts";
import type { CheckFlags } from "../check-upgrade.ts";
import { declareConnection } from "../connection/flags.ts";
import { flagTarget } from "../connection/target.ts";
import { followChange } from "../follow-change.ts";
import { declarePlanning, type PlanningFlags } from "../planning-flags.ts";
import { printProof } from "../prove.ts";
import type { Session } from "../session.ts";
import { collect, examples, notes, rarely, underHeading, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface UpgradeOptions extends PlanningFlags, CheckFlags {
  readonly yes?: boolean;
  readonly check?: boolean;
}

const changing = [
  "moveAside",
  "replaceData",
  "remove",
  "dropOldCa",
  "closePlaintext",
  "balancerUpdated",
  "newPassword",
];

function declareCheck(command: Command): void {
  command
    .addOption(new Option("--check", "only say whether the upgrade will work, for any etcd").conflicts(changing))
    .option("--data-dir <directory>", "read this data of a member; repeatable", collect)
    .addOption(new Option("--snapshot <file>", "read a snapshot, and no cluster").conflicts("dataDir"))
    .option("--identity <path>", "age identity file that decrypts the snapshot; repeatable", collect)
    .option("--skip-hash-check", "accept a snapshot without its digest");
}

export const verb: Verb = {
  declare(command) {
    command
      .option("--to <version>", "exact version, or a minor version such as 3.6; --check takes the next by default")
      .option("-y, --yes", "do not ask");
    declarePlanning(command);
    rarely(command, "--accept-revert", "--file-time");
    underHeading(command, "Check first", declareCheck);
    declareConnection(command);
    examples(command, [
      ["quorate upgrade --check", "will the next minor version start? Changes nothing"],
      ["quorate upgrade --check --kube shop", "the same for pods"],
      ["quorate upgrade --to 3.6", "every hop on the path, one member at a time, the leader last"],
      ["quorate upgrade --to 3.5.33 --yes", "one exact patch, without asking"],
      ["quorate upgrade --to 3.5", "from 3.6: a downgrade, by etcd's own protocol"],
    ]);
    notes(
      command,
      "An upgrade writes its version into the cluster file.\n\nExit codes of --check: 0 ready, 3 blocked, 1 not fully checked.",
    );
  },

  async run(session, _args, options: UpgradeOptions) {
    if (options.check === true) return (await import("../check-upgrade.ts")).printUpgradeCheck(session, options);
    const to = demandUpgrade(session, options);
    const context = contextOf(session, options);
    return printProof(session, await upgrade(context, { ...options, ...followChange(session, context, options), to }));
  },
};

/** @returns the version */
function demandUpgrade(session: Session, { to, dataDir, snapshot, skipHashCheck }: UpgradeOptions): string {
  if ((dataDir ?? snapshot ?? skipHashCheck) !== undefined)
    throw new QuorateError("E_USAGE", "--data-dir, --snapshot and --skip-hash-check are only for --check", {
      next: "add --check, or leave them out",
    });
  const named = flagTarget(session.access)?.flag;
  if (named !== undefined)
    throw new QuorateError(
      "E_NEEDS_HOSTS",
      `quorate upgrades only the cluster of a cluster file, not that of ${named}`,
      {
        next: "add --check to learn whether an upgrade with your own tools will work",
      },
    );
  if (to !== undefined) return to;
  throw new QuorateError("E_USAGE", "required option '--to <version>' not specified", {
    next: "name the version, or add --check to check the next minor version",
  });
}
