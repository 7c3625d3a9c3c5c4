/** `quorate backup`: take, prove, prune and schedule backups, and look into them. */
import { keyOptions as keys, readingOptions as reading, runAction, type Action } from "../actions.js";
import { declareMoment } from "../moment-options.js";
import { declareJob } from "../install-job.js";
import { declareVault } from "../vault-options.js";
import { examples, type Verb } from "../verb.js";

const actions = {
  take: {
    args: 0,
    options: [...keys, "vault", "ifDue", "noVerify", "allowStale"],
    load: () => import("../backup/take.js"),
  },
  verify: { args: 1, options: reading, load: () => import("../backup/verify.js") },
  schedule: {
    args: 0,
    options: [...keys, "system", "user", "show", "remove", "dryRun"],
    load: () => import("../backup/schedule.js"),
  },
  prune: { args: 0, options: [...keys, "dryRun"], load: () => import("../backup/prune.js") },
  ls: { args: 1, options: [...reading, "from", "revision", "time"], load: () => import("../keys/ls.js") },
  cat: { args: 1, options: [...reading, "from", "revision", "time"], load: () => import("../keys/cat.js") },
  diff: { args: 2, options: [...reading, "prefix"], load: () => import("../keys/diff.js") },
} satisfies Record<string, Action>;

export const verb: Verb = {
  declare(command) {
    command
      .addArgument(command.createArgument("[action]", "default: take").choices(Object.keys(actions)))
      .argument("[arguments...]", "verify [BACKUP]; ls [PREFIX]; cat KEY; diff [BACKUP] [BACKUP or living]")
      .option("--if-due", "do only what `backup.every` and `backup.verify-every` ask for now")
      .option("--no-verify", "do not prove the new backup")
      .option("--allow-stale", "without a quorum or a sound member: save a marked copy anyway")
      .option("--dry-run", "with prune or schedule: show what would be done");
    declareJob(command, "with schedule");
    command.option("--from <backup>", "with ls or cat: a name, a number, proven, or latest (default)");
    declareMoment(command).option("--prefix <prefix>", "with diff: only the keys that begin with this");
    declareVault(command);
    examples(command, [
      ["quorate backup", "store in every vault, prove, and prune"],
      ["quorate backup --if-due", "for cron, CI and timers"],
      ["quorate backup --allow-stale", "save what is left, before a repair"],
      ["quorate backup schedule", "install a systemd timer for that"],
      ["quorate backup verify 12", "prove backup number 12 again"],
      ["quorate backup prune --dry-run", "what `backup.keep` would remove"],
      ["quorate backup ls /registry", "keys of the latest backup"],
      ["quorate backup cat /a --from 12", "one value"],
      ["quorate backup diff 12 living", "what has changed since backup 12"],
      ["quorate backup diff @500 @600", "between two revisions, or times"],
    ]);
    command.addHelpText(
      "after",
      "\nExit codes: 0 done, 3 not in every vault or without its v2 keys, 1 not stored\nor not proven. `diff` exits with 2 when keys differ.",
    );
  },

  async run(session, [name = "take", ...args], options) {
    return runAction(`backup ${name}`, actions[name as keyof typeof actions], session, args, options);
  },
};
