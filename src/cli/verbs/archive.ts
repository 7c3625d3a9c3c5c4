/** `quorate archive`: store every change between backups. */
import { runAction, keyOptions, readingOptions, type Action } from "../actions.js";
import { declareJob } from "../install-job.js";
import { declareMoment } from "../moment-options.js";
import { declareVault } from "../vault-options.js";
import { examples, seconds, type Verb } from "../verb.js";

const scheduling = ["interval", "every", "system", "user", "show", "remove", "dryRun"];

const actions = {
  follow: {
    args: 0,
    options: [...keyOptions, "vault", "once", "interval"],
    load: () => import("../archive/follow.js"),
  },
  status: { args: 0, options: readingOptions, load: () => import("../archive/status.js") },
  verify: { args: 0, options: [...readingOptions, "revision", "time"], load: () => import("../archive/verify.js") },
  merge: { args: 0, options: [...keyOptions, "vault"], load: () => import("../archive/merge.js") },
  schedule: { args: 0, options: [...keyOptions, ...scheduling], load: () => import("../archive/schedule.js") },
} satisfies Record<string, Action>;

export const verb: Verb = {
  declare(command) {
    command
      .addArgument(command.createArgument("[action]", "default: follow").choices(Object.keys(actions)))
      .option("--once", "catch up with the cluster, and end")
      .option("--interval <seconds>", "longest wait of a change for its segment (default: 5)", seconds)
      .option("--every <seconds>", "with schedule: a timer for --once, instead of a service", seconds)
      .option("--dry-run", "with schedule: print the units");
    declareVault(declareMoment(declareJob(command, "with schedule")));
    examples(command, [
      ["quorate archive", "follow the cluster until Ctrl-C"],
      ["quorate archive schedule", "install a systemd service for that"],
      ["quorate archive schedule --every 60", "or a timer"],
      ["quorate archive status", "restorable revisions, and the lag"],
      ["quorate archive verify", "replay, and check in a throw-away etcd"],
      ["quorate archive merge", "merge the small segments of every chain"],
    ]);
  },

  run: (session, [name = "follow", ...args], options) =>
    runAction(`archive ${name}`, actions[name as keyof typeof actions], session, args, options),
};
