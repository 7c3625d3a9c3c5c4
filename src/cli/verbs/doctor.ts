/** `quorate doctor`: the cause of a fault, its evidence, and the repair. */
import { InvalidArgumentError } from "commander";
import { QuorateError } from "../../base/errors/errors.js";
import { parseDuration } from "../../cluster-file/quantities.js";
import type { Diagnosis } from "../../engine/observe/causes/diagnosis.js";
import { doctor, doctorOfFiles, type DoctorOptions, type Examination } from "../../library/inspect/doctor.js";
import { doctorLines } from "../../render/doctor-text.js";
import { timelineLines } from "../../render/timeline-text.js";
import { declareConnection, type ConnectionFlags } from "../connection/flags.js";
import { isOnlyInputGiven, logInputs, namesCluster } from "../doctor/sources.js";
import { time } from "../moment-options.js";
import { declareSecrets, type SecretOptions } from "../secrets.js";
import { exit, type Session } from "../session.js";
import { collect, examples, notes, seconds, type Verb } from "../verb.js";

interface DoctorFlags extends SecretOptions, ConnectionFlags, Pick<DoctorOptions, "since" | "bundle" | "maskKeys"> {
  readonly logs?: readonly string[] | true;
  readonly dataDir?: readonly string[];
  readonly sample?: number;
}

/** As with `advise`, 3 means that there is something to do. */
const codes: Readonly<Record<Diagnosis["state"], number>> = {
  healthy: exit.done,
  "no-findings": exit.done,
  findings: exit.degraded,
  "not-known": exit.degraded,
  "not-examined": exit.trouble,
};

function since(text: string): Date | number {
  if (/^\d{4}-/.test(text)) return new Date(time(text));
  const agoMs = parseDuration(text);
  if (agoMs !== undefined && agoMs > 0) return agoMs;
  throw new InvalidArgumentError("Expected a duration such as 2h, or a time such as 2026-03-14T09:30:00Z.");
}

export const verb: Verb = {
  declare(command) {
    command
      .argument("[bundle]", "judge the evidence in this file, which --bundle has saved")
      .option("--logs [files...]", "read these logs of etcd; none or -: standard input")
      .option("--data-dir <folder>", "read the data of a member that does not start; repeatable", collect)
      .option("--since <time>", "add a timeline of all members, such as 2h", since)
      .option("--sample <seconds>", "time between two readings of the metrics (default: 3.5)", seconds)
      .option("--bundle <file>", "save the evidence, without values and secrets")
      .option("--mask-keys", "replace the names of keys by numbers");
    declareSecrets(command);
    declareConnection(command);
    examples(command, [
      ["quorate doctor", "the cluster of the file, and its hosts"],
      ["quorate doctor --endpoints 127.0.0.1:2379", "any etcd"],
      ["quorate doctor --logs a.log b.log.gz", "logs alone; nothing is dialled"],
      ["quorate doctor --bundle case.json", "save the evidence"],
      ["quorate doctor case.json", "the same answer elsewhere"],
    ]);
    notes(command, "Exit codes: 0 no fault, 3 a fault, whether its cause is known or not, 1 not examined.");
  },

  async run(session, [bundle], flags: DoctorFlags) {
    const { diagnosis, evidence, timeline } = await examine(session, bundle, flags);
    session.answer({ cluster: evidence.cluster, at: evidence.at, diagnosis, timeline });
    session.print(...doctorLines(diagnosis, evidence, session.layout));
    if (timeline !== undefined) session.print("", ...timelineLines(timeline, session.layout));
    return codes[diagnosis.state];
  },
};

async function examine(session: Session, from: string | undefined, flags: DoctorFlags): Promise<Examination> {
  const hasFiles = (from ?? flags.logs ?? flags.dataDir) !== undefined;
  const readsInput = !hasFiles && isOnlyInputGiven(session);
  const options: DoctorOptions = {
    logs: logInputs(session, readsInput || flags.logs),
    dataDirs: flags.dataDir,
    since: flags.since,
    sampleMs: flags.sample && flags.sample * 1000,
    bundle: flags.bundle,
    maskKeys: flags.maskKeys,
  };
  if (from !== undefined && namesCluster(session))
    throw new QuorateError("E_USAGE", `${from} is read as a bundle, so no cluster can be named beside it`, {
      next: "leave one of them out; logs are named with --logs",
    });
  if (readsInput || (hasFiles && !namesCluster(session)))
    return doctorOfFiles({ ...options, from, cwd: session.terminal.cwd });
  const { contextOf } = await import("../world.js");
  return doctor(contextOf(session, flags), options);
}
