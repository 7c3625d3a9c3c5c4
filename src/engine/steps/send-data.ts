import type { Host, HostAction, Owner } from "../../adapters/host/host.js";
import type { SalvagedFile } from "../../data/salvage/order.js";
import { withMember } from "../observe/facts.js";
import { putText, type TextFile } from "./put-text.js";
import type { StepBase, StepContext, StepKind } from "./step.js";

/** Put restored data that was made on this machine beside a member's own, for hosts without etcd's tools. */
export interface SendData extends StepBase<"send-data">, Owner {
  readonly files: readonly SalvagedFile[];
  /** For the data, then for the log if it has a folder of its own. */
  readonly staged: readonly string[];
  /** The file with the restore's token, which exists only while the staged data is complete. */
  readonly note: TextFile;
}

export const sendData: StepKind<SendData> = {
  kind: "send-data",
  risk: "none",
  actsOn: "host",
  timeoutMs: 30_000,
  title: ({ staged }) => `put the new data into ${staged.join(" and ")}`,
  effect: ({ member, note }, now) => withMember(now, member, { staged: note.text }),
  async run({ member, files, staged, note, owner, group }, { world, progress }) {
    const host = world.host(member);
    const clear = [note.path, ...staged].map((path): HostAction => ({ do: "remove", path }));
    const total = files.reduce((sum, { length }) => sum + length, 0);
    const receive = files.map((file) => receiving(staged, file, { owner, group }));
    try {
      await host.act([...clear, ...receive, putText(note)], (sent) => progress(Math.min(sent, total), total, "data"));
    } catch (error) {
      // The member may still run, so a failure must not leave its disk full.
      await host.act(clear).catch(() => undefined);
      throw error;
    }
  },
};

/** A file with a known difference is made from the host's own, and is sent whole only if that has changed meanwhile. */
export async function sendFiles(
  host: Host,
  files: readonly SalvagedFile[],
  { staged, ...owner }: Owner & Pick<SendData, "staged">,
  progress: StepContext["progress"],
): Promise<void> {
  const whole = new Set(files);
  for (const file of files) {
    const { difference, length, sha256 } = file;
    if (difference === undefined || sha256 === undefined) continue;
    const answer = (isMade: boolean): void => void (isMade && whole.delete(file));
    await host.act([
      { do: "receive-changes", ...placeOf(staged, file), ...difference, length, sha256, ...owner, answer },
    ]);
  }
  const total = [...whole].reduce((sum, { length }) => sum + length, 0);
  const actions = [...whole].map((file) => receiving(staged, file, owner));
  await host.act(actions, (sent) => progress(Math.min(sent, total), total, "data"));
}

const placeOf = (
  [data = "", log]: readonly string[],
  { folder, name }: SalvagedFile,
): Record<"staged" | "name", string> =>
  folder === "wal" && log !== undefined ? { staged: log, name } : { staged: data, name: `member/${folder}/${name}` };

/** @param staged as in the step */
export function receiving(staged: readonly string[], salvaged: SalvagedFile, owner: Owner): HostAction {
  const { file, length, sha256 } = salvaged;
  return { do: "receive-file", ...placeOf(staged, salvaged), source: { file, length }, sha256, ...owner };
}
