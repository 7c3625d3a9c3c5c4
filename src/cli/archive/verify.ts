/** `quorate archive verify`. */
import { count } from "../../base/errors/count.ts";
import { verifyArchive } from "../../jobs/archive/verify.ts";
import { reachedLines } from "../../render/archive-text.ts";
import { followJob } from "../follow-job.ts";
import type { MomentOptions } from "../moment-options.ts";
import { exit, type Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";

export async function run(
  session: Session,
  _args: readonly string[],
  options: VaultOptions & MomentOptions,
): Promise<number> {
  const { revision, time } = options;
  const reached = await verifyArchive(contextOf(session, options), { ...followJob(session), revision, time });
  const { keys } = reached.manifest.source;
  session.answer({ backup: reached.backup.name, revision: `${reached.revision}`, replayed: reached.replayed, keys });
  session.print(
    ...reachedLines(reached),
    `${session.layout.style.green("✓")} a throw-away etcd serves this revision with ${count(keys, "key")}`,
  );
  return exit.done;
}
