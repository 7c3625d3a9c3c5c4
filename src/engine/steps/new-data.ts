/** What a restore and a recovery do alike with the data that they have made. */
import type { Host, HostAction, Owner } from "../../adapters/host/host.ts";
import type { NewData, SalvagedFile } from "../../data/salvage/order.ts";
import type { Facts } from "../observe/facts.ts";
import type { Refusal, StepContext } from "./step.ts";
import { putText, type TextFile } from "./put-text.ts";

export interface Staging extends Owner {
  readonly member: string;
  readonly files: readonly SalvagedFile[];
  /** For the data, then for the log if it has a folder of its own. */
  readonly staged: readonly string[];
  /** The file that exists only while the staged data is complete. */
  readonly note: TextFile;
  /** No quorum serves, and the data is known to be sound. So its real start takes the place of the throw-away one. */
  readonly startIsTrial?: true | undefined;
}

/** Puts the files beside the member's own, while a throw-away etcd starts on a copy. The member is not touched. */
export async function stage(
  staging: Staging,
  data: NewData | undefined,
  { world, progress }: StepContext,
): Promise<void> {
  const { member, files, staged, note, owner, group, startIsTrial } = staging;
  const host = world.host(member);
  const clear = [note.path, ...staged].map((path): HostAction => ({ do: "remove", path }));
  await host.act(clear);
  const trial = startIsTrial === true && data?.isSound === true ? undefined : data?.tryOut();
  const [ofData = ""] = staged;
  // The host works in the order of sending, so the files follow the database in the same round trip.
  const taken =
    data?.workCopy && host.act([{ do: "take-work-copy", directory: data.workCopy.directory, staged: ofData }]);
  const sent = sendFiles(host, files, { staged, owner, group }, progress);
  for (const outcome of await Promise.allSettled([trial, taken, sent])) {
    if (outcome.status === "fulfilled") continue;
    // The member may still run, so a failure must not leave its disk full.
    await host.act(clear).catch(() => undefined);
    throw outcome.reason;
  }
  await host.act([putText(note)]);
}

/** @param note the text of the staging's note */
export function exchangeGuard(member: string, note: string, now: Facts): Refusal | undefined {
  const { process, staged } = now.members[member] ?? {};
  if (process === "stopped" && staged === note) return undefined;
  return { code: "E_REFUSED", message: `${member} is not stopped, or its new data is not ready` };
}

/** A file with a known difference is made from the host's own, and is sent whole only if that has changed meanwhile. */
export async function sendFiles(
  host: Host,
  files: readonly SalvagedFile[],
  { staged, ...owner }: Owner & Pick<Staging, "staged">,
  progress: StepContext["progress"],
): Promise<void> {
  const whole = new Set(files);
  for (const file of files) {
    const { difference, length, sha256 } = file;
    if (difference === undefined || sha256 === undefined) continue;
    const answer = (isMade: boolean): void => void (isMade && whole.delete(file));
    await host.act([
      { do: "receive-changes", ...stagedPlaceOf(staged, file), ...difference, length, sha256, ...owner, answer },
    ]);
  }
  const total = [...whole].reduce((sum, { length }) => sum + length, 0);
  const actions = [...whole].map((file) => receiving(staged, file, owner));
  await host.act(actions, (sent) => progress(Math.min(sent, total), total, "data"));
}

const stagedPlaceOf = (
  [data = "", log]: readonly string[],
  { folder, name }: SalvagedFile,
): Record<"staged" | "name", string> =>
  folder === "wal" && log !== undefined ? { staged: log, name } : { staged: data, name: `member/${folder}/${name}` };

/** @param staged as in the step */
export function receiving(staged: readonly string[], salvaged: SalvagedFile, owner: Owner): HostAction {
  const { file, length, sha256 } = salvaged;
  return { do: "receive-file", ...stagedPlaceOf(staged, salvaged), source: { file, length }, sha256, ...owner };
}
