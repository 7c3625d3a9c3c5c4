import type { HostAction, Owner } from "../../adapters/host/host.js";
import type { SalvagedFile } from "../../data/salvage/order.js";
import { withMember } from "../observe/facts.js";
import { putText, type TextFile } from "./put-text.js";
import type { StepBase, StepKind } from "./step.js";

/** Put restored data that was made on this machine beside a member's own. */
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
      await world.restoredDataTried?.();
    } catch (error) {
      // The member may still run, so a failure must not leave its disk full.
      await host.act(clear).catch(() => undefined);
      throw error;
    }
  },
};

export const stagedPlaceOf = (
  [data = "", log]: readonly string[],
  { folder, name }: SalvagedFile,
): Record<"staged" | "name", string> =>
  folder === "wal" && log !== undefined ? { staged: log, name } : { staged: data, name: `member/${folder}/${name}` };

/** @param staged as in the step */
export function receiving(staged: readonly string[], salvaged: SalvagedFile, owner: Owner): HostAction {
  const { file, length, sha256 } = salvaged;
  return { do: "receive-file", ...stagedPlaceOf(staged, salvaged), source: { file, length }, sha256, ...owner };
}
