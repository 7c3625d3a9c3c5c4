/** `quorate upgrade --check`. */
import { QuorateError } from "../base/errors/errors.ts";
import type { UpgradeCheck } from "../engine/upgrade/check.ts";
import { checkUpgrade, checkUpgradeOfFiles } from "../jobs/upgrade/check.ts";
import { upgradeCheckLines } from "../render/upgrade-check-text.ts";
import { flagTarget } from "./connection/target.ts";
import { followJob } from "./follow-job.ts";
import type { SecretOptions } from "./secrets.ts";
import { exit, type Session } from "./session.ts";
import { storeOptionsOf } from "./vault-options.ts";
import { contextOf } from "./world.ts";

export interface CheckFlags extends SecretOptions {
  readonly identity?: readonly string[];
  readonly to?: string;
  readonly dataDir?: readonly string[];
  readonly snapshot?: string;
  readonly skipHashCheck?: boolean;
}

const codes: Readonly<Record<UpgradeCheck["verdict"], number>> = {
  ready: exit.done,
  blocked: exit.degraded,
  "not-fully-checked": exit.trouble,
};

/** @returns the exit code */
export async function printUpgradeCheck(session: Session, flags: CheckFlags): Promise<number> {
  const check = await checkOf(session, flags);
  session.answer(check);
  session.print(...upgradeCheckLines(check, session.layout));
  return codes[check.verdict];
}

function checkOf(session: Session, flags: CheckFlags): Promise<UpgradeCheck> {
  const { to, dataDir: dataDirs, snapshot, skipHashCheck } = flags;
  const options = { to, dataDirs, ...followJob(session) };
  const named = flagTarget(session.access)?.flag ?? (session.fileFrom === "flag" ? "--file" : undefined);
  if (snapshot !== undefined && named !== undefined)
    throw new QuorateError("E_USAGE", `--snapshot and ${named} exclude each other`, { next: "leave one of them out" });
  if (named !== undefined || (snapshot ?? dataDirs) === undefined)
    return checkUpgrade(contextOf(session, flags), options);
  const { cwd, env } = session.terminal;
  return checkUpgradeOfFiles({ ...options, snapshot, skipHashCheck, cwd, env, vaults: storeOptionsOf(session, flags) });
}
