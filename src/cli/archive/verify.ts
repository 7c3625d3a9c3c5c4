/** `quorate archive verify`. */
import { reachedLines } from "../../render/archive-text.js";
import { count } from "../../render/plan-text.js";
import { verifyArchive } from "../../use-cases/archive/archive-state.js";
import { withProgress } from "../backup/progress.js";
import type { MomentOptions } from "../moment-options.js";
import { exit, type Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { inBackups } from "../world.js";

export const run = (
  session: Session,
  _args: readonly string[],
  options: VaultOptions & MomentOptions,
): Promise<number> =>
  inBackups(session, options, async (world) => {
    const { time, revision = time === undefined ? "latest" : undefined } = options;
    const reached = await withProgress(session, (transfer) => verifyArchive(world, { revision, time, ...transfer }));
    const { keys } = reached.manifest.source;
    session.answer({ backup: reached.backup.name, revision: `${reached.revision}`, replayed: reached.replayed, keys });
    session.print(
      ...reachedLines(reached),
      `${session.layout.style.green("✓")} a throw-away etcd serves this revision with ${count(keys, "key")}`,
    );
    return exit.done;
  });
