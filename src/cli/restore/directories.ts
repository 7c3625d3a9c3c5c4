/** `quorate restore --to-dir DIR`: data directories for those who start etcd themselves. */
import { restoreToFolder } from "../../jobs/restore/to-dir.ts";
import { foldersJson, foldersLines } from "../../render/folders-text.ts";
import { followJob } from "../follow-job.ts";
import { restoreView } from "../restore-view.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";
import type { DirectoriesJob } from "./job.ts";

/** @returns the exit code */
export async function toDirectories(session: Session, { access, source, options }: DirectoriesJob): Promise<number> {
  const following = followJob(session, restoreView(session, {}));
  const restored = await restoreToFolder(contextOf(session, access), { ...source, ...options, ...following });
  session.event({ type: "restored-folders", ...foldersJson(restored) });
  session.print(...foldersLines(restored, session.layout));
  return restored.missing === undefined ? exit.done : exit.degraded;
}
