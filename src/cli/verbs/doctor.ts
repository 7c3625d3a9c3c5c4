/** `quorate doctor`: the cause of a fault, its evidence, and the repair. */
import { statSync } from "node:fs";
import { resolve } from "node:path";
import { InvalidArgumentError, Option, type Command } from "commander";
import { QuorateError } from "../../base/errors/errors.ts";
import { parseDuration } from "../../cluster-file/quantities.ts";
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.ts";
import { repairFor } from "../../engine/diagnosis/repair.ts";
import { doctor, doctorWithoutCluster } from "../../jobs/doctor/doctor.ts";
import type { DoctorOptions } from "../../jobs/doctor/options.ts";
import type { Examination } from "../../jobs/doctor/examination.ts";
import { doctorLines, planningLines, sampleLines } from "../../render/doctor-text.ts";
import { idleHealingLines, offerLines, repairJson } from "../../render/repair-text.ts";
import { timelineLines } from "../../render/timeline-text.ts";
import { demandWritable } from "../../base/files/output-file.ts";
import { declareConnection, waysToRoot } from "../connection/flags.ts";
import { forRepair } from "../connection/for-repair.ts";
import { isUnderSudo } from "../connection/sudo.ts";
import type { FixFlags } from "../doctor/fix.ts";
import { isOnlyInputGiven, logInputs, namesCluster } from "../doctor/sources.ts";
import { millisecondsAgo, time } from "../moment-options.ts";
import { repeatFlag } from "../parser/hints.ts";
import { declareLoggedInput, declareSecrets, secretsOf } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { declareVault } from "../vault-options.ts";
import {
  collect,
  declareChange,
  declareRevert,
  examples,
  notes,
  rarely,
  seconds,
  underHeading,
  type Verb,
} from "../verb.ts";

interface DoctorFlags extends FixFlags, Pick<DoctorOptions, "since" | "bundle" | "maskKeys"> {
  readonly logs?: readonly string[] | true;
  readonly dataDir?: readonly string[];
  readonly fix?: boolean;
  readonly html?: string;
  readonly measure?: string | true;
}

/** As with `advise`, 3 means that there is something to do. */
const codes: Readonly<Record<Diagnosis["state"], number>> = {
  healthy: exit.done,
  "no-findings": exit.done,
  findings: exit.degraded,
  "not-known": exit.degraded,
  "not-examined": exit.trouble,
};

function parseSince(text: string): Date | number {
  if (/^\d{4}-/.test(text)) return new Date(time(text));
  const agoMs = millisecondsAgo(text) ?? parseDuration(text);
  if (agoMs !== undefined && agoMs > 0) return agoMs;
  throw new InvalidArgumentError("Expected a duration such as 2h, or a time such as 2026-03-14T09:30:00Z.");
}

function declareSources(command: Command): void {
  command
    .option("--logs [files...]", "read these logs of etcd; none or -: standard input")
    .option("--data-dir <directory>", "read the data of a member that does not start; repeatable", collect)
    .option("--ssh <host>", "examine this host, such as root@10.0.0.1; repeatable", collect)
    .option("--unit <unit>", "with --ssh: the systemd unit that runs etcd")
    .addOption(new Option("--become <how>", "with --ssh: how to become root").choices(waysToRoot))
    .option("--since <time>", "add a timeline of all members, such as 2h", parseSince)
    .option("--sample <seconds>", "time between two readings of the metrics (default: up to 3.5)", seconds);
}

function declareOutputs(command: Command): void {
  command
    .option("--bundle <file>", "save the evidence, without values and secrets")
    .option("--html <file>", "write the answer and charts as one HTML file")
    .option("--mask-keys", "replace the names of keys by numbers");
}

/** A repair rests on what the members and their hosts show now, and gives no single answer to pass on. */
const notWithFix = ["logs", "dataDir", "since", "bundle", "html", "maskKeys", "measure"];

const onlyWithFix: Readonly<Partial<Record<keyof FixFlags, string>>> = {
  dryRun: "--dry-run",
  yes: "--yes",
  name: "--name",
  stealLock: "--steal-lock",
  acceptDowntime: "--accept-downtime",
  acceptNoAuth: "--accept-no-auth",
  acceptRevert: "--accept-revert",
};

function declareFix(command: Command): void {
  command
    .addOption(new Option("--fix", "show the repair, ask, make it, and examine again").conflicts(notWithFix))
    .option("--dry-run", "only show the plan of the first repair")
    .option("--name <cluster>", "name of the cluster; --yes needs it where writes may be lost")
    .option("--accept-downtime", "defragment although no other member serves meanwhile")
    .option("--accept-no-auth", "if the present users are unknown, let a restore switch authentication off");
  declareRevert(declareChange(command));
}

export const verb: Verb = {
  declare(command) {
    command.argument("[bundle]", "judge the evidence in this file, which --bundle has saved");
    underHeading(command, "What to read", declareSources);
    underHeading(command, "Repair", declareFix);
    underHeading(command, "Pass the answer on", declareOutputs);
    command.addOption(
      new Option(
        "--measure [directory]",
        "instead, measure the hosts' disks and round trips, or one directory",
      ).conflicts([
        "logs",
        "dataDir",
        "ssh",
        "unit",
        "become",
        "since",
        "sample",
        "bundle",
        "html",
        "maskKeys",
        "endpoints",
        "preset",
        "vault",
      ]),
    );
    declareSecrets(command);
    declareLoggedInput(command);
    declareVault(command);
    declareConnection(command);
    rarely(command, "--unit", "--become", "--sample", "--accept-downtime", "--steal-lock", "--mask-keys");
    rarely(command, "--accept-no-auth");
    examples(command, [
      ["quorate doctor", "the file's, or this machine's"],
      ["quorate doctor --fix", "and repair what is safe"],
      ["quorate doctor --ssh a --ssh b --ssh c", "on these hosts"],
      ["quorate doctor --endpoints 127.0.0.1:2379", "any etcd"],
      ["quorate doctor --logs a.log b.log.gz", "logs only, without connecting"],
      ["quorate doctor --bundle case.json", "save the evidence"],
      ["quorate doctor case.json", "the same answer elsewhere"],
      ["quorate doctor --measure", "propose timeouts and a quota"],
    ]);
    notes(
      command,
      "Exit codes: 0 no fault, 3 a fault, whether its cause is known or not, 1 not examined.",
      "With --fix: the same, for the last examination.",
      "With --measure: 3 a disk is not good enough or a part was not measured, 1 no disk was.",
    );
  },

  async run(session, [bundle], flags: DoctorFlags) {
    demandFitting(session, bundle, flags);
    if (flags.measure !== undefined) {
      const { printMeasurement } = await import("../doctor/measure.ts");
      return printMeasurement(session, flags, flags.measure === true ? undefined : flags.measure);
    }
    if (flags.fix === true) {
      const { diagnosis, repairs } = await (await import("../doctor/fix.ts")).fixCluster(session, flags);
      if (repairs.at(-1)?.result.outcome === "interrupted") return exit.interrupted;
      // A healthy cluster does not show the writes that its restore has left out.
      const lacksWrites = repairs.some(({ result }) => result.problems.some(({ code }) => code === "E_NOT_REPLAYED"));
      return lacksWrites && codes[diagnosis.state] === exit.done ? exit.degraded : codes[diagnosis.state];
    }
    const html = flags.html === undefined ? undefined : resolve(session.terminal.cwd, flags.html);
    if (html !== undefined) await demandWritable(html, "html");
    const { diagnosis, evidence, sample, timeline, healing } = await examine(session, bundle, flags).finally(() =>
      session.live([]),
    );
    const repair = repairFor(diagnosis, evidence);
    session.answer({
      cluster: evidence.cluster,
      at: evidence.at,
      diagnosis,
      repair: repairJson(repair),
      sample,
      timeline,
      healing,
    });
    const answer = doctorLines(diagnosis, evidence, session.layout);
    const sampled = sampleLines(sample, diagnosis, session.layout);
    session.print(...answer, ...(sampled.length > 0 && !answer.includes("") ? [""] : []), ...sampled);
    session.print(...offerLines(repair, evidence, session.layout));
    session.print(...idleHealingLines(healing, session.layout));
    if (timeline !== undefined) session.print("", ...timelineLines(timeline, session.layout));
    if (html !== undefined) await (await import("../report-file.ts")).writeReport(html, evidence, diagnosis);
    return codes[diagnosis.state];
  },
};

/** @throws QuorateError E_USAGE */
function demandFitting(session: Session, bundle: string | undefined, flags: DoctorFlags): void {
  if (bundle !== undefined) demandRepeatedFlag(resolve(session.terminal.cwd, bundle), bundle, flags);
  if (bundle !== undefined && (namesCluster(session) || (flags.ssh ?? flags.measure) !== undefined))
    throw new QuorateError("E_USAGE", `${bundle} is read as a bundle, so no cluster or host can be named beside it`, {
      next: "leave one of them out; logs are named with --logs",
    });
  if (bundle !== undefined && flags.fix === true)
    throw new QuorateError("E_USAGE", `${bundle} is read as a bundle, and --fix needs the cluster as it is now`, {
      next: "leave one of them out",
    });
  const [, lone] = Object.entries(onlyWithFix).find(([key]) => key in flags && flags.fix !== true) ?? [];
  if (lone !== undefined)
    throw new QuorateError("E_USAGE", `${lone} is for a repair`, { next: "add --fix, or leave it out" });
  const readsOnlyFiles = (bundle ?? flags.logs ?? flags.dataDir) !== undefined && flags.ssh === undefined;
  if (flags.vault !== undefined && readsOnlyFiles && !namesCluster(session))
    throw new QuorateError("E_USAGE", "--vault is compared with a running cluster, and only files are named", {
      next: "name the cluster too, or leave --vault out",
    });
  if (flags.ssh === undefined && (flags.unit ?? flags.become) !== undefined)
    throw new QuorateError("E_USAGE", "--unit and --become are for the hosts of --ssh", {
      next: "name the hosts with --ssh, or leave them out",
    });
}

/** In `--data-dir a b` and `--ssh a b`, the parser takes b for a bundle. @throws QuorateError E_USAGE */
function demandRepeatedFlag(path: string, word: string, { dataDir, ssh }: DoctorFlags): void {
  if ((dataDir ?? ssh) === undefined) return;
  const found = statSync(path, { throwIfNoEntry: false });
  const refuse = (flag: "--data-dir" | "--ssh"): QuorateError =>
    new QuorateError("E_USAGE", `${flag} takes one value, and ${word} is another`, { next: repeatFlag(flag) });
  if (dataDir !== undefined && found?.isDirectory() === true) throw refuse("--data-dir");
  if (ssh !== undefined && found === undefined) throw refuse("--ssh");
}

async function examine(session: Session, from: string | undefined, flags: DoctorFlags): Promise<Examination> {
  const hasSources = (from ?? flags.logs ?? flags.dataDir ?? flags.ssh) !== undefined;
  const readsInput = !hasSources && (await isOnlyInputGiven(session));
  const { ssh, unit, become, since, bundle, maskKeys, sample, dataDir: dataDirs } = flags;
  const logs = logInputs(session, readsInput || flags.logs);
  const options: DoctorOptions = { logs, dataDirs, ssh, unit, become, since, bundle, maskKeys };
  const onPlanning = ({ diagnosis, evidence }: Examination): void =>
    session.live(planningLines(diagnosis, evidence, session.layout));
  const isWatched = session.terminal.interactive && !session.json;
  const asking = { ...options, sampleMs: sample && sample * 1000, ...(isWatched && { onPlanning }) };
  if (ssh !== undefined && !namesCluster(session)) {
    const examined = await (await import("../doctor/over-ssh.ts")).examineOverSsh(session, flags, asking);
    if (examined !== undefined) return examined;
  }
  if (readsInput || (hasSources && !namesCluster(session))) {
    const { sudoPassword } = secretsOf(session, flags);
    return doctorWithoutCluster({
      ...options,
      from,
      cwd: session.terminal.cwd,
      sudoPassword,
      sudo: isUnderSudo(session),
    });
  }
  const { contextOf } = await import("../world.ts");
  return doctor(contextOf(await forRepair(session), flags), asking);
}
