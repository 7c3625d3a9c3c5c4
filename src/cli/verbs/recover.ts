/** `quorate recover`: find out what is broken, and repair one case after the other. */
import { memberNamed, type Spec } from "../../cluster-file/spec.js";
import { invariant, QuorateError } from "../../base/errors/errors.js";
import { isEmpty, refused } from "../../engine/plan/plan.js";
import { keptOnDisk } from "../../engine/plan/rules/move-foreign-data.js";
import type { Diagnosis } from "../../engine/recovery/diagnosis.js";
import type { RecoveryOptions } from "../../engine/recovery/situation.js";
import { diagnosisJson } from "../../render/diagnosis-json.js";
import { diagnosisLines } from "../../render/diagnosis-text.js";
import { planLines } from "../../render/plan-text.js";
import { planJson } from "../../render/run-json.js";
import { planAgain } from "../../use-cases/change/plan-again.js";
import { planRecovery } from "../../use-cases/recover/recover.js";
import type { World } from "../../world/world.js";
import { demandConsent } from "../ask.js";
import { askAndApply } from "../plan-and-apply.js";
import { declareSecrets, type SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { demandName, demandTypedName, type NameOptions } from "../typed-name.js";
import { collect, declareChange, demandMembers, examples, revision, type ChangeOptions, type Verb } from "../verb.js";
import { inWorld } from "../world.js";

interface Options extends RecoveryOptions, SecretOptions, ChangeOptions, NameOptions {
  readonly dryRun?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .option("--dry-run", "print the survey, the possible loss and the plan; change nothing")
      .option("--gone <member>", "its unreachable host is switched off or destroyed; repeatable", collect)
      .option("--from <member>", "continue from this survivor, not from the most advanced one")
      .option("--keep-uncommitted", "keep the survivor's entries beyond the commit point")
      .option(
        "--bump-revision <count>",
        "revisions to skip (default: a billion or more); 0 also keeps the history",
        revision,
      )
      .option("--replace-data <member>", "give up the data of this member, which does not serve; repeatable", collect)
      .option("--start-over", "choose a survivor again instead of continuing a recovery")
      .option("--name <cluster>", "name of the cluster; --yes needs it where writes may be lost");
    declareSecrets(declareChange(command));
    examples(command, [
      ["quorate recover --dry-run", "what is broken, and what is lost"],
      ["quorate recover --gone b --gone c", "two of three hosts are destroyed"],
    ]);
  },

  async run(session, _args, options: Options) {
    const repairWith = (behindFence: boolean): Promise<Outcome> =>
      inWorld(session, { ...options, behindFence }, (spec, world) => repairAll(session, spec, world, options));
    const outcome = await repairWith(false);
    const code = outcome === "needs-fence" ? await repairWith(true) : outcome;
    invariant(code !== "needs-fence", "the world reaches behind the fence");
    return code;
  },
};

/** The exit code, or that the recovery of an earlier release has to be continued. */
type Outcome = number | "needs-fence";

/** Ends, because no case is repaired twice. */
async function repairAll(session: Session, spec: Spec, world: World, options: Options): Promise<Outcome> {
  demandMembers(spec, options.replaceData ?? [], "--replace-data");
  if (options.name !== undefined) demandName(session, spec, { ...options, yes: true });
  const repaired = new Set<string>();
  for (;;) {
    const now = { ...options, startOver: options.startOver === true && repaired.size === 0 };
    const outcome = await planAgain(() => repairOne(session, spec, world, now, repaired));
    if (outcome !== undefined) return outcome;
  }
}

/** @returns undefined when there may be more to repair */
async function repairOne(
  session: Session,
  spec: Spec,
  world: World,
  options: Options,
  repaired: Set<string>,
): Promise<Outcome | undefined> {
  const planned = await planRecovery(spec, world, options);
  const { diagnosis, plan, planning, surveyed } = planned;
  if (diagnosis.needsFence === true) return "needs-fence";
  const { record } = diagnosis;
  const key = [diagnosis.case, ...diagnosis.members].join(" ");
  session.event(diagnosisJson(spec.name, planned));
  session.print(...(repaired.size > 0 ? [""] : []), ...diagnosisLines(planned, session.layout));
  if (repaired.has(key))
    throw new QuorateError("E_NO_EFFECT", "the same trouble is back after its repair", {
      found: diagnosis.summary,
      next: "see `quorate logs MEMBER`",
    });
  if (options.dryRun === true && !refused(plan) && !isEmpty(plan)) {
    session.event({ type: "recovery-plan", ...planJson(plan) });
    session.print(
      ...planLines(plan, { ...session.layout, versionSource: surveyed.versionSource }),
      "Dry run: nothing was changed.",
    );
    return exit.done;
  }
  const run = { planning, steal: options.stealLock, consent: () => consent(session, spec, diagnosis, options) };
  const { report, code } = await askAndApply(session, spec, world, run, planned);
  repaired.add(key);
  if (report === undefined || (code !== exit.done && code !== exit.degraded)) return code;
  if (record === undefined) return undefined;
  if (report.deviations.length > 0) return code;
  const away = spec.members.map(({ name }) => name).filter((name) => plan.after.members[name]?.listed === "absent");
  const kept =
    diagnosis.folders?.map(({ aside }) => aside) ??
    keptOnDisk(memberNamed(spec, record.survivor), plan.before, record.copy).map(({ to }) => to);
  session.print(
    `${spec.name} serves again. The earlier data of ${record.survivor} is kept on its host:`,
    ...kept.map((path) => `  ${path}`),
    ...(away.length === 0
      ? []
      : [
          `Not members yet: ${away.join(", ")}.`,
          "When their hosts are back, or replaced in the file, run `quorate recover` again.",
        ]),
  );
  return code;
}

function consent(session: Session, spec: Spec, diagnosis: Diagnosis, options: Options): Promise<void> {
  if (diagnosis.case !== "quorum-lost" && diagnosis.case !== "old-members")
    return demandConsent(session, `Repair ${spec.name}?`, options);
  demandName(session, spec, options);
  return demandTypedName(session, spec, options, `This may lose writes of ${spec.name}.`);
}
