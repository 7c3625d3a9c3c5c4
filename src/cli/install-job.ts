/** Lets systemd run a verb on this machine, by a timer or all the time. */
import { existsSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { Option, type Command } from "commander";
import { demandLinux } from "../base/files/demand-linux.ts";
import { ownCommand } from "../base/files/package-file.ts";
import { confinementOf, likelyDenials } from "../adapters/schedule/confinement.ts";
import { inheritedFrom } from "../adapters/schedule/environment.ts";
import { unitsOf, variableFilesOf, type Job } from "../adapters/schedule/unit-text.ts";
import { installJob, jobState, removeJob, unitFolder } from "../adapters/schedule/units.ts";
import { exit, type Session } from "./session.ts";

export interface JobOptions {
  readonly system?: boolean;
  readonly user?: boolean;
  readonly show?: boolean;
  readonly remove?: boolean;
  /** Print the units. */
  readonly dryRun?: boolean;
}

export const declareJob = (command: Command): Command =>
  command
    .option("--dry-run", "only print the units")
    .addOption(new Option("--system", "units of the system; default for root").conflicts("user"))
    .option("--user", "units of this user; default for other users")
    .addOption(new Option("--show", "only show the state of the units").conflicts(["remove", "dryRun"]))
    .addOption(new Option("--remove", "stop and remove the units").conflicts("dryRun"));

export interface JobRequest extends Pick<
  Job,
  "name" | "description" | "file" | "everyMs" | "isOnTheClock" | "sandbox"
> {
  /** The arguments of quorate. Paths in them must be absolute. */
  readonly args: readonly string[];
  /** The folder that it writes to. A system unit runs as its owner, or as the file's while it does not exist. */
  readonly records: string;
  /** Another account for a system unit. */
  readonly uid?: number;
}

/** Install, show, print or remove the units, as the options say. @returns the exit code */
export async function runJobVerb(session: Session, request: JobRequest, options: JobOptions): Promise<number> {
  demandLinux("a unit of systemd");
  const { args, records, file, name } = request;
  const job: Job = {
    ...{ ...request, folder: dirname(file), environmentFile: join(records, "service.env") },
    command: [...ownCommand(), ...args],
    scope: (options.system ?? (options.user !== true && process.getuid?.() === 0)) ? "system" : "user",
    uid: request.uid ?? statSync(existsSync(records) ? records : file).uid,
    ...inheritedFrom(session.terminal.env),
  };
  if (options.dryRun === true) {
    const units = Object.entries(unitsOf(job)).map(([unit, text]) => ({ path: join(unitFolder(job), unit), text }));
    session.answer({ scope: job.scope, units });
    session.print(...units.flatMap(({ path, text }) => [`# ${path}`, text]));
    return exit.done;
  }
  let removed: readonly string[] = [];
  if (options.show !== true) {
    if (options.remove === true) removed = await removeJob(job);
    else await installJob(job);
  }
  const state = await jobState(job);
  const { unit, files, enabled, active, lastRun } = state;
  session.answer({ scope: job.scope, state });
  if (files.length === 0) {
    if (removed.length > 0) session.print(...removed.map((one) => `Removed the ${job.scope} unit ${one}.`));
    else session.print(`${unit} is not installed as a ${job.scope} unit.`);
    return options.remove === true ? exit.done : exit.degraded;
  }
  session.print(
    `${unit} is ${enabled ? "" : "not "}enabled and ${active ? "" : "not "}active.`,
    ...files.map((path) => `  unit       ${path}`),
    ...variableFilesOf(job).map((path) => `  variables  ${path} (optional)`),
    ...(lastRun === undefined ? [] : [`  last run   ${lastRun.at}: ${lastRun.result}, exit ${lastRun.exitCode}`]),
    `  log        journalctl -u ${name}` + (job.scope === "user" ? " --user" : ""),
  );
  for (const denial of likelyDenials(job, await confinementOf(job))) session.note(`! ${denial}`);
  if (state.needsLogin) session.note("! It runs only while you are logged in; `loginctl enable-linger` changes that.");
  return enabled && active && (lastRun?.result ?? "success") === "success" ? exit.done : exit.degraded;
}
