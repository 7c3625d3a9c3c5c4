/** Show, confirm and write the keys of a backup or an export. */
import type { Command } from "commander";
import { invariant } from "../../base/errors/errors.js";
import type { KeySet } from "../../data/keys/key-set.js";
import { parseKey } from "../../data/keys/key-text.js";
import { refused } from "../../engine/plan/plan.js";
import { count, planLines } from "../../render/plan-text.js";
import { settledPlan } from "../../use-cases/change/settled-plan.js";
import type { Survey } from "../../use-cases/change/survey.js";
import { applyKeys, surveyKeys, type KeyChoice, type KeySurvey } from "../../use-cases/keys/write-keys.js";
import { demandConsent } from "../ask.js";
import { planAndApply } from "../plan-and-apply.js";
import type { SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import type { ChangeOptions } from "../verb.js";
import { inWorld } from "../world.js";
import { printDifferences } from "./output.js";

export interface WriteOptions extends KeyChoice, ChangeOptions, SecretOptions {
  readonly prefix?: string;
  readonly dryRun?: boolean;
}

export const declareKeyChoice = (command: Command): Command =>
  command
    .option("--prefix <prefix>", "only the keys that begin with this")
    .option("--delete-extra", "delete keys with the prefix that only the cluster has")
    .option("--drop-leases", "write keys without their leases, so that they do not expire");

const goal = "keys-written";

/** @returns the exit code */
export const writeKeys = (session: Session, source: KeySet, options: WriteOptions): Promise<number> =>
  inWorld(session, options, async (spec, world) => {
    let shown: KeySurvey | undefined;
    const closer = async (surveyed: Survey): Promise<Survey> => {
      shown = await surveyKeys(surveyed, world, source, { ...options, prefix: parseKey(options.prefix ?? "") });
      const { differences } = shown.writes;
      const leased = differences.filter(({ after }) => (after?.lease ?? 0n) !== 0n).length;
      if ((await printDifferences(session, differences)) > 0) session.print("");
      if (shown.extra > 0)
        session.note(`! ${count(shown.extra, "key")} that only the cluster has will stay; see --delete-extra.`);
      if (leased > 0)
        session.note(`! ${count(leased, "key")} will expire unless a client renews the lease; see --drop-leases.`);
      return shown;
    };
    if (options.dryRun === true) {
      const { surveyed, plan } = await settledPlan(spec, world, { goal }, closer);
      session.print(...planLines(plan, { ...session.layout, versionSource: surveyed.versionSource }));
      if (refused(plan)) session.event({ type: "refused", cluster: plan.cluster, problems: plan.problems });
      return refused(plan) ? exit.trouble : exit.done;
    }
    const { code } = await planAndApply(session, spec, world, {
      goal,
      closer,
      steal: options.stealLock,
      consent: () =>
        demandConsent(session, `Write these keys to ${spec.name}?`, {
          ...options,
          preview: `${session.command} --dry-run`,
        }),
      apply(run) {
        invariant(shown !== undefined, "keys are compared before they are written");
        return applyKeys({ ...run, survey: shown });
      },
    });
    return code;
  });
