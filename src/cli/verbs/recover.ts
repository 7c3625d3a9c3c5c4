/** `quorate recover`: find out what is broken, and repair one case after the other. */
import type { RecoveryOptions } from "../../engine/recovery/situation.ts";
import type { JobEvent } from "../../jobs/events.ts";
import type { RecoverResult } from "../../jobs/recover/options.ts";
import { recover } from "../../jobs/recover/recover.ts";
import { planLines } from "../../render/plan-text.ts";
import { planJson } from "../../render/run-json.ts";
import { declareConnection } from "../connection/flags.ts";
import { forRepair } from "../connection/for-repair.ts";
import { followChange } from "../follow-change.ts";
import { codeOf, printResult } from "../print-result.ts";
import { printDiagnosis, printSurvivor } from "../recovery-view.ts";
import { declareTrials, printRehearsal, type RehearseFlags } from "../rehearse.ts";
import { declareLoggedInput, declareSecrets, type SecretOptions } from "../secrets.ts";
import type { Session } from "../session.ts";
import { demandName, type NameOptions } from "../typed-name.ts";
import {
  collect,
  declareChange,
  declareRevert,
  examples,
  underHeading,
  revision,
  type ChangeOptions,
  type Verb,
} from "../verb.ts";
import { contextOf } from "../world.ts";

interface Options extends RecoveryOptions, SecretOptions, ChangeOptions, NameOptions, RehearseFlags {
  readonly dryRun?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .option("--dry-run", "print the survey, the possible loss and the plan; change nothing")
      .option("--gone <member>", "name or ID of a member that will not return; repeatable", collect)
      .option("--from <member>", "continue from this survivor, not from the most advanced one")
      .option("--keep-uncommitted", "keep the survivor's entries beyond the commit point")
      .option(
        "--bump-revision <count>",
        "revisions to skip (default: a billion or more); 0 also keeps the history",
        revision,
      )
      .option("--exact", "keep Patroni's leader keys although writes may be lost; it may promote a stale node")
      .option("--replace-data <member>", "give up the data of this member, which does not serve; repeatable", collect)
      .option("--start-over", "choose a survivor again instead of continuing a recovery")
      .option("--name <cluster>", "name of the cluster; --yes needs it to lose writes or a voter");
    declareSecrets(declareChange(command));
    underHeading(command, "When the cluster file is older than the applied one", declareRevert);
    declareLoggedInput(command);
    declareTrials(command);
    declareConnection(command);
    examples(command, [
      ["quorate recover --dry-run", "what is broken, and what is lost"],
      ["quorate recover --rehearse", "whether it would work if the quorum were lost"],
      ["quorate recover --gone b --gone c", "two of three hosts are destroyed"],
      ["quorate recover --gone c --endpoints a:2379", "remove a dead member"],
    ]);
  },

  run: async (session, _args, options: Options) => recoverCluster(await forRepair(session), options),
};

async function recoverCluster(session: Session, options: Options): Promise<number> {
  const context = contextOf(session, options);
  if (options.name !== undefined) demandName(session, await context.readConnection(), { ...options, yes: true });
  if (options.rehearse === true) return printRehearsal(session, context, { ...options, repair: "recover" });
  const onEvent = (event: JobEvent): void => printDiagnosis(session, event);
  const result = await recover(context, { ...options, ...followChange(session, context, { ...options, onEvent }) });
  if (options.dryRun === true) printDryRun(session, result);
  printSurvivor(session, result);
  return codeOf(result);
}

function printDryRun(session: Session, result: RecoverResult): void {
  const { outcome, plan, survey } = result;
  if (outcome !== "planned") return printResult(session, result);
  session.event({ type: "recovery-plan", ...planJson(plan) });
  session.print(
    ...planLines(plan, { ...session.layout, versionSource: survey.versionSource }),
    "Dry run: nothing was changed.",
  );
}
