/** `--rehearse` of restore, recover and rebuild. */
import { Option, type Command } from "commander";
import type { Context } from "../jobs/connect/context.ts";
import { rehearse, type RehearsedChoice } from "../jobs/rehearse/rehearse.ts";
import { rehearsalLines } from "../render/rehearsal-text.ts";
import { followJob } from "./follow-job.ts";
import { exit, type Session } from "./session.ts";
import { underHeading } from "./verb.ts";

export interface RehearseFlags {
  readonly rehearse?: boolean;
  readonly skipHostChecks?: boolean;
}

function declareRehearse(command: Command): void {
  command.addOption(
    new Option("--rehearse", "check that the repair can work; no member stops").conflicts([
      "dryRun",
      "skipHostChecks",
      "stealLock",
    ]),
  );
  command.option("--skip-host-checks", "repair without checking the hosts first");
}

export function declareTrials(command: Command): void {
  underHeading(command, "Checks before the repair", declareRehearse);
}

/** @returns the exit code */
export async function printRehearsal(session: Session, context: Context, choice: RehearsedChoice): Promise<number> {
  const rehearsal = await rehearse(context, { ...choice, ...followJob(session) });
  session.event({ type: "rehearsal", ...rehearsal });
  session.print(...rehearsalLines(rehearsal, session.layout));
  return rehearsal.wouldWork ? exit.done : exit.trouble;
}
