/** The cluster file that a repair of an earlier release has written when it took a member of this machine over. */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { openLedger } from "../../../adapters/records/folder-ledger.ts";
import { userStateFolder } from "../../../base/files/user-state-folder.ts";
import { defaultName } from "../../../cluster-file/connection-to.ts";
import { parseJournal } from "../../../engine/apply/journal.ts";
import { valueOf } from "../discovery/discovered-member.ts";
import { hasOwnUnit } from "../machines/on-machine.ts";
import type { FoundHere } from "./find-here.ts";

/** It may not exist. */
export function keptFileOf({ id, member }: FoundHere, env: NodeJS.ProcessEnv): string {
  const name = `${id}-${valueOf(member.flags, "name") ?? "default"}`.replaceAll(/[^\w.@-]/g, "_");
  return join(userStateFolder(env), "here", name, "cluster.yaml");
}

/**
 * Whether the file, and not the machine, says what the member is: quorate has written its unit from the file, or a
 * repair with it has not ended. Otherwise the member may have been changed by hand since, and is read again.
 */
export async function isInForce(file: string, found: FoundHere): Promise<boolean> {
  if (!existsSync(file)) return false;
  if (hasOwnUnit(found.member)) return true;
  const ledger = openLedger(join(dirname(file), ".quorate", defaultName));
  const run = (await ledger.runs()).at(-1);
  if (run === undefined) return false;
  const end = parseJournal(await ledger.read(run), run).find((event) => event.type === "run-finished");
  return end?.outcome !== "done" && end?.outcome !== "degraded";
}
