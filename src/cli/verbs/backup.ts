/** `quorate backup`: take, prove, prune and schedule backups, and look into them. */
import { QuorateError } from "../../errors/errors.js";
import { declareJob } from "../install-job.js";
import { declareVault } from "../vault-options.js";
import { examples, type Verb } from "../verb.js";

interface Action {
  /** The most arguments after the action's name. */
  readonly args: number;
  /** The options that it takes. Others are refused: an ignored `--dry-run` would be a surprise. */
  readonly options: readonly string[];
  readonly load: () => Promise<Pick<Verb, "run">>;
}

const keys = ["signingKey", "identity", "backupPassphraseFile"];
const reading = [...keys, "vault", "allowUnsigned"];

const actions = {
  take: { args: 0, options: [...keys, "vault", "ifDue", "noVerify"], load: () => import("../backup/take.js") },
  verify: { args: 1, options: reading, load: () => import("../backup/verify.js") },
  schedule: {
    args: 0,
    options: [...keys, "system", "user", "show", "remove", "dryRun"],
    load: () => import("../backup/schedule.js"),
  },
  prune: { args: 0, options: [...keys, "dryRun"], load: () => import("../backup/prune.js") },
} satisfies Record<string, Action>;

export const verb: Verb = {
  declare(command) {
    command
      .addArgument(command.createArgument("[action]", "default: take").choices(Object.keys(actions)))
      .argument("[arguments...]", "for verify: a backup's name or number; default: latest")
      .option("--if-due", "do only what `backup.every` and `backup.verify-every` ask for now")
      .option("--no-verify", "do not prove the new backup")
      .option("--dry-run", "with prune or schedule: show what would be done");
    declareJob(command, "with schedule");
    declareVault(command);
    examples(command, [
      ["quorate backup", "store in every vault, prove, and prune"],
      ["quorate backup --if-due", "for cron, CI and timers"],
      ["quorate backup schedule", "install a systemd timer for that"],
      ["quorate backup verify 12", "prove backup number 12 again"],
      ["quorate backup prune --dry-run", "what `backup.keep` would remove"],
    ]);
    command.addHelpText("after", "\nExit codes: 0 done, 3 not in every vault, 1 not stored or not proven.");
  },

  async run(session, [name = "take", ...args], options) {
    const action: Action = actions[name as keyof typeof actions];
    const { verify, ...others } = options;
    const given = [...Object.keys(others), ...(verify === false ? ["noVerify"] : [])];
    const option = given.find((one) => !action.options.includes(one))?.replaceAll(/[A-Z]/g, "-$&");
    const surplus = option === undefined ? args[action.args] : `--${option.toLowerCase()}`;
    if (surplus !== undefined) throw new QuorateError("E_USAGE", `\`backup ${name}\` does not accept ${surplus}`);
    return (await action.load()).run(session, args, options);
  },
};
