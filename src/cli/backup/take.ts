/** `quorate backup`. */
import { existsSync } from "node:fs";
import { rowsOf } from "../../data/backup/rows.js";
import { signingKeyPath } from "../../data/backup/signing-key.js";
import { backupWarnings, signedLines, vaultProblemLines } from "../../render/backup-text.js";
import { elapsed } from "../../render/duration.js";
import { size } from "../../render/size.js";
import { backupRound, type Round } from "../../use-cases/backup/backup-round.js";
import { openBackups } from "../../world/open.js";
import { exit, type Session } from "../session.js";
import { storeOptionsOf, type VaultOptions } from "../vault-options.js";
import { inCluster } from "../world.js";
import { withProgress } from "./progress.js";
import { provenLines } from "./verify.js";

interface Options extends VaultOptions {
  readonly ifDue?: boolean;
  readonly verify?: boolean;
  readonly allowStale?: boolean;
}

export const run = (session: Session, _args: readonly string[], options: Options): Promise<number> =>
  inCluster(session, async (spec, api) => {
    const vaults = openBackups(storeOptionsOf(session, options), spec);
    const key = signingKeyPath(spec.stateDir);
    const hadKey = existsSync(key);
    const asked = {
      ifDue: options.ifDue,
      allowStale: options.allowStale,
      ...(options.verify === false && { verify: false }),
    };
    try {
      const round = await withProgress(session, (transfer) =>
        backupRound(spec, { ...api, ...vaults }, { ...asked, ...transfer }),
      );
      print(session, round, api.clock.now());
      if (round.verified?.proven.length === 0) return exit.trouble;
      const isWhole = round.problems.length === 0 && round.taken?.backup.manifest.v2Missing === undefined;
      return isWhole ? exit.done : exit.degraded;
    } finally {
      await vaults.close();
      const advice =
        `A restore needs the new signing key ${key}. Keep a copy on another machine; ` +
        "`quorate state export` includes it.";
      if (!hadKey && existsSync(key)) session.note(...signedLines("!", advice, session.layout));
    }
  });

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
