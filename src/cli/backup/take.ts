/** `quorate backup`. */
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { rowsOf } from "../../data/backup/rows.ts";
import { backup as takeBackup } from "../../jobs/backup/backup.ts";
import { pinText, tidiedTexts } from "../../render/backup-policy-text.ts";
import {
  backupWarnings,
  provenLines,
  signedLines,
  unknownKeyWarning,
  vaultProblemLines,
} from "../../render/backup-text.ts";
import { elapsed } from "../../render/duration.ts";
import { count } from "../../base/errors/count.ts";
import { size } from "../../render/size.ts";
import { fitted } from "../../render/wrap.ts";
import type { Round } from "../../jobs/backup/options.ts";
import type { ConnectionFlags } from "../connection/flags.ts";
import { followJob } from "../follow-job.ts";
import { exit, type Session } from "../session.ts";
import { type VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { deviationText } from "../../data/backup/policy.ts";

interface Options extends VaultOptions, ConnectionFlags {
  readonly ifDue?: boolean;
  readonly verify?: boolean;
  readonly allowStale?: boolean;
  readonly acceptBreak?: boolean;
  readonly acceptRevert?: boolean;
  readonly pin?: string;
}

export async function run(session: Session, _args: readonly string[], options: Options): Promise<number> {
  let newKey: string | undefined;
  const following = followJob(session, (event) => {
    if (event.type === "signing-key-created") newKey = event.path;
    if (event.type === "backup-failed") printBesideFailure(session, event.done);
  });
  // The parser sets `verify` unless --no-verify is given, but by default the cluster file decides.
  const verify = options.verify === false ? false : undefined;
  // An advised backup repeats the public key with which another machine's backups were read.
  const context = contextOf(session, { ...options, mayUseOwnKey: true });
  const connection = await context.readConnection();
  try {
    const round = await takeBackup(context, { ...options, ...following, verify });
    print(session, round, connection, options, Date.now());
    if (specBehind(connection) === undefined && lacksEtcd(round)) {
      if (round.taken !== undefined) session.note(...signedLines("!", etcdAdvice, session.layout));
      return exit.degraded;
    }
    if (round.verified?.proven.length === 0) return exit.trouble;
    const { v2Missing, controlPlaneMissing, stale } = round.taken?.backup.manifest ?? {};
    const lack =
      v2Missing ?? controlPlaneMissing ?? round.taken?.deviation ?? (options.allowStale === true ? undefined : stale);
    const isWhole = round.problems.length === 0 && lack === undefined && round.ping?.sent !== false;
    return isWhole ? exit.done : exit.degraded;
  } finally {
    // --quiet must not hide this: the first backup may well be a scheduled one.
    if (newKey !== undefined && !session.json)
      session.warn(...signedLines("!", keyAdvice(newKey, connection), session.layout));
  }
}

/** Whether the proof was not even begun, so that nothing speaks against the backup. */
const lacksEtcd = ({ verified }: Round): boolean =>
  verified?.proven.length === 0 &&
  verified.problems.every(({ code }) => code.startsWith("E_RELEASE_") && code !== "E_RELEASE_DIGEST");

const mountAdvice = "Check that the right disk is mounted there.";

const etcdAdvice =
  "The backup is stored. A test restore needs that etcd, with its etcdutl or etcdctl, " +
  "on PATH or from `release` in a file. " +
  "--no-verify leaves the test restore out.";

export function keyAdvice(path: string, connection: Connection): string {
  const how = specBehind(connection)
    ? `${quorateText(connection, "state", "export")} includes it`
    : "there, name it with --signing-key";
  const shared = "Other machines that back up this cluster should sign with it too, by --signing-key.";
  const advice = `A restore needs the new signing key ${path}. Keep a copy on another machine; ${how}. ${shared}`;
  if (connection.file !== undefined || connection.workload !== undefined) return advice;
  return `${advice} Without that flag, each new cluster ID, as after a restore, gets another key: keep all of them.`;
}

function printBesideFailure(session: Session, done: Round): void {
  const { layout } = session;
  for (const text of tidiedTexts(done.copied, done.pruned?.decisions))
    session.warn(...signedLines(layout.style.green("✓"), text, layout));
  session.warn(...vaultProblemLines(done.problems, layout));
}

function print(
  session: Session,
  { taken, verified, copied, pruned, ping, problems }: Round,
  connection: Connection,
  options: VaultOptions,
  now: number,
): void {
  const { layout } = session;
  const done = (text: string): void => session.print(...signedLines(layout.style.green("✓"), text, layout));
  const [backup] = rowsOf(taken === undefined ? [] : [taken.backup], now);
  const removed = pruned?.decisions.filter(({ keptFor }) => keptFor.length === 0) ?? [];
  const passedOver = taken?.passedOver ?? [];
  session.answer({
    backup,
    tookMs: taken?.tookMs,
    proven: verified?.proven ?? [],
    copied,
    removed,
    ping,
    problems,
    passedOver,
    unseen: taken?.unseen,
    unknownKeys: taken?.unknownKeys,
    deviation: taken?.deviation,
  });
  if (backup !== undefined) {
    const { name, revision, keys, member, bytes, encrypted, stale, hasV2Keys, hasControlPlane } = backup;
    const title = `${stale === undefined ? "Backup" : "Stale copy"} ${name}`;
    const content = `revision ${revision}, ${count(keys, "key")}`;
    const heading = `${title}: ${content}, from ${member} in ${elapsed(taken?.tookMs ?? 0)}`;
    session.print(...(specBehind(connection) === undefined ? fitted([heading], layout.width) : [heading]));
    if (hasV2Keys === true) done("with the keys of the v2 API");
    if (hasControlPlane === true) done("with the files of the control plane");
    for (const { vault } of backup.copies)
      done(`stored in ${vault}: ${size(bytes)}, signed, ${encrypted ? "" : "not "}encrypted`);
    if (backup.pin !== undefined) done(pinText(backup.pin));
    else if (backup.extra === true && stale === undefined)
      done("an extra backup: it takes the place of no regular one");
  } else
    session.print(
      verified === undefined ? "No backup is due." : `No backup is due, but a test restore of ${verified.name}:`,
    );
  if (verified !== undefined) session.print(...provenLines(verified, layout, backup?.stale !== undefined));
  for (const text of tidiedTexts(copied, pruned?.decisions)) done(text);
  if (taken?.deviation !== undefined) session.warn(...signedLines("!", deviationText(taken.deviation), layout));
  for (const { vault, message } of taken?.setBack ?? [])
    session.warn(...signedLines("!", `Before this backup, in ${vault}: ${message}. ${mountAdvice}`, layout));
  for (const unknown of taken?.unknownKeys ?? [])
    session.warn(...signedLines("!", unknownKeyWarning(unknown, connection.file !== undefined), layout));
  if (taken !== undefined)
    for (const text of backupWarnings(taken.backup, passedOver, taken.unseen, connection))
      session.warn(...signedLines("!", text, layout));
  session.note(...vaultProblemLines(problems, layout));
  if (ping?.sent === true) done("sent the ping");
  else if (ping !== undefined) session.warn(...signedLines("!", `The ping was not sent: ${ping.why}.`, layout));
}
