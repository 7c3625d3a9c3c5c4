/** `quorate migrate`: move a StatefulSet of Bitnami's chart to etcd's official image. */
import type { Question } from "../../jobs/run/consent.ts";
import type { JobEvent } from "../../jobs/events.ts";
import { demandOneJob, migrate } from "../../jobs/migrate/migrate.ts";
import { signedLines } from "../../render/backup-text.ts";
import { migrationEndLines, migrationPlanLines } from "../../render/migration-text.ts";
import { keyAdvice } from "../backup/take.ts";
import { declarePods, declareUser } from "../connection/flags.ts";
import { followJob } from "../follow-job.ts";
import { exit } from "../session.ts";
import { declareName, demandName, demandTypedName, type NameOptions } from "../typed-name.ts";
import { declareBackupKeys, declareVaultUrl, type VaultOptions } from "../vault-options.ts";
import { examples, notes, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface Options extends NameOptions, VaultOptions {
  readonly image?: string;
  readonly out?: string;
  readonly undo?: boolean;
  readonly dryRun?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .option("--image <image>", "etcd's official image, of the same minor version")
      .option("--out <directory>", "only write the new manifests there")
      .option("--undo", "go back to the saved definition")
      .option("--dry-run", "only show the plan");
    declareUser(declarePods(declareBackupKeys(declareVaultUrl(declareName(command)))));
    examples(command, [
      ["quorate migrate --kube shop --image IMAGE", "asks for the cluster's name"],
      ["quorate migrate --kube shop --image IMAGE --out etcd", "for review or Git"],
      ["quorate migrate --kube shop --undo", "back to Bitnami's image"],
    ]);
    notes(
      command,
      "This is the only command that changes an owner's definition. It takes a tested backup, and replaces one pod " +
        "at a time. The same command continues a run that has stopped. See docs/containers.md#leave-bitnamis-image.",
    );
  },

  async run(session, _args, options: Options) {
    demandOneJob(options);
    const { layout } = session;
    const context = contextOf(session, options);
    const connection = await context.readConnection();
    const isApplied = options.out === undefined;
    if (isApplied && options.dryRun !== true && options.yes === true) demandName(session, connection, options);
    const show = (event: JobEvent): void => {
      if (event.type === "migration-planned") {
        session.event({ type: "migration-plan", ...event.plan });
        session.print(...migrationPlanLines(event.plan, isApplied, layout.width));
        // Before the trial and the backup, which take their time.
        if (isApplied && options.dryRun !== true && event.plan.obstacles.length === 0)
          demandName(session, connection, options);
      } else if (event.type === "migration-step") {
        session.event({ type: "migration-step", ...event.step });
        session.print(...signedLines(layout.style.green("✓"), event.step.text, layout));
      } else if (event.type === "migration-waits") session.note(...signedLines(" ", `waiting: ${event.why}`, layout));
      else if (event.type === "signing-key-created")
        session.note(...signedLines("!", keyAdvice(event.path, connection), layout));
    };
    const confirm = ({ text }: Question): Promise<boolean> =>
      demandTypedName(session, connection, options, text).then(() => true);
    const result = await migrate(context, { ...options, ...followJob(session, show), confirm });
    const { outcome, backup, files } = result;
    session.event({ type: "migration-result", outcome, image: result.plan.to, backup, files });
    session.print(...migrationEndLines(result, layout.width));
    return exit.done;
  },
};
