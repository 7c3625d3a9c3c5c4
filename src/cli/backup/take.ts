/** `quorate backup`. */
import { rowsOf } from "../../data/backup/rows.js";
import { backup as takeBackup } from "../../library/backups/backup.js";
import { backupWarnings, signedLines, vaultProblemLines } from "../../render/backup-text.js";
import { elapsed } from "../../render/duration.js";
import { size } from "../../render/size.js";
import type { Round } from "../../use-cases/backup/backup-round.js";
import { followJob } from "../follow-job.js";
import { exit, type Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { contextOf } from "../world.js";
import { provenLines } from "./verify.js";

interface Options extends VaultOptions {
  readonly ifDue?: boolean;
  readonly verify?: boolean;
  readonly allowStale?: boolean;
}

export async function run(session: Session, _args: readonly string[], options: Options): Promise<number> {
  let newKey: string | undefined;
  const following = followJob(session, (event) => {
    if (event.type === "signing-key-created") newKey = event.path;
  });
  // The parser sets `verify` unless --no-verify is given, but by default the cluster file decides.
  const verify = options.verify === false ? false : undefined;
  try {
    const round = await takeBackup(contextOf(session, options), { ...options, ...following, verify });
    print(session, round, Date.now());
    if (round.verified?.proven.length === 0) return exit.trouble;
    const isWhole = round.problems.length === 0 && round.taken?.backup.manifest.v2Missing === undefined;
    return isWhole ? exit.done : exit.degraded;
  } finally {
    if (newKey !== undefined) session.note(...signedLines("!", keyAdvice(newKey), session.layout));
  }
}

const keyAdvice = (path: string): string =>
  `A restore needs the new signing key ${path}. Keep a copy on another machine; \`quorate state export\` includes it.`;

function print(session: Session, { taken, verified, pruned, problems }: Round, now: number): void {
  const { layout } = session;
  const done = (text: string): void => session.print(...signedLines(layout.style.green("✓"), text, layout));
  const [backup] = rowsOf(taken === undefined ? [] : [taken.backup], now);
  const removed = pruned?.decisions.filter(({ keptFor }) => keptFor.length === 0) ?? [];
  const passedOver = taken?.passedOver ?? [];
  session.answer({ backup, tookMs: taken?.tookMs, proven: verified?.proven ?? [], removed, problems, passedOver });
  if (backup !== undefined) {
    const { name, revision, keys, member, bytes, encrypted, stale, hasV2Keys } = backup;
    const title = `${stale === undefined ? "Backup" : "Stale copy"} ${name}`;
    session.print(`${title}: revision ${revision}, ${keys} keys, from ${member} in ${elapsed(taken?.tookMs ?? 0)}`);
    if (hasV2Keys === true) done("with the keys of the v2 API");
    for (const { vault } of backup.copies)
      done(`stored in ${vault}: ${size(bytes)}, signed, ${encrypted ? "" : "not "}encrypted`);
  } else
    session.print(verified === undefined ? "No backup is due." : `No backup is due, but a proof of ${verified.name}:`);
  if (verified !== undefined) session.print(...provenLines(verified, layout, backup?.stale !== undefined));
  for (const { kind, name, vault } of removed) done(`removed ${kind} ${name} from ${vault}`);
  for (const { vault, message } of taken?.setBack ?? [])
    session.warn(...signedLines("!", `Before this backup, in ${vault}: ${message}`, layout));
  if (taken !== undefined)
    for (const text of backupWarnings(taken.backup, passedOver)) session.warn(...signedLines("!", text, layout));
  session.note(...vaultProblemLines(problems, layout));
}
